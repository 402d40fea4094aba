/**
 * The way back: from whatever a reader has done to a lab to the state that a step starts from.
 *
 * An administrator who takes over a broken cluster looks, mends the first thing that is wrong, and
 * looks again. So does this folder. It compares the cluster with how it was delivered and with what
 * the step's `starts` say, and names what could be done, the most urgent first: a command line
 * where there is one, a button for power, cables and disks. The solver does the first, and asks
 * again. So nothing here remembers anything, and what was not foreseen is at worst tried in vain.
 *
 * It never touches what a reader made: objects, keys, files of his own. The exceptions are
 * an object that the lesson needs and that has the wrong spec (lessons/specs.ts), and a Secret that
 * can't be decrypted (encryption.ts). A delivered file that the reader changed is put back, and
 * their version is kept in /root.
 *
 * What kubeadm and apt change in a kubeadm lab counts as delivered: see baseline.ts.
 *
 * What it leaves out: objects of the control plane that were deleted, and the data of most members.
 */
import type { LabView } from '../../lessons/lesson.ts';
import type { Fault } from '../../topology/fault.ts';
import type { Scene } from '../../topology/scene-shape.ts';
import { findEncryptionMoves } from './encryption.ts';
import { findFileMoves } from './files.ts';
import { findMemberMoves } from './members.ts';
import { findNetworkMoves } from './network.ts';
import {
  findPowerMoves,
  findResetMoves,
  findServiceMoves,
  findThawMoves,
  needsOthers,
} from './services.ts';
import { isSettled } from './settled.ts';
import type { Situation } from './situation.ts';
import { findFirstUnmade, findStartMoves } from './starts.ts';

/** One thing to do: a button to press, or a line to type into a machine's terminal. */
export type Move =
  | { readonly kind: 'press'; readonly fault: Fault }
  | { readonly kind: 'type'; readonly terminal: string; readonly line: string };

/** What is typed until the cluster has settled. */
export const WAIT = 'sleep 10';

/** What could be done next, the most urgent first. Shape: empty where the start is reached */
export function* findMoves(situation: Situation): Generator<Move> {
  const { starts, desk, view } = situation;
  // What has to be made needs a cluster that works: what breaks it comes afterwards.
  const unmade = findFirstUnmade(situation);
  const isMade = unmade === -1;
  const kept = needsOthers(situation) ? [] : isMade ? starts : starts.slice(0, unmade);
  const leftAlone = starts.filter(({ kind }) => kind === 'left-alone');
  const toKeep = { ...situation, starts: [...kept, ...leftAlone] };
  yield* findPowerMoves(toKeep);
  yield* findThawMoves(toKeep);
  yield* findNetworkMoves(toKeep);
  yield* findResetMoves(toKeep);
  yield* findMemberMoves(toKeep);
  yield* findFileMoves(toKeep);
  yield* findServiceMoves(toKeep);
  yield* findEncryptionMoves(toKeep);
  const isOutage = kept.some(({ kind }) => kind === 'outage') && isMade;
  if (!isOutage && !isSettled(situation)) yield { kind: 'type', terminal: desk, line: WAIT };
  yield* findStartMoves({ ...situation, starts: isMade ? starts : starts.slice(0, unmade + 1) });
  // Checks see the cluster as it was when a command ended.
  const changesCluster = starts.some((start) => !('findProblem' in start));
  if (changesCluster && !wasSeen(view)) yield { kind: 'type', terminal: desk, line: 'sleep 1' };
}

/** True where the last command ended while the cluster stood as it does. */
function wasSeen({ scene, commands }: LabView): boolean {
  const standing = ({ machines, links, skippedUs }: Scene): string =>
    JSON.stringify([
      skippedUs,
      links,
      machines.map(({ isOn, units, pods }) => [
        isOn,
        [...units, ...pods].map(({ state, isFrozen, manager }) => [state, isFrozen, manager]),
      ]),
    ]);
  const last = commands.at(-1);
  return last !== undefined && standing(last.scene) === standing(scene);
}
