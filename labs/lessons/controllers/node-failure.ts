/* The steps in which a worker fails, first without the controller manager and then with it. */
import type { Node, Pod } from '../../cluster/api/index.ts';
import type { Scene } from '../../observers/scene-shape.ts';
import { listObjects } from '../kit/checks/api-objects.ts';
import { ranOnce, setUp, type Checklist } from '../kit/checklists/index.ts';
import {
  added,
  afterFailure,
  isDown,
  see,
  startLeader,
  waitUntil,
} from '../kit/checklists/tasks.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { GET_NODES, GET_PODS, ran } from '../kit/checks/programs.ts';

const MANAGER = 'kube-controller-manager';
const INSPECT = /kubectl (describe|get) /;
/** Just under five minutes, since the reader's own clock starts a little late. */
export const LONG_US = 290 * 1_000_000;

const NOTICED =
  'The controller manager was still running, and noticed the failed node. Power the node on, ' +
  'wait until it’s `Ready`, and power it off again.';

/** How many microseconds a worker has been powered off, or 0 if all are on. */
export function offForUs({ atUs, machines }: Scene): number {
  const lost = machines.flatMap(({ lostPowerUs, role }) => {
    return role === 'worker' && lostPowerUs !== undefined ? [atUs - lostPowerUs] : [];
  });
  return Math.max(0, ...lost);
}

/** Whether the API has a node whose kubelet has stopped reporting. */
export function isNotReady(view: LabView): boolean {
  return listObjects<Node>(view, '/registry/minions/').some(({ status }) =>
    status?.conditions?.some((one) => one.type === 'Ready' && one.status === 'Unknown'),
  );
}

export const unnoticed: Checklist = {
  breaks: /kube-controller-manager|worker-/,
  tasks: [
    setUp(({ scene }) => (isDown(scene, MANAGER) ? undefined : '')),
    setUp(checkOff),
    {
      ...waitUntil((view) => checkOff(view) === undefined && offForUs(view.scene) >= LONG_US),
      isSetup: true,
    },
    ranOnce(
      (one) =>
        ran(one, GET_NODES) &&
        offForUs(one.scene) >= LONG_US &&
        isDown(one.scene, MANAGER) &&
        !one.output.includes('NotReady'),
    ),
  ],
};

function checkOff(view: LabView): string | undefined {
  if (offForUs(view.scene) === 0 || !isDown(view.scene, MANAGER)) return '';
  return isNotReady(view) ? NOTICED : undefined;
}

export const notReady: Checklist = {
  breaks: /kube-controller-manager|worker-/,
  ...afterFailure(
    (scene) => offForUs(scene) > 0 && isDown(scene, MANAGER),
    'the controller manager stopped and `worker-1` off',
  ),
  tasks: [
    startLeader(MANAGER),
    {
      check: (view) => (isNotReady(view) ? undefined : adviseAllOn(view)),
      isWaiting: (scene) => offForUs(scene) > 0,
    },
    see(
      (one) => ran(one, INSPECT),
      /Taints:.*unreachable|key"?: "?node.kubernetes.io\/unreachable"?,?\s+"?timeAdded/,
    ),
  ],
};

function adviseAllOn({ scene }: LabView): string {
  return offForUs(scene) > 0 ? '' : 'Every worker is on. Power off `worker-1`.';
}

export const noticed: Checklist = {
  breaks: /worker-/,
  tasks: [
    added(
      ranOnce(
        (one) =>
          ran(one, INSPECT) &&
          /for 300s|tolerationSeconds/.test(one.output) &&
          offForUs(one.scene) > 0,
        adviseAllOn,
      ),
    ),
    {
      check: (view) => (hasEvicted(view) ? undefined : adviseAllOn(view)),
      isWaiting: (scene) => offForUs(scene) > 0,
    },
    ranOnce(
      (one) => ran(one, GET_PODS) && offForUs(one.scene) > 0 && one.output.includes('Terminating'),
    ),
  ],
};

/** True if a powered-off node has an evicted pod. With no kubelet, the pod stays `Terminating`. */
function hasEvicted(view: LabView): boolean {
  const off = view.scene.machines.filter(({ isOn }) => !isOn).map(({ name }) => name);
  return listObjects<Pod>(view, '/registry/pods/default/').some(
    ({ spec, status }) =>
      off.includes(spec.nodeName ?? '') &&
      status?.conditions?.some(({ reason }) => reason === 'DeletionByTaintManager'),
  );
}
