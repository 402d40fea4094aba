/*
 * Tells the observer of a lab's check what its script does with its commands' results. An exit code
 * isn't enough, because `! kubectl get pods | grep x` exits with 0 when kubectl fails. An observer
 * never affects the simulation.
 */
import type { Cause, Process } from '../../cluster/kernel/index.ts';

export interface Stage {
  readonly text: string;
  readonly status: number;
}

/** What happened to the results of the processes that have started since a mark. */
export interface ResultUses {
  /** The script branched on their exit status, as with `!`, `if` or `||`. */
  tested(): void;
  piped(text: string, stages: readonly Stage[], last: Process): void;
  /** The shell knows the `output` of `$(…)`, but not of `<(…)`. */
  substituted(text: string, output?: string): void;
}

export interface CheckObserver {
  mark(): ResultUses;
}

const observers = new WeakMap<Cause, CheckObserver>();

export function observeCheck(cause: Cause, observer: CheckObserver): void {
  observers.set(cause, observer);
}

export function isObserved({ cause }: Process): boolean {
  return cause !== undefined && observers.has(cause);
}

/** Undefined unless the process works for an observed check, on whichever host. */
export function markResults({ cause }: Process): ResultUses | undefined {
  return cause && observers.get(cause)?.mark();
}
