import { MILLISECOND, SECOND } from '../../labs/cluster/kernel/index.ts';
import type { Machine } from '../../labs/cluster/machine/index.ts';
import { hasBigValue, writeBigValue } from './big-write.ts';
import type { SimulatedCluster } from './cluster.ts';
import { cut, onAllLinks, others } from './partitions.ts';
import { beginFault, endFault } from './fault.ts';
import { until, type Plan } from './plan.ts';

/** One-way latency, high enough to cut a link while a message is in flight. */
const LATENCY_US = 20 * MILLISECOND;
const TIMEOUT_US = 10 * SECOND;

/**
 * Reproduces Figure 8 of the Raft paper on five machines, using partitions and power losses:
 *
 *     first   leads, writes X to its own disk only, and loses power
 *     second  is elected, writes another entry at that index to its own disk, and loses power
 *     first   leads again and replicates X to a majority, but no entry of its new term
 *     second  returns and can be elected, because its last entry has a later term than X
 *
 * So X can be on a majority and still be overwritten. A leader that commits X in the third step
 * (bug `commit-old-term`) loses a committed entry in the fourth.
 */
export function* figure8(cluster: SimulatedCluster): Plan {
  yield* until(cluster, 'a leader', () => cluster.leader() !== undefined, TIMEOUT_US);
  const first = cluster.leader()!;
  beginFault(cluster, onAllLinks(cluster, { latencyUs: LATENCY_US, jitterUs: 0 }));
  yield SECOND;

  const alone = [cut([first], others(cluster, first)), cut(others(cluster, first), [first])];
  for (const fault of alone) beginFault(cluster, fault);
  cluster.spawn(cluster.clients[0]!, 'writer', writeBigValue(`http://${first.name}:2379`));
  yield* until(cluster, 'X on the first disk', () => hasBigValue(first), SECOND / 2);
  yield 10 * MILLISECOND;
  first.powerOff();

  const second = yield* electIsolatedLeader(cluster);
  yield 30 * MILLISECOND;
  second.powerOff();
  // From here on only three members are up, so a quorum needs all of them.
  const [third, fourth, fifth] = others(cluster, first).filter((machine) => machine !== second);
  fifth!.powerOff();
  beginFault(cluster, onAllLinks(cluster, { isCut: false }));
  first.boot();
  const hasX = (): boolean => hasBigValue(third!) && hasBigValue(fourth!);
  yield* until(cluster, 'X on a majority', hasX, TIMEOUT_US);
  beginFault(cluster, cut([first], [third!, fourth!]));
  // The acknowledgements still arrive, so the first member learns that a majority has X.
  yield 100 * MILLISECOND;
  first.powerOff();

  second.boot();
  const isElected = (): boolean => cluster.leader() === second;
  yield* until(cluster, 'the second leader again', isElected, TIMEOUT_US);
  yield SECOND;
  endFault(cluster, onAllLinks(cluster, {}));
}

/** Elects a leader whose outgoing links are cut right after it sends its vote requests. */
function* electIsolatedLeader(cluster: SimulatedCluster): Generator<number, Machine> {
  const candidate = (): Machine | undefined =>
    cluster.members.find((machine) => cluster.viewOf(machine)?.role === 'candidate');
  yield* until(cluster, 'a candidate', () => candidate() !== undefined, TIMEOUT_US);
  const second = candidate()!;
  // The candidate syncs its own vote first. After this wait, its vote requests are in flight.
  yield LATENCY_US / 2;
  beginFault(cluster, cut([second], others(cluster, second)));
  const isElected = (): boolean => cluster.viewOf(second)?.role === 'leader';
  yield* until(cluster, 'its election', isElected, SECOND);
  return second;
}
