/*
 * The previous runs that a reader left by rewinding, newest first. Each is a complete record that
 * can restore the lab. Only the reader deletes one, so the browser's quota is their only limit.
 *
 *     quorate:ways:quorum    {"format":1,"ways":[{"head":{…},"inputs":[…]}, …]}
 *
 * The format is 2 if any run is large, and so stored without its files: see file-texts.ts.
 *
 * As with records, every release must read what earlier ones wrote. See record-format.ts.
 */
import { signal, type Signal } from '@preact/signals';
import type { LabRecord } from './record-format.ts';
import { isLarge, withDatabase, withTextKey, withTexts } from './file-texts.ts';
import {
  CHUNK_SIZE,
  chunkKey,
  FILES_MISSING,
  headKey,
  LARGE_FORMAT,
  parseRecord,
  readRecord,
} from './record-format.ts';
import type { RecordStore } from './record-store.ts';
import { readStoredJson, readStoredText, writeText } from '../../../storage/stored.ts';
import { isPrefixOf, type Run } from './actions.ts';

/** Increment this for any change that an older release would misread. */
const BRANCHES_FORMAT = 2;
/** Still written when no run is large, so that older releases can read the runs. */
const SMALL_FORMAT = 1;

const keyOf = (lab: string): string => `quorate:ways:${lab}`;

function readStored(lab: string): { format: unknown; ways: unknown[] } {
  const { format, ways } = Object(readStoredJson(keyOf(lab))) as Record<string, unknown>;
  const isKnown = format === SMALL_FORMAT || format === BRANCHES_FORMAT;
  return { format, ways: isKnown && Array.isArray(ways) ? ways : [] };
}

/** Skips any stored run that can't be read. */
function readBranches(lab: string): LabRecord[] {
  return readStored(lab)
    .ways.map(readBranch)
    .filter(
      (branch): branch is LabRecord => typeof branch === 'object' && branch.inputs.length > 0,
    );
}

function readBranch(branch: unknown): LabRecord | string {
  const { head, inputs } = (branch ?? {}) as Partial<Record<string, unknown>>;
  return readRecord(head, (piece) => (piece === 0 ? withTexts(inputs) : undefined));
}

function toStored(branch: LabRecord): unknown {
  if (!isLarge(branch.inputs)) return branch;
  return { head: { ...branch.head, format: LARGE_FORMAT }, inputs: branch.inputs.map(withTextKey) };
}

/** Stores all of the runs, which are in their stored form, or leaves the storage as it is. */
function writeWays(lab: string, ways: readonly unknown[]): boolean {
  // Runs that a newer release wrote mustn't be overwritten.
  if (Number(readStored(lab).format) > BRANCHES_FORMAT) return ways.length === 0;
  if (ways.length === 0)
    return writeText(keyOf(lab), undefined) || readStored(lab).ways.length === 0;
  const hasLarge = ways.some((way) => Object(way).head?.format === LARGE_FORMAT);
  const format = hasLarge ? BRANCHES_FORMAT : SMALL_FORMAT;
  return writeText(keyOf(lab), JSON.stringify({ format, ways }));
}

const isSameRun = (one: Run, other: Run): boolean =>
  isPrefixOf(one, other) && isPrefixOf(other, one);

/**
 * The outcome of leaving a run: it was saved (`kept`), the new run contains it (`within`), or
 * storage is full (`full`).
 */
export type LeaveOutcome = 'kept' | 'within' | 'full';

/** The previous runs of one lab. */
export class Branches {
  /** Newest first. */
  readonly all: Signal<readonly LabRecord[]>;
  /** Called when some runs couldn't be stored and exist only in memory. */
  onUnsaved: (() => void) | undefined;
  readonly #lab: string;
  /** What this tab last read or wrote. Any other text in storage is another tab's. */
  #seenText: string | undefined;
  /** The runs that aren't in localStorage yet, newest first. */
  #unstored: readonly LabRecord[] = [];
  #lacksTexts = false;

  constructor(lab: string) {
    this.#lab = lab;
    this.#seenText = readStoredText(keyOf(lab));
    this.all = signal(readBranches(lab));
  }

  get isSaved(): boolean {
    return !this.#lacksTexts && !this.all.peek().some((run) => this.#unstored.includes(run));
  }

