/* The front page's cluster: lose the control plane, and the shop carries on. */
import { anyOf, exactly, hasPowerForQuorum, hasQuorum } from '../observers/account/facts.ts';
import { lateDeletion, none, requests, some } from '../observers/account/facts.ts';
import { allHostsOn, apiFails, apiIsUnsettled, appFails, appIsUnsettled } from './common-facts.ts';
import { appMayErr, appSeesErrors, component, isUnused, omitsLiveServer } from './common-facts.ts';
import { apiMayFail } from './common-facts.ts';
import type { Button, Demo, DemoState, Moves, Phase } from './demo.ts';
import { deployShop, podsOf } from './shop.ts';
import { move, powerSwitches } from './switches.ts';

const CONTROL_PLANE = ['cp-1', 'cp-2', 'cp-3'];
const WORKERS = ['worker-1', 'worker-2'];
const POD_PLACES = 2;
const REPLICAS = 2;
/** Enough for the control plane to come back and replace a pod, and for the reader to see why. */
const LATE_DELETION_S = 35;

/** Its id is its place in the drawing. */
function deleteButton(node: string, place: number): Button {
  const findPod = (state: DemoState) => podsOf(state, node)[place];
  return {
    id: `${node}/pod-${place + 1}`,
    label: `Delete the ${place === 0 ? '' : 'second '}pod on ${node}`,
    press: (state) => [
      `kubectl delete pod ${findPod(state)!.name} --wait=false --request-timeout=1s`,
    ],
    isEnabled: (state) => (findPod(state)?.status ?? 'Terminating') !== 'Terminating',
  };
}

const isDeletion = ({ used }: Moves): boolean => used.at(-1)?.includes('/pod-') === true;
const hasDeleted = (moves: Moves): boolean => isDeletion(moves) && !moves.hasFailed;
const gotNoAnswer = (moves: Moves): boolean => isDeletion(moves) && moves.hasFailed;

/** Since a deletion, the reader has at most restored the control plane, and only just. */
function isSoonAfterDeletion({ off, seconds, used }: Moves): boolean {
  const since = used.slice(used.findLastIndex((id) => id.includes('/pod-')) + 1);
  const isRepair = since.every((id) => CONTROL_PLANE.includes(id) && !off.includes(id));
  return isRepair && since.length < CONTROL_PLANE.length && seconds < LATE_DELETION_S;
}

const apiSeesErrors = requests('api', 'unsettled', 'fails');
const nodeIsStarting = component('etcd', { status: ['stopped', 'starting', 'crashing'] });
const serverIsUnready = component('kube-apiserver', { isOn: true, isWorking: false });
const allWorkersOn = none('host', { role: 'worker', isOn: false });
const noWorkerOn = none('host', { role: 'worker', isOn: true });
const oneWorkerOn = exactly(1, 'host', { role: 'worker', isOn: true });
const bothPodsServe = exactly(REPLICAS, 'pod', { app: 'shop', isServing: true });
const STARTING = { app: 'shop', isServing: false, isTerminating: false, isOnDeadNode: false };
const podIsStarting = some('pod', STARTING);
const podIsStranded = some('pod', { app: 'shop', isOnDeadNode: true, isTerminating: false });
const survivesOneNode = [
  exactly(1, 'host', { role: 'control-plane', isOn: false }),
  allWorkersOn,
  bothPodsServe,
];
const STARTING_AGAIN = {
  text: '**The control plane is starting again.** `kubectl` doesn’t work yet, but the shop still serves.',
  speed: 5,
};

const withoutControlPlane: Phase[] = [
  {
    after: isSoonAfterDeletion,
    asserts: [lateDeletion, hasQuorum(true), allWorkersOn, apiMayFail, appMayErr],
    text: '**Your delete went through after all.** It had timed out, but the control plane had kept it, and finished it later.',
    speed: 3,
  },
  {
    after: gotNoAnswer,
    asserts: [apiFails, hasQuorum(false)],
    text: '**Your delete got no answer.** A change needs two of the three control-plane nodes. It may still go through once they’re back.',
  },
  {
    after: gotNoAnswer,
    asserts: [apiSeesErrors],
    text: '**Your request to delete the pod failed.** It got no answer in time, so it may still go through.',
    speed: 3,
  },
  {
    after: gotNoAnswer,
    asserts: [apiSeesErrors, appSeesErrors],
    text: '**Your request to delete the pod failed.** The control plane didn’t answer it, and your users see errors.',
  },
  {
    asserts: [apiFails, hasQuorum(false), appIsUnsettled, allWorkersOn, podIsStarting],
    text: '**`kubectl` fails, and your users still see errors.** A worker that restarts needs the control plane to tell it what to run.',
  },
  {
    asserts: [apiFails, hasQuorum(false), appIsUnsettled, podIsStranded],
    text: '**`kubectl` fails, and some of your users see errors.** Only the control plane can stop traffic to a lost pod, or replace it.',
  },
  {
    ...STARTING_AGAIN,
    asserts: [
      apiFails,
      hasPowerForQuorum,
      anyOf(nodeIsStarting, hasQuorum(true)),
      anyOf(nodeIsStarting, omitsLiveServer),
    ],
  },
  {
    asserts: [apiFails, hasQuorum(false)],
    text: '**You can’t change anything, but the shop still serves.** Your users’ requests never pass through the control plane.',
    isGoal: true,
  },
  {
    asserts: [apiIsUnsettled],
    text: '**Some of your `kubectl` requests fail for a few seconds.** Your users don’t notice.',
    speed: 3,
  },
  {
    asserts: [none('component', { name: 'kube-apiserver', isWorking: true })],
    text: '**The control plane is almost back.** It already answers `kubectl`, but none of its nodes is ready yet.',
  },
  {
    asserts: [anyOf(omitsLiveServer, serverIsUnready), bothPodsServe],
    text: '**Everything works.** The rest of the control plane is still starting.',
    speed: 5,
  },
];

