/*
 * The previous runs that a reader left by rewinding, newest first. Each is a complete record that
 * can restore the lab.
 *
 *     quorate:ways:quorum    {"format":1,"ways":[{"head":{…},"inputs":[…]}, …]}
 *
 * As with records, every release must read what earlier ones wrote. See record-format.ts.
 */
import { signal, type Signal } from '@preact/signals';
import type { LabRecord } from '../records/record-format.ts';
import { readRecord } from '../records/record-format.ts';
import type { RecordStore } from '../records/record-store.ts';
import { readStoredJson, readStoredText, writeText } from '../browser-storage/stored.ts';
import { isPrefixOf, type Run } from './actions.ts';

/** Increment this for any change that an older release would misread. */
const BRANCHES_FORMAT = 1;

/** The maximum number of previous runs per lab. */
export const BRANCHES_KEPT = 5;

const keyOf = (lab: string): string => `quorate:ways:${lab}`;

/** Skips any stored run that can't be read. */
function readBranches(lab: string): LabRecord[] {
  const { format, ways: branches } = (readStoredJson(keyOf(lab)) ?? {}) as Partial<
    Record<string, unknown>
  >;
  if (format !== BRANCHES_FORMAT || !Array.isArray(branches)) return [];
  return branches.map(readBranch).filter((branch) => branch !== undefined);
}

function readBranch(branch: unknown): LabRecord | undefined {
  const { head, inputs } = (branch ?? {}) as Partial<Record<string, unknown>>;
  const found = readRecord(head, (piece) => (piece === 0 ? inputs : undefined));
  return typeof found === 'object' && found.inputs.length > 0 ? found : undefined;
}

/** Stores as many of the runs as fit in the browser's storage, and returns that number. */
function writeBranches(lab: string, branches: readonly LabRecord[]): number {
  if (isNewer(lab)) return 0;
  for (let count = branches.length; count > 0; count--) {
    const text = JSON.stringify({ format: BRANCHES_FORMAT, ways: branches.slice(0, count) });
    if (writeText(keyOf(lab), text)) return count;
  }
  // If even the newest run doesn't fit, leave the stored runs as they are.
  if (branches.length === 0) writeText(keyOf(lab), undefined);
  return 0;
}

/** Whether a newer release wrote the stored runs, in which case they mustn't be overwritten. */
function isNewer(lab: string): boolean {
  const { format = 0 } = (readStoredJson(keyOf(lab)) ?? {}) as { readonly format?: number };
  return format > BRANCHES_FORMAT;
}

/**
 * The outcome of leaving a run: it was saved (`kept`), the new run contains it (`within`), the
 * oldest run was dropped (`many`), or storage is full (`full`).
 */
export type LeaveOutcome = 'kept' | 'within' | 'many' | 'full';

/** The previous runs of one lab. */
export class Branches {
  /** Newest first. */
  readonly all: Signal<readonly LabRecord[]>;
  /** Called when some runs couldn't be stored and exist only in memory. */
  onUnsaved: (() => void) | undefined;
  readonly #lab: string;

  constructor(lab: string) {
    this.#lab = lab;
    this.all = signal(readBranches(lab));
  }

  /**
   * Saves `left`, the run being abandoned, unless it's a prefix of another run. Also removes any
   * saved run that is a prefix of `taken`, the run that the reader is switching to.
   */
  leave(left: LabRecord | undefined, taken: Run = { inputs: [] }): LeaveOutcome {
    const held = this.all.value;
    // Another tab may have stored runs too.
    const others = readBranches(this.#lab).filter(
      (branch) => !held.some((one) => isPrefixOf(branch, one)),
    );
    const isElsewhere = (branch: Run): boolean => !isPrefixOf(branch, taken);
    const before = [...held, ...others].filter(isElsewhere);
    const isBranch = left !== undefined && isElsewhere(left);
    const after = isBranch ? addBranch(before, left) : before;
    this.all.value = after.slice(0, BRANCHES_KEPT);
    const stored = writeBranches(this.#lab, this.all.value);
    if (stored < this.all.value.length) {
      this.onUnsaved?.();
      return 'full';
    }
    if (after.length > BRANCHES_KEPT) return 'many';
    return isBranch ? 'kept' : 'within';
  }

  /** Snapshots the stored runs, and returns a function that restores the snapshot. */
  backUp(): () => void {
    const text = readStoredText(keyOf(this.#lab));
    return () => void writeText(keyOf(this.#lab), text);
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
