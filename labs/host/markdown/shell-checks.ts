import { Cause, MILLISECOND, SECOND, withCause, type Process } from '../../cluster/kernel/index.ts';
import type { Machine } from '../../cluster/machine/index.ts';
import type { CheckBlock, MarkdownStep } from '../../markdown/index.ts';
import type { Cluster } from '../../topology/cluster.ts';
import { findFailedLookup, findUnknownProgram, NOT_FOUND, type Outcome } from './failures.ts';

const CHECK_TIMEOUT_US = 10 * SECOND;
/** The pause between two runs. A command that ends cuts it short. */
const PAUSE_US = 5 * SECOND;
const TICK_US = 100 * MILLISECOND;

export interface CheckFailure {
  readonly check: CheckBlock;
  readonly host: string;
  readonly outcome: Outcome;
  readonly output: string;
  /** When this run of the step's checks began. */
  readonly startedUs: number;
}

/**
 * Runs the checks of the first unfinished step in hidden shells, until they all pass in one run.
 * The schedule is in virtual time, so the same inputs always give the same results.
 */
export class ShellChecks {
  /** The latest result for the first unfinished step. */
  failure: CheckFailure | undefined;
  readonly #cluster: Cluster;
  readonly #steps: readonly MarkdownStep[];
  #passedCount = 0;
  #dueUs = 0;

  constructor(cluster: Cluster, steps: readonly MarkdownStep[]) {
    this.#cluster = cluster;
    this.#steps = steps;
    const { kernel } = cluster;
    kernel.trace.observe(({ kind }) => {
      if (kind === 'command') this.runSoon();
    });
    // This is driven by the kernel, not by a process, so that it outlives any host's power.
    const loop = this.#checkSteps();
    const tick = (): void => {
      if (!loop.next().done) kernel.after(TICK_US, tick);
    };
    kernel.after(0, tick);
  }

  /** The message for a step that hasn't passed, or undefined for one that has. */
  findProblem(step: string): string | undefined {
    const index = this.#steps.findIndex(({ id }) => id === step);
    if (index < this.#passedCount) return undefined;
    const failed = index === this.#passedCount ? this.failure?.check : undefined;
    return (failed ?? this.#steps[index]!.checks[0]!).message;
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
    this.#dueUs = 0;
  }

  /** Yields whenever it has to wait. */
  *#checkSteps(): Generator<void, void> {
    const { kernel } = this.#cluster;
    while (this.#passedCount < this.#steps.length) {
      this.#dueUs = Infinity;
      const index = this.#passedCount;
      const failure = yield* this.#findFailure(this.#steps[index]!);
      if (index !== this.#passedCount) continue;
      this.failure = failure;
      if (this.failure === undefined) {
        this.#passedCount++;
        continue;
      }
      this.#dueUs = Math.min(this.#dueUs, kernel.nowUs + PAUSE_US);
      do yield;
      while (kernel.nowUs < this.#dueUs);
    }
  }

  *#findFailure({ checks }: MarkdownStep): Generator<void, CheckFailure | undefined> {
    const startedUs = this.#cluster.kernel.nowUs;
    for (const check of checks) {
      for (const host of check.hosts) {
        const result = yield* this.#run(check, this.#cluster.machine(host));
        if (result.outcome !== 0) return { check, host, startedUs, ...result };
      }
    }
    return undefined;
  }

  *#run(check: CheckBlock, host: Machine): Generator<void, { outcome: Outcome; output: string }> {
    // `set -e` wouldn't do: it ignores a command that starts with `!`.
    const script = check.commands.map(({ text }) => `{ ${text}\n} || exit`).join('\n');
    const { kernel } = this.#cluster;
    const hidden = new Cause([], kernel.nowUs);
    const { output, process } = withCause(hidden, () => this.#cluster.startHidden(host, script));
    if (!process) return { outcome: 'off', output: '' };
    const deadlineUs = kernel.nowUs + CHECK_TIMEOUT_US;
    while (process.state !== 'exited' && kernel.nowUs < deadlineUs) yield;
    const outcome = process.exit?.code ?? (host.isOn ? 'timeout' : 'off');
    if (process.state !== 'exited') killTree(host, process);
    if (outcome === 0 && findFailedLookup(output.text)) return { outcome: 1, output: output.text };
    const hasTypo = findUnknownProgram(output.text) !== undefined;
    return { outcome: hasTypo ? NOT_FOUND : outcome, output: output.text };
  }
}

export function killTree(host: Machine, root: Process): void {
  const children = [...host.processes.values()].filter(({ parentPid }) => parentPid === root.pid);
  root.signal('SIGKILL');
  for (const child of children) killTree(host, child);
}
