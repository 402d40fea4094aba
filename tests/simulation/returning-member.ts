import { SECOND } from '../../labs/cluster/kernel/index.ts';
import type { SimulatedCluster } from './cluster.ts';
import { beginFault, endFault, type Fault } from './fault.ts';
import { until, type Plan } from './plan.ts';

/** Longer than any election timeout, but shorter than the five-second peer stream timeout. */
const AWAY_US = 3.5 * SECOND;

/**
 * Disrupts one follower three ways in turn: isolates it, drops only the leader's messages to it,
 * and freezes it. Each time it campaigns, and the others must refuse because their leader is
 * healthy (Raft thesis §9.6).
 */
export function* returningMember(cluster: SimulatedCluster): Plan {
  yield* until(cluster, 'a leader', () => cluster.leader() !== undefined, 5 * SECOND);
  const leader = cluster.leader()!;
  const [follower] = cluster.members.filter((machine) => machine !== leader);
  const here = [follower!.name];
  const there = cluster.members.filter((machine) => machine !== follower).map(({ name }) => name);
  const change = { isCut: true };
  const cutOff: Fault[] = [
    { kind: 'link', from: there, to: here, change },
    { kind: 'link', from: here, to: there, change },
  ];
  const deaf: Fault = { kind: 'link', from: [leader.name], to: here, change };
  const frozen: Fault = { kind: 'freeze', members: here };
  for (const faults of [cutOff, [deaf], [frozen]]) {
    yield AWAY_US;
    for (const fault of faults) beginFault(cluster, fault);
    yield AWAY_US;
    for (const fault of faults) endFault(cluster, fault);
  }
}
