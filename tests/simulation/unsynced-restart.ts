import { SECOND } from '../../labs/cluster/kernel/index.ts';
import { hasBigValue, writeBigValue } from './big-write.ts';
import type { SimulatedCluster } from './cluster.ts';
import { beginFault, endFault, type Fault } from './fault.ts';
import { until, type Plan } from './plan.ts';

const SLOW_SYNC_MS = 3_000;

/**
 * Slows the followers' disks and writes an entry. Both followers are killed before their fsync
 * completes, restart, and find the entry in their logs. Then all members lose power and only the
 * followers boot. Anything they acknowledged after restarting must be on disk, even though the
 * previous process wrote it.
 */
export function* unsyncedRestart(cluster: SimulatedCluster): Plan {
  yield* until(cluster, 'a leader', () => cluster.leader() !== undefined, 5 * SECOND);
  yield SECOND;
  const leader = cluster.leader()!;
  const followers = cluster.members.filter((machine) => machine !== leader);
  const members = followers.map(({ name }) => name);
  const slow: Fault = { kind: 'disk', members, syncMs: SLOW_SYNC_MS };
  const killed: Fault = { kind: 'kill', members };
  beginFault(cluster, slow);
  cluster.spawn(cluster.clients[0]!, 'writer', writeBigValue(`http://${leader.name}:2379`));
  yield* until(cluster, 'the write in both logs', () => followers.every(hasBigValue), SECOND);
  beginFault(cluster, killed);
  endFault(cluster, killed);
  yield SECOND / 2;
  beginFault(cluster, { kind: 'power', members: [leader.name, ...members] });
  endFault(cluster, slow);
  endFault(cluster, { kind: 'power', members });
  yield 5 * SECOND;
  leader.boot();
}
