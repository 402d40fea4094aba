/* The steps that create `shop`, stop three components in turn, and start them again. */
import type { Scene } from '../../observers/scene-shape.ts';
import type { Checklist, Moment, Task } from '../kit/checklists/index.ts';
import {
  added,
  afterFailure,
  countRunning,
  deployed,
  isDown,
  needsShop,
  run,
  see,
  seeKubectlFail,
  startApiServer,
  startLeader,
  stop,
  whileDown,
} from '../kit/checklists/tasks.ts';
import { desiredReplicas } from '../kit/checks/checks.ts';
import type { LabView, ProgramRun } from '../kit/definition/lesson.ts';
import { GET_PODS, HTTP_CLIENT, ran, requested } from '../kit/checks/programs.ts';

const SCHEDULER = 'kube-scheduler';
const MANAGER = 'kube-controller-manager';
const API_SERVER = 'kube-apiserver';
const SCALE = /kubectl (scale|edit|patch|apply) /;
const NOT_YET = 'Some pods aren’t running yet. List them again.';

const countShop = ({ scene }: Pick<Moment, 'scene'>): number => countRunning(scene, 'shop');
const curlPod = (program: ProgramRun): boolean =>
  ran(program, HTTP_CLIENT) && program.addresses.some((address) => address.startsWith('10.244.'));

export const wish: Checklist = {
  tasks: [deployed('shop', 3), see(GET_PODS, (one) => countShop(one) >= 3, NOT_YET)],
};

export const noNode: Checklist = {
  breaks: /kube-scheduler/,
  requires: needsShop,
  tasks: [
    stop(SCHEDULER),
    run(SCALE, whileDown(SCHEDULER)),
    see(
      GET_PODS,
      /^shop-.*\bPending\b/m,
      'That didn’t add a replica. Scale up by one, then list the pods.',
    ),
  ],
};

export const unnoticed: Checklist = {
  breaks: /kube-(scheduler|controller)/,
  requires: needsShop,
  tasks: [
    stop(MANAGER),
    {
      isProgram: (one) => requested(one, /^DELETE .*\/pods\/shop-/),
      findMissing: checkLostPod,
      advise: adviseRunningPod,
    },
    run(GET_PODS, whileDown(MANAGER)),
  ],
};

/** Deleting the `Pending` pod shows nothing, so a container has to be gone. */
function checkLostPod(moment: Moment, before: Scene): string | undefined {
  const isLost = countShop(moment) < countShop({ scene: before });
  return whileDown(MANAGER)(moment) ?? (isLost ? undefined : '');
}

function adviseRunningPod({ programs }: LabView, before: Scene): string | undefined {
  const hasTried = programs.some((one) => one.atUs > before.atUs && ran(one, /kubectl delete /));
  return hasTried ? 'Every running pod is still there. Delete one by its full name.' : undefined;
}

export const visitor: Checklist = {
  breaks: /kube-/,
  requires: (view) =>
    isDown(view.scene, API_SERVER)
      ? 'The API server is already stopped. Select a `shop` pod under Workloads to see its IP.'
      : needsShop(view),
  tasks: [
    added({ isProgram: curlPod, advise: adviseShopPod }),
    stop(API_SERVER),
    seeKubectlFail(whileDown(API_SERVER)),
    { isProgram: curlPod, findMissing: whileDown(API_SERVER) },
  ],
};

function adviseShopPod({ programs }: LabView): string | undefined {
  return programs.some((one) => ran(one, HTTP_CLIENT))
    ? 'That’s a node’s address. A `shop` pod’s starts with `10.244`.'
    : undefined;
}

const startups: readonly [string, Task][] = [
  [API_SERVER, startApiServer],
  [MANAGER, startLeader(MANAGER)],
  [SCHEDULER, startLeader(SCHEDULER)],
];

const startAll: Task = {
  isWaiting: (scene, view) => startups.every(([, task]) => task.isWaiting!(scene, view)),
  findMissing: (moment, before) => {
    const messages = startups.map(([, task]) => task.findMissing!(moment, before));
    const stopped = startups.filter((_, at) => messages[at] === '');
    if (stopped.length === startups.length) return '';
    return stopped[0] ? `\`${stopped[0][0]}\` is still stopped.` : messages.find(Boolean);
  },
};

export const back: Checklist = {
  breaks: /kube-/,
  // The reader may have skipped the step that stops the API server.
  ...afterFailure(
    (scene) => isDown(scene, API_SERVER) || isDown(scene, MANAGER),
    'the control plane stopped',
  ),
  tasks: [startAll, { ...run(GET_PODS), check: checkCaughtUp }],
};

function checkCaughtUp(view: LabView): string | undefined {
  // Capped, because a very large number of replicas wouldn't fit on the nodes.
  const wanted = Math.min(desiredReplicas(view, 'shop') ?? 0, 4);
  return countShop(view) >= wanted ? undefined : NOT_YET;
}