  /**
   * Saves `left`, the run being abandoned, unless it's a prefix of another run. Also removes any
   * saved run that is a prefix of `taken`, the run that the reader is switching to.
   */
  leave(left: LabRecord | undefined, taken: Run = { inputs: [] }): LeaveOutcome {
    this.refresh();
    const isElsewhere = (branch: Run): boolean => !isPrefixOf(branch, taken);
    const before = this.all.value.filter(isElsewhere);
    const isBranch = left !== undefined && isElsewhere(left);
    if (isBranch) this.#unstored = [left, ...this.#unstored];
    this.all.value = isBranch ? addBranch(before, left) : before;
    if (!this.#writeOrReport(this.#readUnloaded())) return 'full';
    return isBranch ? 'kept' : 'within';
  }

  /** Saves the stored run, which another tab wrote, before this tab overwrites it. */
  leaveStored(): void {
    const stored = parseRecord(this.#lab, readStoredText);
    if (typeof stored === 'object') this.leave(stored);
    if (stored !== FILES_MISSING) return;
    const head = readStoredJson(headKey(this.#lab)) as LabRecord['head'];
    const inputs = Array.from({ length: Math.ceil(head.count / CHUNK_SIZE) }, (_, piece) =>
      readStoredJson(chunkKey(this.#lab, piece)),
    ).flat();
    this.refresh();
    this.#writeOrReport([{ head, inputs }, ...this.#readUnloaded()]);
  }

  /** Deletes the runs, and the texts in IndexedDB that only they needed. */
  delete(runs: readonly Run[]): void {
    this.refresh();
    const isKept = (branch: LabRecord | string): boolean =>
      typeof branch === 'string' || !runs.some((run) => isSameRun(run, branch));
    this.all.value = this.all.value.filter(isKept);
    // This always fits, even if the runs that are only in memory don't.
    const { ways } = readStored(this.#lab);
    this.#store(ways.filter((way) => isKept(readBranch(way))));
    if (!this.isSaved) this.save();
  }

  /** Tries again to store the runs that the browser refused. It doesn't call `onUnsaved`. */
  save(): void {
    this.refresh();
    this.#write(this.#readUnloaded());
  }

  /** Picks up the runs that another tab has stored or deleted. */
  refresh(): void {
    const text = readStoredText(keyOf(this.#lab));
    if (text === this.#seenText) return;
    this.#seenText = text;
    const unstored = this.all.value.filter((run) => this.#unstored.includes(run));
    this.all.value = unstored.reduceRight(addBranch, readBranches(this.#lab));
  }

  /**
   * Snapshots the stored runs, and returns a function that restores the snapshot. The runs that
   * were left in between then count as unsaved.
   */
  backUp(): () => void {
    this.refresh();
    const text = readStoredText(keyOf(this.#lab));
    const stored = this.all.value.filter((run) => !this.#unstored.includes(run));
    return () => {
      writeText(keyOf(this.#lab), text);
      this.#unstored = this.all.value.filter((run) => !stored.includes(run));
      // A run that was about to be restored is in storage again, and has to be listed again.
      this.#seenText = undefined;
      this.refresh();
      if (!this.isSaved) this.onUnsaved?.();
    };
  }

  /** The large runs that another tab stored, whose files this tab hasn't loaded. */
  #readUnloaded(): unknown[] {
    const { format, ways } = readStored(this.#lab);
    return format === SMALL_FORMAT ? [] : ways.filter((way) => readBranch(way) === FILES_MISSING);
  }

  #writeOrReport(unloaded: readonly unknown[]): boolean {
    const isStored = this.#write(unloaded);
    if (!isStored) this.onUnsaved?.();
    return isStored;
  }

  #write(unloaded: readonly unknown[]): boolean {
    const isStored = this.#store([...this.all.value.map(toStored), ...unloaded]);
    if (isStored) this.#unstored = [];
    return isStored;
  }

  #store(ways: readonly unknown[]): boolean {
    const hasLarge = (): boolean => readStored(this.#lab).format === BRANCHES_FORMAT;
    const hadLarge = hasLarge();
    if (!writeWays(this.#lab, ways)) return false;
    this.#seenText = readStoredText(keyOf(this.#lab));
    if (hadLarge || hasLarge()) {
      void withDatabase(({ syncTexts }) => syncTexts()).then((isSynced) => {
        const wasReported = this.#lacksTexts;
        this.#lacksTexts = !isSynced && hasLarge();
        if (this.#lacksTexts && !wasReported) this.onUnsaved?.();
      });
    }
    return true;
  }
}

/**
 * Adds a run unless it's a prefix of a saved one, and drops the saved runs that are prefixes of it.
 */
function addBranch(branches: readonly LabRecord[], left: LabRecord): readonly LabRecord[] {
  if (branches.some((branch) => isPrefixOf(left, branch))) return branches;
  return [left, ...branches.filter((branch) => !isPrefixOf(branch, left))];
}

const branchesByStore = new WeakMap<RecordStore, Branches>();

/** Returns one shared instance per `RecordStore`. */
export function branchesOf(recordStore: RecordStore): Branches {
  const branches = branchesByStore.get(recordStore) ?? new Branches(recordStore.name);
  branchesByStore.set(recordStore, branches);
  return branches;
}
