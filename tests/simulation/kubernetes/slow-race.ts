import { SECOND } from '../../../labs/cluster/kernel/index.ts';
import { until, type Plan } from '../plan.ts';
import type { StackedCluster } from './cluster.ts';
import { beginFault } from './fault.ts';

/** Makes a write take about a second, while reads stay fast. */
const SLOW_SYNC_MS = 400;
const RACE_US = 40 * SECOND;

/**
 * Kills the leader three times while all disks are slow. Both other candidates see the Lease expire
 * and try to acquire it before the other's write lands, so only a resourceVersion conflict tells
 * the loser that it lost.
 */
export function* slowRace(cluster: StackedCluster): Plan {
  const machines = cluster.controlPlanes.map(({ name }) => name);
  beginFault(cluster, { kind: 'disk', machines, syncMs: SLOW_SYNC_MS });
  for (let race = 0; race < 3; race++) {
    yield* until(cluster, 'a leader', () => cluster.leader !== undefined, 120 * SECOND);
    const leader = cluster.leader!.name;
    beginFault(cluster, { kind: 'kill', program: 'kube-controller-manager', machines: [leader] });
    yield RACE_US;
  }
}
