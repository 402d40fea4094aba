import { MINUTE, SECOND } from '../../../labs/cluster/kernel/index.ts';
import type { Plan } from '../plan.ts';
import type { StackedCluster } from './cluster.ts';
import { beginFault } from './fault.ts';

/** Long enough for every restart backoff to reach its five-minute cap. */
export const OUTAGE_US = 25 * MINUTE;

/** The start is delayed by up to this much, so the repair can fall anywhere in a backoff. */
const LATE_US = 5 * MINUTE;

/** The longest gap between stopping two members, so that their backoffs aren't in sync. */
const APART_US = 40 * SECOND;

/**
 * Stops all three etcd members, one after another, until their dependents are crash-looping: API
 * servers exit after 20 s without etcd, and controller managers exit immediately without an API
 * server. The members are restarted when the run ends.
 */
export function* longOutage(cluster: StackedCluster): Plan {
  const random = cluster.kernel.random.fork('long outage');
  yield random.int(0, LATE_US);
  for (const { name } of cluster.controlPlanes) {
    yield random.int(SECOND, APART_US);
    beginFault(cluster, { kind: 'shelve', program: 'etcd', machines: [name] });
  }
}
