import {
  hostPortsOf,
  isHostPortTaken,
  matchesRequiredNodeAffinity,
  requestsOf,
  milliValueOf,
  tolerates,
  type Node,
  type Pod,
} from '../api/index.ts';
import { qosClassOf } from '../api/kinds/pod-qos.ts';
import type { PressureCondition } from './eviction/thresholds.ts';
import { isStatic } from './static-pods.ts';

/** The value of the `system-cluster-critical` PriorityClass. */
const CRITICAL_PRIORITY = 2_000_000_000;

export interface Rejection {
  /** For example `OutOfcpu` or `NodeAffinity`. */
  readonly reason: string;
  readonly message: string;
}

/**
 * Checks that a pod fits this node. The scheduler has normally checked already, but a pod created
 * with `nodeName` bypasses the scheduler. Unlike upstream, the kubelet doesn't preempt other pods
 * to make room for a critical one.
 *
 * Source: pkg/kubelet/lifecycle/predicate.go `Admit`
 */
export function checkAdmission(
  pod: Pod,
  others: readonly Pod[],
  node: Node,
): Rejection | undefined {
  const allocatable = node.status?.allocatable ?? {};
  const room = Number(allocatable['pods'] ?? Infinity);
  if (others.length + 1 > room) return outOf('pods', 1, others.length, room);
  for (const [name, wanted] of requestsOf(pod)) {
    // Skip an extended resource that this node doesn't list. It may be managed at cluster level.
    if (name.includes('/') && !(name in allocatable)) continue;
    const used = others.reduce((sum, other) => sum + (requestsOf(other).get(name) ?? 0), 0);
    const all = milliValueOf(allocatable[name] ?? '0');
    if (wanted === 0 || wanted + used <= all) continue;
    const unit = name === 'cpu' ? 1 : 1_000;
    return outOf(name, wanted / unit, used / unit, all / unit);
  }
  const { labels = {}, name = '' } = node.metadata;
  if (!matchesRequiredNodeAffinity(pod, { name, labels })) {
    return failed('NodeAffinity', "node(s) didn't match Pod's node affinity/selector");
  }
  if (hostPortsOf(pod).some((port) => isHostPortTaken(port, others))) {
    return failed('NodePorts', "node(s) didn't have free ports for the requested pod ports");
  }
  const taints = (node.spec?.taints ?? []).filter(({ effect }) => effect === 'NoExecute');
  if (!taints.every((taint) => pod.spec.tolerations?.some((one) => tolerates(one, taint)))) {
    return failed('TaintToleration', "node(s) had taints that the pod didn't tolerate");
  }
  return undefined;
}

/** Critical pods are never evicted. Source: pkg/kubelet/types `IsCriticalPod` */
export function isCritical(pod: Pod): boolean {
  return isStatic(pod) || (pod.spec.priority ?? 0) >= CRITICAL_PRIORITY;
}

/**
 * Rejects pods while the node is under pressure. Critical pods are always admitted. Under disk
 * pressure, all others are rejected. Under memory pressure alone, only BestEffort pods are
 * rejected, unless they tolerate the memory-pressure taint.
 *
 * Source: pkg/kubelet/eviction/eviction_manager.go `Admit`
 */
export function checkPressure(
  pod: Pod,
  conditions: readonly PressureCondition[],
): Rejection | undefined {
  if (conditions.length === 0 || isCritical(pod)) return undefined;
  if (!conditions.includes('DiskPressure')) {
    const taint = { key: 'node.kubernetes.io/memory-pressure', effect: 'NoSchedule' } as const;
    const isTolerant = pod.spec.tolerations?.some((one) => tolerates(one, taint));
    if (isTolerant || qosClassOf(pod.spec) !== 'BestEffort') return undefined;
  }
  return { reason: 'Evicted', message: `The node had condition: [${conditions.join(' ')}]. ` };
}

function failed(reason: string, why: string): Rejection {
  return { reason, message: `Predicate ${reason} failed: ${why}` };
}

/** Amounts are in millicores for CPU, and otherwise in bytes or a plain count. */
function outOf(name: string, requested: number, used: number, capacity: number): Rejection {
  const amounts = `requested: ${requested}, used: ${used}, capacity: ${capacity}`;
  const message = `Node didn't have enough resource: ${name}, ${amounts}`;
  return { reason: `OutOf${name}`, message };
}
