import { hasQuorum, some } from '../observers/account/facts.ts';
import {
  allHostsOn,
  apiFails,
  apiIsUnsettled,
  appSeesErrors,
  hasStaleRule,
} from './common-facts.ts';
import type { Demo, Phase } from './demo.ts';
import { describeMembers, quorumPhases, recovering } from './quorum-phases.ts';
import { deployShop } from './shop.ts';
import { offThenOn, zoneSwitches } from './switches.ts';

const common = {
  draws: { type: 'zones', traffic: ['api', 'app'] },
  monitors: ['api', 'app'],
} as const;

const hasLostPod = [appSeesErrors, hasStaleRule, some('pod', { app: 'shop', isOnDeadNode: true })];

const stranded: Phase = {
  asserts: [apiFails, hasQuorum(false), ...hasLostPod],
  text: (scene) =>
    `**The API is down**, so nothing stops traffic going to the lost pods. ${describeMembers(scene)}`,
};

const aftermath: Phase[] = [
  ...recovering().map((phase) => ({ ...phase, asserts: [...phase.asserts, appSeesErrors] })),
  {
    asserts: [apiIsUnsettled, hasQuorum(true), ...hasLostPod],
    text: (scene) => `**Some requests may fail** during the failover. ${describeMembers(scene)}`,
    speed: 3,
  },
  {
    asserts: hasLostPod,
    text: '**The API works.** Requests to a lost pod fail until the control plane notices its node.',
    speed: 10,
  },
  {
    asserts: [appSeesErrors, allHostsOn],
    text: '**The API works.** Requests to a lost pod fail until it has started again.',
    speed: 4,
  },
];

export const twoZones: readonly Demo[] = [
  {
    ...common,
    id: 'two-zones',
    goal: 'Find the zone that the cluster can’t lose',
    cluster: 'stacked-2-zones',
    setup: deployShop(2),
    controls: zoneSwitches('zone-a', 'zone-b'),
    phases: [{ ...stranded, isGoal: true }, ...quorumPhases({ aftermath })],
    experiment: [...offThenOn('zone-b'), ...offThenOn('zone-a')],
  },
  {
    ...common,
    id: 'two-even-zones',
    goal: 'Switch off either zone',
    cluster: 'stacked-4-2-2-zones',
    setup: deployShop(2),
    controls: zoneSwitches('zone-a', 'zone-b'),
    phases: [{ ...stranded, isGoal: true }, ...quorumPhases({ aftermath })],
    experiment: offThenOn('zone-b'),
  },
  {
    ...common,
    id: 'three-zones',
    goal: 'Switch off any one of three zones',
    cluster: 'stacked-3-3-3-zones',
    setup: deployShop(3),
    controls: zoneSwitches('zone-a', 'zone-b', 'zone-c'),
    phases: [stranded, ...quorumPhases({ aftermath, survived: () => true })],
    experiment: offThenOn('zone-a'),
  },
];
