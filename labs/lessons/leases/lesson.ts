/**
 * The leader election lab. The reader moves etcd's leadership, freezes the API server next to the
 * active controller manager, and powers off the Lease holder's node. The last step shortens the
 * failover.
 */
import { stackedTopology } from '../../topology/spec.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { lab } from './steps.ts';

export const lesson: Lesson = {
  ...lab,
  // With this seed, the etcd leader and the active controller manager are on the same node. The
  // second step shows that this is a coincidence.
  seed: 'leases-13',
  topology: stackedTopology(3, 2),
  earlierRevisions: [
    { seed: 'leases-27', topology: stackedTopology(3, 2), hasFormat1Manifests: true },
  ],
};
