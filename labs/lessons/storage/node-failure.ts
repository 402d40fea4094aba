/* The steps in which the StatefulSet's node stops responding, and the reader recovers its pods. */
import type { Scene } from '../../observers/scene-shape.ts';
import { findPod } from '../kit/checks/api-objects.ts';
import { ranOnce, type Checklist } from '../kit/checklists/index.ts';
import {
  added,
  holds,
  needsObject,
  optional,
  run,
  stateTask,
  when,
} from '../kit/checklists/tasks.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { GET_PODS, ran } from '../kit/checks/programs.ts';
import { redisIn } from './claims.ts';
import { eventsOf, hasMoved } from './pod-events.ts';
import { DB, findNode, isOutOfService } from './starts.ts';

const FORCE_DELETE = /kubectl delete .*--force=true/;
const TAINT = /kubectl (taint|patch) .*out-of-service(?!\S*-(\s|$))/;

function isOff({ machines }: Scene): boolean {
  return machines.some(({ isOn, name }) => name === 'worker-1' && !isOn);
}

function isSilent({ machines }: Scene): boolean {
  const { isOn, units } = machines.find(({ name }) => name === 'worker-1')!;
  return (
    !isOn ||
    units.some((unit) => unit.name === 'kubelet' && (unit.state !== 'active' || unit.isFrozen))
  );
}

const wasEvicted = (view: LabView): boolean =>
  eventsOf(view, 'db-0.', /^Marking for deletion/).length > 0;
const needsEviction = (view: LabView): string | undefined =>
  wasEvicted(view)
    ? undefined
    : 'This step starts with the `db` pods evicted. Go back and do that first.';

export const unreachable: Checklist = {
  breaks: /worker-1/,
  requires: needsObject(DB, 'the StatefulSet in `db.yaml`'),
  tasks: [
    holds((view) => !findNode(view, 'worker-2')?.spec?.unschedulable),
    optional(holds(({ scene }) => isSilent(scene))),
    { check: checkEvicted, isWaiting: (_, view) => checkEvicted(view) === '' },
    ranOnce(
      (one) => ran(one, GET_PODS) && isSilent(one.scene) && /^db-0 .*Terminating/m.test(one.output),
    ),
  ],
};

function checkEvicted(view: LabView): string | undefined {
  if (wasEvicted(view)) return undefined;
  return findPod(view, 'db-0')?.spec.nodeName === 'worker-1'
    ? ''
    : '`db-0` isn’t on `worker-1`. Cordon `worker-2`, delete the `db` pods, then uncordon it.';
}

export const forceDelete: Checklist = {
  breaks: /worker-1/,
  requires: needsEviction,
  tasks: [
    { ...run(FORCE_DELETE), check: (view) => (wasEvicted(view) ? undefined : '') },
    added({ ...run(redisIn('db-0', 'incr')), advise: (view) => explainWait(view, 'db-0') }),
    // With the node off, there is no old container left to ask.
    added({
      findMissing: ({ program, scene }) =>
        isOff(scene) || (program && ran(program, /crictl .*\bexec\b/)) ? undefined : '',
    }),
  ],
};

export const outOfService: Checklist = {
  breaks: /worker-1/,
  requires: (view) =>
    isOutOfService(view) && !isOff(view.scene)
      ? 'The taint says that `worker-1` is down, but its containers can still write. Power it off.'
      : needsEviction(view),
  tasks: [
    stateTask(when(isOff)),
    { check: checkTainted, isWaiting: (_, view) => isOutOfService(view) },
    added(stateTask(when((scene) => !isOff(scene)))),
    added(holds((view) => !isOutOfService(view))),
  ],
};

function checkTainted(view: LabView): string | undefined {
  if (!view.programs.some((one) => ran(one, TAINT))) return '';
  return explainWait(view, 'db-1');
}

function explainWait(view: LabView, pod: string): string | undefined {
  if (hasMoved(view, pod)) return undefined;
  return findNode(view, 'worker-2')?.spec?.unschedulable
    ? `A new \`${pod}\` has nowhere to run. Uncordon \`worker-2\`.`
    : `Wait for a new \`${pod}\` on \`worker-2\`.`;
}
