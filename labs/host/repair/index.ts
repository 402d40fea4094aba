/**
 * Repairs a lab, from whatever the reader has done to it back to a step's starting state.
 *
 * It compares the cluster with its original state and with the step's `starts`, and lists possible
 * actions, most urgent first. The solver plays the first one and asks again, so nothing here keeps
 * state, and unforeseen damage at worst causes wasted attempts.
 *
 * The reader's own objects, keys and files are left alone. The exceptions are an object that the
 * lesson needs but that has the wrong spec (starts/specs.ts), and a Secret that can't be decrypted
 * (encryption.ts). A setup also deletes what the step's own tasks create (leftovers.ts).
 * An original file that the reader edited is restored, and their version is saved
 * in /root.
 *
 * In a kubeadm lab, changes made by kubeadm and apt count as original: see baseline.ts.
 *
 * Not repaired: deleted control plane objects, and data loss on a majority of etcd members.
 */
import type { LabView } from '../../lessons/kit/definition/lesson.ts';
import type { Action } from '../../topology/action.ts';
import type { Scene } from '../../observers/scene-shape.ts';
import { findEncryptionActions } from './encryption.ts';
import { findFileActions } from './files.ts';
import { findMemberActions } from './members.ts';
import { findNetworkActions } from './network.ts';
import {
  findPowerActions,
  findResetActions,
  findServiceActions,
  findUnfreezeActions,
  needsEtcdQuorum,
} from './services.ts';
import { areNodesReporting, isSettled } from './settled.ts';
import type { RepairContext } from './repair-context.ts';
import { findFirstUnmet, findStartActions } from './starts.ts';
import { findStalePodActions, needsApiFirst } from './static-pods.ts';

export { withRemainingJumps } from './starts.ts';

/** The command that is repeated until the cluster has settled. */
export const WAIT_COMMAND = 'sleep 10';

/**
 * Yields the possible next actions, most urgent first, or none if the starting state is reached.
 */
export function* findRepairActions(context: RepairContext): Generator<Action> {
  const { starts, view } = context;
  // Set up whatever needs a working cluster before applying the conditions that break it.
  const unmade = findFirstUnmet(context);
  const isMade = unmade === -1;
  const needsHealth = needsEtcdQuorum(context) || needsApiFirst(context);
  const kept = needsHealth ? [] : isMade ? starts : starts.slice(0, unmade);
  const leftAlone = starts.filter(({ kind }) => kind === 'left-alone');
  const toKeep = { ...context, starts: [...kept, ...leftAlone] };
  yield* findPowerActions(toKeep);
  yield* findUnfreezeActions(toKeep);
  yield* findNetworkActions(toKeep);
  yield* findResetActions(toKeep);
  yield* findStalePodActions(toKeep);
  yield* findMemberActions(toKeep);
  yield* findFileActions(toKeep);
  yield* findServiceActions(toKeep);
  yield* findEncryptionActions(toKeep);
  const isOutage = kept.some(({ kind }) => kind === 'outage') && isMade;
  const due = { ...context, starts: isMade ? starts : starts.slice(0, unmade + 1) };
  const startActions = [...findStartActions(due)];
  const awaitsNodes = context.isUnguided && startActions.length > 0 && !areNodesReporting(context);
  if (!isOutage && (awaitsNodes || !isSettled(context))) yield WAIT_COMMAND;
  yield* startActions;
  // Many checks read the snapshot taken when the last command ended. If the cluster has changed
  // since then, run one more command to get a current snapshot.
  const changesCluster = starts.some((start) => !('findProblem' in start));
  if (changesCluster && !wasObserved(view)) yield 'sleep 1';
}

/** True if the cluster's state hasn't changed since the last command ended. */
function wasObserved({ scene, commands }: LabView): boolean {
  const stateKey = ({ machines, links, skippedUs }: Scene): string =>
    JSON.stringify([
      skippedUs,
      links,
      machines.map(({ isOn, units, pods }) => [
        isOn,
        [...units, ...pods].map(({ state, isFrozen, manager }) => [state, isFrozen, manager]),
      ]),
    ]);
  const last = commands.at(-1);
  return last !== undefined && stateKey(last.scene) === stateKey(scene);
}
