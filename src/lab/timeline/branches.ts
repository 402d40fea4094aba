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
import { readStored, readText, writeText } from '../browser-storage/stored.ts';
import { isWithin, type Run } from './actions.ts';

/** Increment this for any change that an older release would misread. */
const WAYS_FORMAT = 1;

/** The maximum number of previous runs per lab. */
export const BRANCHES_KEPT = 5;

const keyOf = (lab: string): string => `quorate:ways:${lab}`;

/** Skips any stored run that can't be read. */
function readWays(lab: string): LabRecord[] {
  const { format, ways } = (readStored(keyOf(lab)) ?? {}) as Partial<Record<string, unknown>>;
  if (format !== WAYS_FORMAT || !Array.isArray(ways)) return [];
  return ways.map(readWay).filter((way) => way !== undefined);
}

function readWay(way: unknown): LabRecord | undefined {
  const { head, inputs } = (way ?? {}) as Partial<Record<string, unknown>>;
  const found = readRecord(head, (piece) => (piece === 0 ? inputs : undefined));
  return typeof found === 'object' && found.inputs.length > 0 ? found : undefined;
}

/** Stores as many of the runs as fit in the browser's storage, and returns that number. */
function writeWays(lab: string, ways: readonly LabRecord[]): number {
  if (isNewer(lab)) return 0;
  for (let count = ways.length; count > 0; count--) {
    const text = JSON.stringify({ format: WAYS_FORMAT, ways: ways.slice(0, count) });
    if (writeText(keyOf(lab), text)) return count;
  }
  // If not even the newest fits, the ones that are already stored stay.
  if (ways.length === 0) writeText(keyOf(lab), undefined);
  return 0;
}

/** Whether a newer release wrote the stored runs, in which case they mustn't be overwritten. */
function isNewer(lab: string): boolean {
  const { format = 0 } = (readStored(keyOf(lab)) ?? {}) as { readonly format?: number };
  return format > WAYS_FORMAT;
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
    this.all = signal(readWays(lab));
  }

  /**
   * Saves `left` as a previous run, unless another run contains it. Removes the runs that are
   * contained in `taken`, which the reader is switching to.
   */
  leave(left: LabRecord | undefined, taken: Run = { inputs: [] }): LeaveOutcome {
    const held = this.all.value;
    // Another tab may have stored runs too.
    const others = readWays(this.#lab).filter((way) => !held.some((one) => isWithin(way, one)));
    const isElsewhere = (way: Run): boolean => !isWithin(way, taken);
    const before = [...held, ...others].filter(isElsewhere);
    const isWay = left !== undefined && isElsewhere(left);
    const after = isWay ? addWay(before, left) : before;
    this.all.value = after.slice(0, BRANCHES_KEPT);
    const stored = writeWays(this.#lab, this.all.value);
    if (stored < this.all.value.length) {
      this.onUnsaved?.();
      return 'full';
    }
    if (after.length > BRANCHES_KEPT) return 'many';
    return isWay ? 'kept' : 'within';
  }

  /** Snapshots the stored runs, and returns a function that restores the snapshot. */
  backUp(): () => void {
    const text = readText(keyOf(this.#lab));
    return () => void writeText(keyOf(this.#lab), text);
  }
}

/** Adds a run unless another one contains it, and drops the runs that it contains. */
function addWay(ways: readonly LabRecord[], left: LabRecord): readonly LabRecord[] {
  if (ways.some((way) => isWithin(left, way))) return ways;
  return [left, ...ways.filter((way) => !isWithin(way, left))];
}

const waysOfKeepers = new WeakMap<RecordStore, Branches>();

/** Returns one shared instance per `RecordStore`. */
export function branchesOf(keeper: RecordStore): Branches {
  const ways = waysOfKeepers.get(keeper) ?? new Branches(keeper.name);
  waysOfKeepers.set(keeper, ways);
  return ways;
}