const withoutWorker: Phase[] = [
  {
    after: hasDeleted,
    asserts: [appFails, noWorkerOn],
    text: '**The shop is down, and deleting a pod doesn’t help.** Its replacement has no worker to run on.',
  },
  {
    asserts: [appFails, noWorkerOn],
    text: '**The shop is down.** The control plane works, but it has no worker left to run pods on.',
  },
  {
    after: hasDeleted,
    asserts: [appFails, podIsStarting],
    text: '**The shop is down until a new pod is ready.** The control plane is replacing what you deleted.',
    speed: 0.3,
  },
  {
    asserts: [
      appFails,
      oneWorkerOn,
      exactly(REPLICAS, 'pod', { app: 'shop', isOnDeadNode: true, isTerminating: false }),
    ],
    text: '**The shop is down.** Both of its pods were on the dead worker, and the control plane waits a few minutes to replace them.',
    speed: 40,
  },
  {
    asserts: [appIsUnsettled, some('node', { role: 'worker', isOn: false, isReady: true })],
    text: '**Some of your users see errors.** The control plane needs about a minute to notice the dead worker.',
    speed: 10,
  },
  {
    asserts: [some('pod', { app: 'shop', isOnDeadNode: true, status: 'Pending' })],
    text: '**The new pod is stuck on the dead worker.** It was placed before anyone noticed, and is replaced after five minutes.',
    speed: 40,
  },
  {
    asserts: [podIsStranded],
    text: '**Traffic now avoids the dead worker.** Kubernetes waits five minutes before it replaces that pod.',
    speed: 40,
  },
  {
    after: hasDeleted,
    asserts: [appMayErr, podIsStarting],
    text: '**The shop has too few pods.** The control plane starts a new one for each that’s missing.',
    speed: 0.3,
  },
  {
    asserts: [exactly(1, 'pod', STARTING)],
    text: '**A pod is starting.** It gets traffic once it’s ready.',
    speed: 4,
  },
  {
    after: hasDeleted,
    asserts: [bothPodsServe],
    text: '**Each deleted pod was replaced.** You asked for two, so the control plane keeps two running.',
  },
  {
    asserts: [oneWorkerOn, bothPodsServe],
    text: '**The other worker runs the whole shop.** The control plane put the replacement there.',
  },
];

export const frontPage: Demo = {
  id: 'front-page',
  goal: 'Switch off two of the three control-plane nodes',
  cluster: 'stacked-3-2',
  setup: deployShop(REPLICAS),
  controls: [
    ...powerSwitches(...CONTROL_PLANE, ...WORKERS),
    ...WORKERS.flatMap((node) => [...Array(POD_PLACES).keys()].map((at) => deleteButton(node, at))),
  ],
  experiment: [
    move('cp-3', 'Switch off a control-plane node'),
    move('cp-2', 'Switch off a second one'),
    { uses: ['cp-2', 'cp-3'], label: 'Restore the power' },
  ],
  draws: { type: 'overview', traffic: ['api', 'app'], podPlaces: POD_PLACES },
  monitors: ['api', 'app'],
  phases: [
    ...withoutControlPlane,
    ...withoutWorker,
    {
      after: ({ used }) => used.length === 1,
      asserts: survivesOneNode,
      text: '**Everything still works.** The control plane needs only two of its three nodes.',
    },
    {
      asserts: survivesOneNode,
      text: '**Everything works.** The control plane needs only two of its three nodes.',
    },
    {
      after: isUnused,
      asserts: [allHostsOn, bothPodsServe],
      text: '**The control plane decides, and the workers run the shop.** Each dot is a request.',
    },
    {
      after: ({ used }) => used.every((id) => CONTROL_PLANE.includes(id)),
      asserts: [allHostsOn, bothPodsServe],
      text: '**Everything works again.** Now try a worker’s switch, or delete one of the shop’s pods.',
    },
    {
      asserts: [allHostsOn, bothPodsServe],
      text: '**Everything works again.** Every node is on, and the shop has both of its pods.',
    },
  ],
};
