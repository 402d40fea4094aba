/**
 * The leader election lab. The reader moves etcd's leadership, freezes the API server next to the
 * active controller manager, and powers off the Lease holder's node. The guided steps' checks are
 * in failover.ts. The last step, in your-turn.ts, shortens the failover.
 */
import { stackedTopology } from '../../topology/spec.ts';
import { checklists } from '../kit/checklists/index.ts';
import { holds } from '../kit/checklists/tasks.ts';
import { countPoweredOff } from '../kit/checks/checks.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { frozen, leads } from '../kit/starts/starts.ts';
import { cannotRenew, goOn, holder, holderOff, twoElections } from './failover.ts';
import { words } from './steps.ts';
import { checkFasterFailover } from './your-turn.ts';

export const lesson: Lesson = {
  words,
  // With this seed, the etcd leader and the active controller manager are on the same node. The
  // second step shows that this is a coincidence.
  seed: 'leases-13',
  topology: stackedTopology(3, 2),
  earlierRevisions: [
    { seed: 'leases-27', topology: stackedTopology(3, 2), hasFormat1Manifests: true },
  ],
  ...checklists(words, {
    holder,
    'two-elections': twoElections,
    'cannot-renew': cannotRenew,
    'go-on': goOn,
    'holder-off': holderOff,
    'your-turn': {
      breaks: /^cp-\d/,
      tasks: [holds(({ scene }) => countPoweredOff(scene) === 0), { check: checkFasterFailover }],
    },
  }),
  starts: {
    'two-elections': [leads('cp-1', 'etcd')],
    'cannot-renew': [leads('cp-1', 'kube-controller-manager')],
    'go-on': [frozen('cp-1', 'kube-apiserver')],
  },
};
