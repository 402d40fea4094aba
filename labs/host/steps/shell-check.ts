/* Runs shell expectations in hidden shells. The schedule is in virtual time, so it replays. */
import { Cause, MILLISECOND, SECOND, withCause, type Process } from '../../cluster/kernel/index.ts';
import type { Machine } from '../../cluster/machine/index.ts';
import type { ShellExpectation } from '../../lessons/kit/definition/expectation.ts';
import { commandOf, machineOf } from '../../topology/action.ts';
import type { Cluster } from '../../topology/cluster.ts';
import type { HiddenResult } from '../player/hidden.ts';

const CHECK_TIMEOUT_US = 10 * SECOND;
/** The pause between two rounds. A command that ends cuts it short. */
const PAUSE_US = 5 * SECOND;
const TICK_US = 100 * MILLISECOND;

/** Yields whenever it has to wait for the next tick. */
export type Checking<T = void> = Generator<void, T>;

/** Paces rounds of checks. The kernel drives it, not a process, so it outlives any host's power. */
export class CheckSchedule {
  readonly #cluster: Cluster;
  #dueUs = 0;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  start(rounds: Checking): void {
    const { kernel } = this.#cluster;
    kernel.trace.observe(({ kind }) => {
      if (kind === 'command') this.runSoon();
    });
    const tick = (): void => {
      if (!rounds.next().done) kernel.after(TICK_US, tick);
    };
    kernel.after(0, tick);
  }

  runSoon(): void {
    this.#dueUs = 0;
  }

  beginRound(): void {
    this.#dueUs = Infinity;
  }

  *pause(): Checking {
    const { kernel } = this.#cluster;
    this.#dueUs = Math.min(this.#dueUs, kernel.nowUs + PAUSE_US);
    do yield;
    while (kernel.nowUs < this.#dueUs);
  }
}

/** @param hidden the cause of everything that it does, for a caller that observes it */
export function* runShellCheck(
  cluster: Cluster,
  { run }: ShellExpectation,
  hidden = new Cause([], cluster.kernel.nowUs),
): Checking<HiddenResult> {
  const { kernel } = cluster;
  const host = cluster.machine(machineOf(run) ?? cluster.workstation.name);
  const { output, process } = withCause(hidden, () => cluster.startHidden(host, commandOf(run)!));
  if (!process) return { outcome: 'off', output: '' };

  const deadlineUs = kernel.nowUs + CHECK_TIMEOUT_US;
  while (process.state !== 'exited' && kernel.nowUs < deadlineUs) yield;
  const outcome = process.exit?.code ?? (host.isOn ? 'timeout' : 'off');
  if (process.state !== 'exited') killTree(host, process);
  return { outcome, output: output.text };
}

export function killTree(host: Machine, root: Process): void {
  const children = [...host.processes.values()].filter(({ parentPid }) => parentPid === root.pid);
  root.signal('SIGKILL');
  for (const child of children) killTree(host, child);
}
