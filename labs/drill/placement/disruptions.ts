/* What the controllers and `kubectl drain` do to a placement, without their timing. */
import { tolerates, type PodDisruptionBudget, type Taint } from '../../cluster/api/index.ts';
import type { Obstacle } from '../../designer/exploration.ts';
import { shuffle, type Install } from './installs.ts';
import type { Group, Replica } from './model.ts';
import { isReplaced, type Placement } from './placement.ts';

const CORDON: Taint = { key: 'node.kubernetes.io/unschedulable', effect: 'NoSchedule' };
const UNREACHABLE: Taint = { key: 'node.kubernetes.io/unreachable', effect: 'NoExecute' };

export interface Drained {
  /** The fewest replicas that each workload had at any moment, if it lost any. */
  readonly fewest: ReadonlyMap<Group, number>;
  readonly pending: readonly Replica[];
  readonly blocking: readonly PodDisruptionBudget[];
}

/** Evicts as many pods at a time as their budgets allow, and leaves the node cordoned. */
export function drainNode({ placement, random, ties }: Install, node: string): Drained {
  placement.setTaints(node, [CORDON]);
  const fewest = new Map<Group, number>();
  const left = new Set(placement.replicasOn(node).filter(({ group }) => !group.isFixed));
  let pending: Replica[] = [];
  for (let before = Infinity; left.size < before && left.size > 0;) {
    before = left.size;
    placement.displaced.clear();
    for (const replica of shuffle([...left], random)) {
      if (placement.nodeOf(replica) !== node || !mayEvict(placement, replica)) continue;
      left.delete(replica);
      placement.unbind(replica);
    }
    pending = placement.schedule([...pending, ...placement.displaced].filter(isReplaced), ties);
    for (const { group } of placement.displaced) {
      fewest.set(group, Math.min(fewest.get(group) ?? Infinity, countKept(placement, group)));
    }
  }
  return { fewest, pending, blocking: [...left].flatMap(({ budgets }) => budgets) };
}

/** Powers nodes off, and returns the replicas that should have been replaced but weren't. */
export function loseNodes(install: Install, nodes: readonly string[]): Map<Group, Obstacle> {
  const { placement, random, ties } = install;
  const obstacles = new Map<Group, Obstacle>();
  const replacements: Replica[] = [];
  for (const node of nodes) {
    placement.setTaints(node, [UNREACHABLE, { ...UNREACHABLE, effect: 'NoSchedule' }]);
    for (const replica of placement.replicasOn(node)) {
      const { group, pod } = replica;
      // No kubelet confirms the deletion, so the pod still counts for affinity and anti-affinity.
      const metadata = { ...pod.metadata, deletionTimestamp: 'now' };
      const isEvicted = !toleratesForever(replica);
      placement.unbind(replica, isEvicted ? { ...pod, metadata } : pod);
      if (!isReplaced(replica) || group.workload.kind === 'StatefulSet') continue;
      if (isEvicted) replacements.push(replica);
      else obstacles.set(group, 'toleration');
    }
  }
  for (const [namespace, spare] of placement.model.sparePods) {
    const rivals = replacements.filter(({ group }) => group.workload.namespace === namespace);
    if (rivals.length > spare) for (const { group } of rivals) obstacles.set(group, 'quota');
  }
  const pending = placement.schedule(shuffle(replacements, random), ties);
  return new Map([...obstacles, ...findObstacles(placement, pending)]);
}

/** The replicas that have run without interruption. */
export function countKept(placement: Placement, { replicas }: Group): number {
  return replicas.filter((one) => placement.nodeOf(one) && !placement.displaced.has(one)).length;
}

/** A node reports only its first failing filter, so this asks again without the pod's requests. */
export function findObstacles(
  placement: Placement,
  pending: readonly Replica[],
): Map<Group, Obstacle> {
  const obstacleOf = (replica: Replica): Obstacle => {
    const containers = replica.pod.spec.containers.map((one) => ({ ...one, resources: {} }));
    const { best, rejections } = placement.evaluate(replica, { containers, initContainers: [] });
    const plugins = new Set([...rejections.values()].map(({ plugin }) => plugin));
    plugins.delete('TaintToleration');
    if (best.length > 0 || plugins.size === 0 || plugins.has('NodeResourcesFit')) return 'room';
    if (plugins.has('InterPodAffinity')) return 'affinity';
    return plugins.has('PodTopologySpread') ? 'spread' : 'nodes';
  };
  const examples = new Map(pending.map((replica) => [replica.group, replica]));
  return new Map([...examples].map(([group, replica]) => [group, obstacleOf(replica)]));
}

/** A budget's status is from the simulation, so it's adjusted for the pods that are missing now. */
function mayEvict(placement: Placement, { budgets: [budget, second] }: Replica): boolean {
  if (budget === undefined || second !== undefined) return budget === undefined;
  let allowed = budget.status?.disruptionsAllowed ?? 0;
  for (const { replicas } of placement.model.groups) {
    for (const replica of replicas) {
      if (!replica.budgets.includes(budget)) continue;
      if (replica.pod.spec.nodeName) allowed--;
      if (placement.nodeOf(replica)) allowed++;
    }
  }
  return allowed > 0;
}

/** Source: tainteviction, which uses the first toleration that matches. */
function toleratesForever({ pod }: Replica): boolean {
  const toleration = pod.spec.tolerations?.find((one) => tolerates(one, UNREACHABLE));
  return toleration !== undefined && toleration.tolerationSeconds === undefined;
}
