/* The step in which a container crashes at every start, and the kubelet backs off. */
import type { Pod } from '../../cluster/api/index.ts';
import { findPod } from '../kit/checks/api-objects.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { exists } from '../kit/tasks/index.ts';

const AGAIN = 'Delete it, and run the command as it’s shown.';

export const crashingPod = exists<Pod>('pods/crash', ({ spec }) => {
  const { args = [], command = [], image = '' } = spec.containers[0] ?? {};
  const line = [...command, ...args].join(' ');
  if (spec.restartPolicy === 'Never') return `This pod won’t be restarted. ${AGAIN}`;
  if (line === '' && !image.includes('busybox')) return `This pod won’t crash. ${AGAIN}`;
  if (!/\bbusybox(:|$)/.test(image)) return `This pod’s image isn’t \`busybox\`. ${AGAIN}`;
  return /no config found.*exit [1-9]/.test(line)
    ? undefined
    : `This pod has another command. ${AGAIN}`;
});

/** By the third restart, the timeline has two delays to compare. */
export function hasLooped(view: LabView): boolean {
  return (findPod(view, 'crash')?.status?.containerStatuses?.[0]?.restartCount ?? 0) >= 3;
}
