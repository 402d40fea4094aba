import { formatOperation, type History, type Operation } from '../history.ts';
import type { Checker, Finding } from './checker.ts';

/** An operation and its time interval. An unanswered operation ends at `Infinity`. */
interface Call {
  readonly operation: Operation;
  readonly startUs: number;
  readonly endUs: number;
}

/** The search gives up on a key after this many states. */
const STATES_MAX = 2_000_000;

/**
 * Checks linearizability by search, using only times and values, so the result doesn't depend on
 * etcd's revisions. Each key is an independent register, and the history is linearizable exactly
 * when every register is.
 *
 * The search picks any operation that started before all remaining operations ended. A put sets the
 * register and a get must return its value. At a dead end it backtracks, skipping states it has
 * already visited (same operations done, same value). An unanswered put may take effect at any time
 * after it started, or never.
 *
 * Based on Wing and Gong, "Testing and Verifying Concurrent Objects" (1993), with the state cache
 * from Lowe, "Testing for linearizability" (2017), in the style of Porcupine.
 */
export function checkLinearizability(): Checker {
  return {
    conclude(_cluster, { operations }: History) {
      const keys = new Set(operations.map(({ key }) => key));
      for (const key of keys) {
        const found = checkRegister(operations.filter((operation) => operation.key === key));
        if (found) return found;
      }
      return undefined;
    },
  };
}

function checkRegister(operations: readonly Operation[]): Finding | undefined {
  const calls = callsOf(operations);
  const rule = 'registers are linearizable';
  const result = search(calls);
  if (result === 'linearizable') return undefined;
  if (result === 'unknown') {
    return { rule, what: `no order was found in ${STATES_MAX} steps for ${calls.length} calls` };
  }
  const { operation } = calls[result]!;
  return { rule, what: `no order of calls explains ${formatOperation(operation)}` };
}

/**
 * The calls to order, sorted by start time. A put that was neither answered nor read is dropped,
 * because removing it from a valid order leaves a valid order.
 */
function callsOf(operations: readonly Operation[]): Call[] {
  const answered = operations.filter(
    ({ kind, isSerializable, endUs }) => kind === 'get' && !isSerializable && endUs !== undefined,
  );
  const read = new Set(answered.map(({ value }) => value));
  const puts = operations.filter(
    ({ kind, endUs, value }) => kind === 'put' && (endUs !== undefined || read.has(value)),
  );
  return [...puts, ...answered]
    .map((operation) => {
      const { startUs, endUs = Infinity } = operation;
      return { operation, startUs, endUs };
    })
    .sort((a, b) => a.startUs - b.startUs);
}

/** If there is no valid order, returns the index of the first call that no order got past. */
function search(calls: readonly Call[]): 'linearizable' | 'unknown' | number {
  const isDone = calls.map(() => false);
  const seen = new Set<string>();
  let furthest = 0;
  let states = 0;

  /** `from` is the first call that is not done. */
  const go = (from: number, value: string | undefined): boolean | undefined => {
    furthest = Math.max(furthest, from);
    if (from >= calls.length) return true;
    if (!markVisited(seen, isDone, from, value)) return false;
    if (++states > STATES_MAX) return undefined;
    let firstEndUs = Infinity;
    for (let at = from; at < calls.length; at++) {
      const call = calls[at]!;
      if (isDone[at]) continue;
      if (call.startUs > firstEndUs) break;
      firstEndUs = Math.min(firstEndUs, call.endUs);
    }
    for (let at = from; at < calls.length && calls[at]!.startUs <= firstEndUs; at++) {
      const { kind, value: its } = calls[at]!.operation;
      if (isDone[at] || (kind === 'get' && its !== value)) continue;
      isDone[at] = true;
      let next = from;
      while (isDone[next]) next++;
      const isFound = go(next, kind === 'put' ? its : value);
      isDone[at] = false;
      if (isFound !== false) return isFound;
    }
    return false;
  };

  const isFound = go(0, undefined);
  if (isFound === undefined) return 'unknown';
  return isFound ? 'linearizable' : furthest;
}

/** Records a search state (calls done, register value). Returns false if it was seen before. */
function markVisited(
  seen: Set<string>,
  isDone: readonly boolean[],
  from: number,
  value: string | undefined,
): boolean {
  const last = isDone.lastIndexOf(true);
  const ahead = isDone.slice(from, last + 1).map((done) => (done ? 1 : 0));
  const state = `${from}:${ahead.join('')}:${value}`;
  if (seen.has(state)) return false;
  seen.add(state);
  return true;
}
