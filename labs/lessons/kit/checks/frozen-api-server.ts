/* Queries on an API server that the reader freezes. Its liveness probe restarts it in the end. */
import type { MachineSnapshot, Scene } from '../../../observers/scene-shape.ts';
import type { LabView, ProgramRun } from '../definition/lesson.ts';
import { listScenes, staticPods } from './checks.ts';
import { ran } from './programs.ts';

const SERVER = 'kube-apiserver';

export function isServerFrozen({ isOn, pods }: MachineSnapshot): boolean {
  return isOn && pods.some(({ isFrozen, name }) => name === SERVER && isFrozen);
}

export const hasFrozenServer = ({ machines }: Scene): boolean => machines.some(isServerFrozen);

/** The latest scene in which an API server was frozen. */
export function findFreeze(view: LabView): Scene | undefined {
  return (
    listScenes(view).findLast(hasFrozenServer) ?? view.scenesBeforeInputs?.findLast(hasFrozenServer)
  );
}

/** A goal: the reader has resumed it, with one of these programs or in any other way. */
export function findNotResumed(
  view: LabView,
  { programs }: { readonly programs: readonly ProgramRun[] },
): string | undefined {
  const signals = programs.filter((one) => /^(p?kill|killall) .*(CONT|\b18)\b/.test(one.command));
  const frozen = view.scene.machines.find(isServerFrozen);
  if (frozen) {
    return signals.length > 0 ? `The API server on \`${frozen.name}\` is still frozen.` : '';
  }
  const { pid } =
    staticPods(findFreeze(view) ?? view.scene, SERVER).find((pod) => pod.isFrozen) ?? {};
  const isSameProcess = staticPods(view.scene, SERVER).some((pod) => pid && pod.pid === pid);
  return isSameProcess || signals.some((one) => ran(one, /p?kill/))
    ? undefined
    : 'That process has ended, and the kubelet starts a new one. Go on to the next task.';
}
