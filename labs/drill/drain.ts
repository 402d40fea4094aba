import type { HostTask } from '../cluster/kernel/index.ts';
import { hostsOf } from '../designer/design.ts';
import type { BlockedDrain } from '../designer/results.ts';
import { findBlocks } from './blocked-drains.ts';
import type { DrillCluster } from './drill-cluster.ts';
import type { WorkloadWatch } from './workload-watch.ts';

/** Drains a node, and waits until the evicted pods run elsewhere or clearly can't. */
export function* drain(
  lab: DrillCluster,
  watch: WorkloadWatch,
  node: string,
): HostTask<BlockedDrain[]> {
  watch.expectChange();
  const line = `kubectl drain ${node} --ignore-daemonsets --delete-emptydir-data --force`;
  const isDrained = yield* lab.runUnlessStuck(line, () => watch.isStable);
  yield* watch.settle();
  watch.noteCauses();
  if (isDrained) return [];
  const blocked = findBlocks(lab, node);
  if (blocked.length > 0) return blocked;
  throw new Error(`The drain of ${node} didn’t finish, although no budget blocks it.`);
}

/** `commands` lead to the first drain that was blocked, or else to the first one. */
export function* drainEach(
  lab: DrillCluster,
  watch: WorkloadWatch,
): HostTask<{ blockedDrains: BlockedDrain[]; commands: string[] }> {
  const blockedDrains: BlockedDrain[] = [];
  let commands: string[] | undefined;
  for (const { name } of hostsOf(lab.design, 'worker')) {
    const blocked = yield* drain(lab, watch, name);
    if (!commands || (blocked.length > 0 && blockedDrains.length === 0)) commands = lab.commands;
    blockedDrains.push(...blocked);
    yield* lab.run(`kubectl uncordon ${name}`);
    yield* watch.settle();
  }
  return { blockedDrains, commands: commands ?? [] };
}
