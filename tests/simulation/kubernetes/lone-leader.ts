import { SECOND } from '../../../labs/cluster/kernel/index.ts';
import { until, type Plan } from '../plan.ts';
import type { StackedCluster } from './cluster.ts';
import { beginFault, type Fault } from './fault.ts';

/** Longer than the Lease duration plus the other candidates' retry period. */
const AWAY_US = 40 * SECOND;

/**
 * Partitions the leader's node. Its etcd member loses quorum, so the leader can't renew the Lease
 * and must exit before another candidate acquires it.
 */
export function* loneLeader(cluster: StackedCluster): Plan {
  yield* until(cluster, 'a leader', () => cluster.leader !== undefined, 5 * SECOND);
  const here = [cluster.leader!.name];
  const there = cluster.machines.map(({ name }) => name).filter((name) => name !== here[0]);
  const change = { isCut: true };
  const cuts: Fault[] = [
    { kind: 'link', from: here, to: there, change },
    { kind: 'link', from: there, to: here, change },
  ];
  const ends = cuts.map((cut) => beginFault(cluster, cut));
  yield AWAY_US;
  for (const end of ends) end();
}
