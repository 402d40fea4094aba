/* The second half of `/start/`: three control-plane nodes, and where their etcd members run. */
import { anyOf, exactly, hasQuorum, none, select, some } from '../observers/account/facts.ts';
import type { Scene } from '../observers/scene-shape.ts';
import { allHostsOn, apiFails, apiIsUnsettled, apiMayFail, component } from './common-facts.ts';
import { listsDeadServer, omitsLiveServer, someHostOff, usesEveryServer } from './common-facts.ts';
import { listActions } from './demo.ts';
import type { Demo, Phase, Switch } from './demo.ts';
import type { Figure } from './figure.ts';
import { deployShop } from './shop.ts';
import { move, offThenOn, powerSwitches } from './switches.ts';

const common = { cluster: 'stacked-3-2', setup: ['kubectl get nodes'], monitors: ['api'] } as const;

const isWhole = [allHostsOn, usesEveryServer];
const isFailingOver = [apiIsUnsettled, listsDeadServer];
const hasFailedOver = [someHostOff, none('backend', { isOn: false, isUp: true })];
const isStarting = [
  apiMayFail,
  allHostsOn,
  anyOf(omitsLiveServer, component('kube-apiserver', { isWorking: false })),
];

const balancing: Demo = {
  cluster: common.cluster,
  id: 'load-balancer',
  goal: 'Switch off cp-1, behind a load balancer',
  setup: deployShop(2),
  monitors: ['api', 'app'],
  // A second switch would bring in quorum too early.
  controls: powerSwitches('cp-1'),
  experiment: offThenOn('cp-1'),
  draws: { type: 'balancer', traffic: ['api'] },
  strip: 'api',
  phases: [
    {
      asserts: isFailingOver,
      text: '**Some requests fail** until the load balancer notices that cp-1 is gone.',
      speed: 2,
    },
    {
      asserts: hasFailedOver,
      text: '**The other two API servers take over.** After three failed health checks, the load balancer stops using cp-1.',
      isGoal: true,
    },
    {
      asserts: [apiMayFail, omitsLiveServer],
      text: '**cp-1 is starting.** It gets no requests until it passes its health checks.',
      speed: 2,
    },
    {
      asserts: isWhole,
      text: '**All three API servers share the work.** Each dot is a request from `kubectl`.',
    },
  ],
};

const LEADER = { name: 'kube-scheduler', role: 'leader' } as const;
const findLeader = (scene: Scene): string => select(scene, 'component', LEADER)[0]!.host;
/** The node whose scheduler wins the first election in this playground. */
const FIRST_LEADER = 'cp-2';

const hasMoved = [some('component', LEADER), none('component', { ...LEADER, host: FIRST_LEADER })];

const election: Demo = {
  cluster: common.cluster,
  setup: common.setup,
  id: 'leader-election',
  goal: `Switch off ${FIRST_LEADER}, which has the active scheduler`,
  controls: powerSwitches(FIRST_LEADER),
  experiment: offThenOn(FIRST_LEADER),
  draws: { type: 'lease', traffic: ['lease'] },
  phases: [
    {
      asserts: [none('component', LEADER)],
      text: '**The Lease is running out**, because its holder has stopped renewing it.',
      speed: 3,
    },
    {
      asserts: [...hasMoved, allHostsOn],
      text: (scene) =>
        `**${FIRST_LEADER}’s scheduler comes back as a standby.** The one on ${findLeader(scene)} keeps the Lease.`,
    },
    {
      asserts: hasMoved,
      text: (scene) =>
        `**The scheduler on ${findLeader(scene)} took the Lease** once it had expired, and now leads.`,
      isGoal: true,
    },
    {
      asserts: [some('component', { ...LEADER, host: FIRST_LEADER })],
      text: `**The scheduler on ${FIRST_LEADER} holds the Lease**, and keeps renewing it. The other two are standbys.`,
    },
  ],
};

const [first, second] = powerSwitches('cp-1', 'cp-2') as [Switch, Switch];
/** The two topologies' switches share an id, so their figure can flip them together. */
const twoNodes: Switch = {
  id: 'both',
  label: 'Power of cp-1 and cp-2',
  off: (state) => [...listActions(first.off, state), ...listActions(second.off, state)],
  on: (state) => [...listActions(first.on, state), ...listActions(second.on, state)],
};
const compared = {
  ...common,
  controls: [twoNodes],
  experiment: [
    move(twoNodes.id, 'Switch off cp-1 and cp-2'),
    move(twoNodes.id, 'Switch on cp-1 and cp-2'),
  ],
  draws: { type: 'members', traffic: ['api'] },
} as const;

const AT_REST = '**Everything works.** Each dot is a request from `kubectl`.';
const untilWhole: Phase[] = [
  {
    asserts: [apiMayFail, allHostsOn, omitsLiveServer],
    text: '**cp-1 and cp-2 are starting.** They get no requests until they pass their health checks.',
    speed: 2,
  },
  { asserts: isWhole, text: AT_REST },
];
const hasLostQuorum = [apiFails, hasQuorum(false), someHostOff];
const hasSurvived = [...hasFailedOver, exactly(3, 'component', { name: 'etcd', isWorking: true })];

const stacked: Demo = {
  ...compared,
  id: 'stacked-loses-two',
  goal: 'Stacked etcd: lose cp-1 and cp-2',
  phases: [
    {
      asserts: hasLostQuorum,
      text: '**The API is down.** Two of the three etcd members were on those nodes, so etcd has lost its quorum.',
      isGoal: true,
    },
    ...untilWhole,
  ],
};
const external: Demo = {
  ...compared,
  id: 'external-loses-two',
  goal: 'External etcd: lose cp-1 and cp-2',
  cluster: 'external-3-3-2',
  phases: [
    {
      asserts: isFailingOver,
      text: '**Some requests fail** until the load balancer notices that two API servers are gone.',
      speed: 2,
    },
    {
      asserts: hasSurvived,
      text: '**The API still works.** etcd has all three members, and one API server is enough.',
      isGoal: true,
    },
    ...untilWhole,
  ],
};

export const addingReplicas: readonly Demo[] = [balancing, election, stacked, external];

const STARTING = {
  text: '**cp-1 and cp-2 are starting.** The stacked API returns once etcd has a quorum and the health checks pass.',
  speed: 2,
};

export const bothTopologies: Figure = {
  id: 'stacked-or-external',
  goal: 'Switch off cp-1 and cp-2, with stacked and with external etcd',
  panels: [
    { demo: stacked, title: 'Stacked' },
    { demo: external, title: 'External' },
  ],
  phases: [
    {
      asserts: [hasLostQuorum, [...isFailingOver, hasQuorum(true)]],
      text: '**Stacked etcd has lost its quorum.** External etcd hasn’t, but some requests fail until the load balancer notices.',
      speed: 2,
    },
    {
      asserts: [hasLostQuorum, hasSurvived],
      text: '**Only the external cluster’s API survives**, because its etcd members weren’t on those nodes.',
      isGoal: true,
    },
    { ...STARTING, asserts: [isStarting, [apiMayFail, allHostsOn]] },
    { ...STARTING, asserts: [[apiMayFail, allHostsOn], isStarting] },
    { asserts: [isWhole, isWhole], text: AT_REST },
  ],
};
