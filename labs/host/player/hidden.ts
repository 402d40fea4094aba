/*
 * Plays actions without a terminal: a lab's setup, an incident's cause, and what its check does.
 * They aren't recorded, because every run repeats them. So saved labs depend on their exact timing.
 */
import { SECOND, type HostTask } from '../../cluster/kernel/index.ts';
import {
  commandOf,
  isFault,
  isSavedFile,
  machineOf,
  type Action,
  type SavedFile,
} from '../../topology/action.ts';
import type { Cluster } from '../../topology/cluster.ts';
import type { Fault } from '../../topology/fault.ts';
import { actDirectly, injectFault } from '../inject-fault.ts';
import { writeFile } from '../server/file-access.ts';
import type { Outcome } from './index.ts';

const SETUP_TIMEOUT_US = 120 * SECOND;

export interface HiddenOptions {
  /** For each action. Default: two minutes */
  readonly timeoutUs?: number;
  /** Called regularly, since a setup can take many seconds on a slow device. */
  readonly between?: (() => void) | undefined;
}

export interface HiddenResult {
  readonly outcome: Outcome;
  readonly output: string;
}

/** Applies an action that takes no time. */
export function applyHidden(cluster: Cluster, action: Fault | SavedFile): void {
  if (isFault(action)) return injectFault(cluster, action);
  const machine = cluster.machine(action.machine ?? cluster.workstation.name);
  actDirectly(cluster, () => writeFile(machine, action));
}

/** Plays an action, and runs the cluster until it has ended. Each line gets its own shell. */
export function* playHidden(
  cluster: Cluster,
  action: Action,
  { between, timeoutUs = SETUP_TIMEOUT_US }: HiddenOptions = {},
): HostTask<HiddenResult> {
  if (isFault(action) || isSavedFile(action)) {
    applyHidden(cluster, action);
    return { outcome: 0, output: '' };
  }

  const machine = cluster.machine(machineOf(action) ?? cluster.workstation.name);
  const { output, process } = cluster.startHidden(machine, commandOf(action)!);
  if (!process) return { outcome: 'off', output: '' };
  yield* cluster.awaitExit(process, timeoutUs, between);
  return { outcome: process.exit?.code ?? 'timeout', output: output.text };
}

/** @throws If an action fails. That's deterministic, so it fails for every reader or for none. */
export function* playSetup(
  cluster: Cluster,
  actions: readonly Action[],
  options: HiddenOptions = {},
): HostTask {
  for (const action of actions) {
    const { outcome, output } = yield* playHidden(cluster, action, options);
    if (outcome === 0) continue;
    const reasons = { timeout: 'timed out', off: 'couldn’t run, because its host is off' };
    const what = typeof outcome === 'number' ? `exited with code ${outcome}` : reasons[outcome];
    throw new Error(`The setup command \`${commandOf(action)}\` ${what}. Output: ${output.trim()}`);
  }
}

/** Finishes a booted cluster's installation, and then plays the setup that its topology has. */
export function* finishCluster(cluster: Cluster, between?: () => void): HostTask {
  yield* cluster.install(between);
  const { past = [] } = cluster.topology;
  yield* playSetup(cluster, past, { between });
  if (past.length > 0) yield* cluster.settle(between);
}
