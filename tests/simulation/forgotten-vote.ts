import { MILLISECOND, SECOND } from '../../labs/cluster/kernel/index.ts';
import { cut, onAllLinks, others } from './partitions.ts';
import type { SimulatedCluster } from './cluster.ts';
import { beginFault, endFault } from './fault.ts';
import { until, type Plan } from './plan.ts';

/** One-way latency, high enough to cut a link while a message is in flight. */
const LATENCY_US = 20 * MILLISECOND;
const TIMEOUT_US = 10 * SECOND;

/**
 * Tests that a vote survives a restart. The leader of three loses power. A second member wins the
 * third member's vote and is partitioned before it sends anything as leader. The third loses power
 * too. The old leader returns first and campaigns for the same term, so the third must remember
 * that it has already voted.
 */
export function* forgottenVote(cluster: SimulatedCluster): Plan {
  yield* until(cluster, 'a leader', () => cluster.leader() !== undefined, TIMEOUT_US);
  yield SECOND;
  const old = cluster.leader()!;
  const survivors = others(cluster, old);
  beginFault(cluster, onAllLinks(cluster, { latencyUs: LATENCY_US, jitterUs: 0 }));
  yield SECOND;
  old.powerOff();
  const elected = () => survivors.find((machine) => cluster.viewOf(machine)?.role === 'leader');
  yield* until(cluster, 'the next leader', () => elected() !== undefined, TIMEOUT_US);
  const next = elected()!;
  const [voter] = survivors.filter((machine) => machine !== next);
  beginFault(cluster, cut([next], others(cluster, next)));
  beginFault(cluster, cut(others(cluster, next), [next]));
  voter!.powerOff();
  old.boot();
  yield 1.5 * SECOND;
  voter!.boot();
  yield 5 * SECOND;
  endFault(cluster, onAllLinks(cluster, {}));
}
