/* The steps that stop and freeze API servers behind a working load balancer. */
import type { Scene } from '../../observers/scene-shape.ts';
import { hasFrozenServer, resumeServer } from '../kit/checklists/frozen-server.ts';
import { ranOnce, setUp, type Checklist } from '../kit/checklists/index.ts';
import { holds } from '../kit/checklists/tasks.ts';
import { writeWhile } from '../kit/checklists/writes.ts';
import {
  controlPlane,
  countInRotation,
  countPoweredOff,
  findObject,
  inspectedThenReached,
  listScenes,
  staticPods,
} from '../kit/checks/checks.ts';
import type { LabView, ProgramRun } from '../kit/definition/lesson.ts';
import { GET_NODES, ran } from '../kit/checks/programs.ts';

const breaks = /^cp-\d/;
const STATS = /(curl|wget) .*:8404/;

const countStarted = (scene: Scene): number =>
  staticPods(scene, 'kube-apiserver').filter(
    ({ hasManifest, isFrozen }) => hasManifest && !isFrozen,
  ).length;
const isAlone = (scene: Scene): boolean =>
  countStarted(scene) === 1 && countPoweredOff(scene) === 0;
const isEarlyLook = (one: ProgramRun): boolean => ran(one, GET_NODES) && hasFrozenServer(one.scene);
const showsUnready = ({ output }: ProgramRun): boolean => /NotReady|Unknown/.test(output);

export const oneLeft: Checklist = {
  breaks,
  tasks: [
    setUp(({ scene }) => {
      if (isAlone(scene)) return undefined;
      if (countPoweredOff(scene) > 0)
        return (
          'Powering off a node also stops its etcd member. Power it on, and stop only the ' +
          'API servers.'
        );
      return countStarted(scene) === 0 ? 'Leave one API server running.' : '';
    }),
    writeWhile(isAlone),
  ],
};

export const list: Checklist = {
  breaks,
  tasks: [
    setUp(
      (view) => {
        if (!listScenes(view).some((at) => countStarted(at) < 3))
          return 'No API server has been stopped yet.';
        return countStarted(view.scene) === 3 && countInRotation(view.scene) === 3 ? undefined : '';
      },
      (scene) => countStarted(scene) === 3,
    ),
    holds((view) => {
      const lostUs = listScenes(view).find((at) => countStarted(at) < 3)?.atUs ?? Infinity;
      const isLook = (one: ProgramRun): boolean =>
        one.atUs >= lostUs && ran(one, STATS) && countStarted(one.scene) === 3;
      return inspectedThenReached(view, isLook, (at) => countInRotation(at) === 3);
    }),
  ],
};

export const frozenServer: Checklist = {
  breaks,
  tasks: [
    {
      ...ranOnce((one) => isEarlyLook(one) && showsUnready(one), adviseOnFreeze),
      isWaiting: (scene, view) => hasFrozenServer(scene) && !hasUnknownNode(view),
    },
    resumeServer,
    {
      ...holds(({ programs }) => {
        const seen = programs.findIndex((one) => isEarlyLook(one) && showsUnready(one));
        return programs
          .slice(seen)
          .some((one) => seen !== -1 && ran(one, GET_NODES) && !showsUnready(one));
      }),
      isWaiting: (_, view) => hasUnknownNode(view),
    },
  ],
  formerGoal: (view) =>
    inspectedThenReached(
      view,
      isEarlyLook,
      (at) => hasFrozenServer(at) && countInRotation(at) === 2,
    ),
};

function hasUnknownNode(view: LabView): boolean {
  return controlPlane(view.scene).some(({ name }) =>
    JSON.stringify(findObject(view, `/registry/minions/${name}`)?.status ?? '').includes('Unknown'),
  );
}

function adviseOnFreeze(view: LabView): string {
  if (hasFrozenServer(view.scene))
    return hasUnknownNode(view) ? 'Now list the nodes.' : 'It’s frozen. Give it a minute.';
  return listScenes(view).some(hasFrozenServer)
    ? 'It’s running again: the kubelet restarts it after a few minutes. Freeze it once more.'
    : '';
}
