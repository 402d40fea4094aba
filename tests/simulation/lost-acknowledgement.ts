import { SECOND } from '../../labs/cluster/kernel/index.ts';
import type { SimulatedCluster } from './cluster.ts';
import { beginFault, endFault, type Fault } from './fault.ts';
import { until, type Plan } from './plan.ts';

const SLOW_SYNC_MS = 1_500;

/**
 * Slows the followers' disks while clients write, cuts the power to all members at once, then boots
 * only the followers. With the leader down, every entry they acknowledged has to come from their
 * own disks.
 */
export function* lostAcknowledgement(cluster: SimulatedCluster): Plan {
  yield* until(cluster, 'a leader', () => cluster.leader() !== undefined, 5 * SECOND);
  yield SECOND;
  const leader = cluster.leader()!;
  const all = cluster.members.map(({ name }) => name);
  const followers = all.filter((name) => name !== leader.name);
  const slow: Fault = { kind: 'disk', members: followers, syncMs: SLOW_SYNC_MS };
  beginFault(cluster, slow);
  yield SECOND / 2;
  beginFault(cluster, { kind: 'power', members: all });
  endFault(cluster, slow);
  endFault(cluster, { kind: 'power', members: followers });
  yield 5 * SECOND;
  leader.boot();
}
