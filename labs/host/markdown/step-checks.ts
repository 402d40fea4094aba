import { Cause } from '../../cluster/kernel/index.ts';
import type { ShellExpectation } from '../../lessons/kit/definition/expectation.ts';
import type { CheckBlock, MarkdownStep } from '../../markdown/index.ts';
import type { Cluster } from '../../topology/cluster.ts';
import type { HiddenResult } from '../player/hidden.ts';
import { CheckSchedule, runShellCheck, type Checking } from '../steps/shell-check.ts';
import type { Silence } from './client-runs.ts';
import { findFailedLookup, findUnknownProgram, findUnknownType, NOT_FOUND } from './failures.ts';
import { ReachLog } from './reach-log.ts';

interface CheckResult extends HiddenResult {
  /** The client that got no answer, if that's the only reason why the check failed. */
  readonly unanswered?: Silence;
  /** The client that was still waiting for an answer, if the check timed out. */
  readonly waiting?: string | undefined;
}

export interface CheckFailure extends CheckResult {
  readonly check: CheckBlock;
  readonly host: string;
  /** When this run of the step's checks began. */
  readonly startedUs: number;
}

/** Runs the checks of the first unfinished step, until they all pass in one round. */
export class StepChecks {
  /** The latest result for the first unfinished step. */
  failure: CheckFailure | undefined;
  readonly #cluster: Cluster;
  readonly #steps: readonly MarkdownStep[];
  readonly #schedule: CheckSchedule;
  /** The hosts that are off when the reader arrives. Naming one could give a puzzle away. */
  readonly #offAtStart: readonly string[];
  #passedCount = 0;

  constructor(cluster: Cluster, steps: readonly MarkdownStep[]) {
    this.#cluster = cluster;
    this.#steps = steps;
    this.#offAtStart = [...cluster.machines.values()].flatMap(({ isOn, name }) =>
      isOn ? [] : name,
    );
    this.#schedule = new CheckSchedule(cluster);
    this.#schedule.start(this.#checkSteps());
  }

  /** The message for a step that hasn't passed, or undefined for one that has. */
  findProblem(step: string): string | undefined {
    const index = this.#steps.findIndex(({ id }) => id === step);
    if (index < this.#passedCount) return undefined;
    const failure = index === this.#passedCount ? this.failure : undefined;
    if (failure === undefined) return this.#steps[index]!.checks[0]!.message;
    const { check, host, outcome, unanswered } = failure;
    if (unanswered?.reason === 'unreachable') {
      // The whole command could give a puzzle away.
      const [program] = unanswered.command.split(' ');
      return `This step can’t be checked right now, because ${program} gets no answer.`;
    }
    if (outcome !== 'off' || this.#offAtStart.includes(host)) return check.message;
    return `This step can’t be checked while ${host} is powered off, because its check runs there.`;
  }

  /** Moves on past steps that had passed in a saved lab, in case its replay missed their moment. */
  skipPassed(passed: readonly string[]): void {
    const count = this.#steps.findLastIndex(({ id }) => passed.includes(id)) + 1;
    if (count <= this.#passedCount) return;
    this.#passedCount = count;
    this.failure = undefined;
    this.runSoon();
  }

  runSoon(): void {
    this.#schedule.runSoon();
  }

  *#checkSteps(): Checking {
    while (this.#passedCount < this.#steps.length) {
      this.#schedule.beginRound();
      const index = this.#passedCount;
      const failure = yield* this.#findFailure(this.#steps[index]!);
      if (index !== this.#passedCount) continue;
      this.failure = failure;
      if (failure === undefined) this.#passedCount++;
      else yield* this.#schedule.pause();
    }
  }

  *#findFailure({ checks }: MarkdownStep): Checking<CheckFailure | undefined> {
    const startedUs = this.#cluster.kernel.nowUs;
    for (const check of checks) {
      for (const host of check.hosts) {
        const result = yield* this.#run(check, host);
        if (result.outcome !== 0) return { check, host, startedUs, ...result };
      }
    }
    return undefined;
  }

  *#run(check: CheckBlock, host: string): Checking<CheckResult> {
    const { network, nowUs } = this.#cluster.kernel;
    const cause = new Cause([], nowUs);
    const log = new ReachLog(cause);
    network.taps.push(log);
    const result = uncoverFailure(
      yield* runShellCheck(this.#cluster, toExpectation(check, host), cause),
    );
    network.taps.splice(network.taps.indexOf(log), 1);
    if (result.outcome === 'timeout') return { ...result, waiting: log.findWaiting() };
    if (result.outcome !== 0) return result;

    const command = findUnknownType(check.commands, result.output);
    if (command) return { ...result, outcome: 1, unanswered: { command, reason: 'unknown-type' } };
    const unanswered = check.allowsUnreachable ? undefined : log.findUnanswered();
    return unanswered === undefined ? result : { ...result, outcome: 1, unanswered };
  }
}

function toExpectation({ commands, message }: CheckBlock, machine: string): ShellExpectation {
  // `set -e` wouldn't do: it ignores a command that starts with `!`.
  const command = commands.map(({ text }) => `{ ${text}\n} || exit`).join('\n');
  return { run: { machine, command }, otherwise: message };
}

/** A command substitution, a pipeline or `!` can hide a failed lookup or a mistyped program. */
function uncoverFailure({ outcome, output }: HiddenResult): HiddenResult {
  if (outcome === 0 && findFailedLookup(output)) return { outcome: 1, output };
  return { outcome: findUnknownProgram(output) === undefined ? outcome : NOT_FOUND, output };
}
