/* Tasks about an API server that the reader freezes. Its liveness probe restarts it in the end. */
import type { MachineSnapshot, Scene } from '../../../observers/scene-shape.ts';
import { listScenes } from '../checks/checks.ts';
import type { LabView } from '../definition/lesson.ts';
import { ran } from '../checks/programs.ts';
import { setUp, type Task } from './index.ts';

export function isServerFrozen({ isOn, pods }: MachineSnapshot): boolean {
  return isOn && pods.some(({ isFrozen, name }) => name === 'kube-apiserver' && isFrozen);
}

export const hasFrozenServer = ({ machines }: Scene): boolean => machines.some(isServerFrozen);

/** When the reader resumed the API server, with a signal or in the diagram. */
export function findResumeUs({ programs, scenesBeforeFaults }: LabView): number | undefined {
  const signal = programs.find((one) => ran(one, /(p?kill|killall) .*(CONT|-18)\b/));
  return (signal ?? scenesBeforeFaults?.find(hasFrozenServer))?.atUs;
}

export const resumeServer: Task = setUp((view) => {
  if (hasFrozenServer(view.scene)) return '';
  if (!listScenes(view).some(hasFrozenServer)) return 'No API server has been frozen yet.';
  return findResumeUs(view) !== undefined
    ? undefined
    : 'Its liveness probe failed, so the kubelet has already restarted it. Go on to the next task.';
});
