/*
 * The notation for checking a cluster. A task's `check`, an incident's `expectations` and a
 * Markdown lab's `check` block are expectations, and a demo's phase has the same `asserts`.
 *
 *     { asserts: [some('node', { name: 'worker-1', isReady: true })], otherwise: 'It’s down.' }
 *     { run: 'kubectl get configmap shop', otherwise: 'The ConfigMap is missing.' }
 *
 * A task can also check what the reader did or saw, with one of the kinds in ../tasks/kinds/.
 */
import { checkFacts } from '../../../observers/account/check-facts.ts';
import type { Fact } from '../../../observers/account/facts.ts';
import type { HostCommand } from '../../../topology/action.ts';
import { checkActions } from '../../../topology/check-action.ts';
import { checkFieldNames } from '../../../topology/check-names.ts';

export type Expectation = FactExpectation | ShellExpectation;

interface Explained {
  /** Shown while it isn't met, so it must be true however it fails. Don't give the answer away. */
  readonly otherwise: string;
}

/** Met while all of these facts hold. It reads the simulator's state, so it works in an outage. */
export interface FactExpectation extends Explained {
  readonly asserts: readonly Fact[];
}

/** Met when a hidden command exits with 0. It's run again and again, so it must change nothing. */
export interface ShellExpectation extends Explained {
  readonly run: string | HostCommand;
}

export function isExpectation(value: unknown): value is Expectation {
  return typeof value === 'object' && value !== null && ('asserts' in value || 'run' in value);
}

/** For an author: the first mistake, as a sentence without its full stop. */
export function checkExpectation(
  expectation: Expectation,
  hosts: readonly string[],
): string | undefined {
  const { asserts, otherwise, run, ...others } = { ...expectation } as Record<string, unknown>;
  if ('kind' in others) return 'a fact has to be in a list: { asserts: [fact], otherwise }';
  if ((asserts === undefined) === (run === undefined)) return 'give either `run` or `asserts`';
  if ('machine' in others) return 'a host goes with its command: run: { machine, command }';
  const stray = checkFieldNames(others, ['asserts', 'run', 'otherwise']);
  if (stray !== undefined) return stray;
  if (typeof otherwise !== 'string' || otherwise.trim() === '') return '`otherwise` must be text';
  if (asserts !== undefined) {
    const facts = asserts as readonly Fact[];
    return facts.length === 0
      ? '`asserts` must be a list of facts, and not empty'
      : checkFacts(facts, hosts);
  }

  const isCommand = typeof run === 'string' || (run instanceof Object && 'command' in run);
  return isCommand ? checkActions([run as HostCommand], hosts) : '`run` must be a shell line';
}
