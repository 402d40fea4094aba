/* The step in which a container crashes at every start, and the kubelet backs off. */
import { findPod } from '../kit/checks/api-objects.ts';
import { ranOnce, type Checklist } from '../kit/checklists/index.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { ran } from '../kit/checks/programs.ts';

/** By the third restart, the timeline has two delays to compare. */
const THIRD_RESTART = /"restartCount":([3-9]|\d\d)/;

const exists = (view: LabView): boolean => findPod(view, 'crash') !== undefined;

export const crash: Checklist = {
  tasks: [
    { check: (view) => (exists(view) || hasLooped(view) ? undefined : '') },
    { check: checkLooped, isWaiting: (_, view) => checkLooped(view) === '' },
    ranOnce(
      (one) => ran(one, /kubectl logs (pods?\/)?crash\b/),
      (view) => (exists(view) ? undefined : 'The pod is gone, and its log too. Create it again.'),
    ),
  ],
};

/** Reads the pod's earlier versions too, so that it still counts once the pod is deleted. */
function hasLooped(view: LabView): boolean {
  const versions = view.history?.('/registry/pods/default/crash') ?? [];
  return versions.some((version) => THIRD_RESTART.test(version));
}

function checkLooped(view: LabView): string | undefined {
  if (hasLooped(view)) return undefined;
  const { spec } = findPod(view, 'crash') ?? {};
  const { args, command, image } = spec?.containers[0] ?? {};
  const isFailing = image === 'busybox' && (args ?? command) && spec?.restartPolicy !== 'Never';
  return isFailing ? '' : 'This pod won’t crash. Delete it, and run the command as it’s shown.';
}
