import { exactly, hasQuorum } from '../observers/account/facts.ts';
import { apiFails, isOff } from './common-facts.ts';
import type { Demo } from './demo.ts';
import { quorumPhases } from './quorum-phases.ts';
import { deployShop } from './shop.ts';
import { move, offThenOn, powerSwitches } from './switches.ts';

const common = {
  setup: deployShop(2),
  draws: { type: 'members', traffic: ['api'] },
  monitors: ['api', 'app'],
} as const;
const link = { from: 'cp-1', to: 'cp-2' };

export const twoControlPlaneNodes: readonly Demo[] = [
  {
    ...common,
    id: 'two-nodes',
    goal: 'Switch off either node',
    cluster: 'stacked-2-2',
    controls: powerSwitches('cp-1', 'cp-2'),
    phases: quorumPhases({ lost: () => true }),
    experiment: offThenOn('cp-2'),
  },
  {
    ...common,
    id: 'two-nodes-partitioned',
    goal: 'Leave both nodes on, and cut the link between them',
    cluster: 'stacked-2-2',
    controls: [
      {
        id: 'link',
        label: 'Network link between cp-1 and cp-2',
        off: [{ kind: 'cut', ...link }],
        on: [{ kind: 'mend', ...link }],
      },
    ],
    phases: [
      {
        after: isOff,
        asserts: [
          apiFails,
          hasQuorum(false),
          exactly(2, 'component', { name: 'etcd', status: 'running' }),
        ],
        text: '**The API is down.** Both members are running, but neither can reach the other, so both reject requests.',
        isGoal: true,
      },
      ...quorumPhases({}),
    ],
    experiment: [move('link', 'Cut the network link'), move('link', 'Restore the link')],
  },
  {
    ...common,
    id: 'three-nodes',
    goal: 'Switch off any one of three nodes',
    cluster: 'stacked-3-2',
    controls: powerSwitches('cp-1', 'cp-2', 'cp-3'),
    phases: quorumPhases({ survived: () => true }),
    experiment: offThenOn('cp-2'),
  },
  {
    ...common,
    id: 'four-nodes',
    goal: 'Switch off nodes until kubectl fails',
    cluster: 'stacked-4-2',
    controls: powerSwitches('cp-1', 'cp-2', 'cp-3', 'cp-4'),
    phases: quorumPhases({ lost: () => true }),
    experiment: offThenOn('cp-4', 'cp-3'),
  },
];
