import { parseTimestamp, type Pod } from '../../api/index.ts';
import { isActive, readySince } from './pod-state.ts';

const phases = ['Pending', 'Unknown', 'Running'];
const COST = 'controller.kubernetes.io/pod-deletion-cost';

/**
 * Chooses the pods to delete on scale-down: unscheduled ones first, then those not running or not
 * ready, then those on nodes with the most related pods, then the newest.
 *
 * Source: controller_utils.go `ActivePodsWithRanks`
 */
export function choosePodsToDelete(
  pods: readonly Pod[],
  related: readonly Pod[],
  count: number,
  nowSeconds: number,
): Pod[] {
  if (count >= pods.length) return [...pods];
  const onNode = new Map<string, number>();
  for (const { spec } of related.filter(isActive)) {
    const { nodeName = '' } = spec;
    onNode.set(nodeName, (onNode.get(nodeName) ?? 0) + 1);
  }
  /** Sort keys, most significant first. Pods with lower values are deleted first. */
  const ranksOf = (pod: Pod): number[] => {
    const { metadata, spec, status } = pod;
    const since = readySince(pod);
    return [
      spec.nodeName ? 1 : 0,
      phases.indexOf(status?.phase ?? 'Pending'),
      since === undefined ? 0 : 1,
      Number(metadata.annotations?.[COST] ?? 0),
      -(onNode.get(spec.nodeName ?? '') ?? 0),
      since === undefined ? 0 : magnitude(nowSeconds - since),
      -restartsOf(pod),
      magnitude(nowSeconds - (parseTimestamp(metadata.creationTimestamp) ?? 0)),
    ];
  };
  return pods
    .map((pod) => ({ pod, ranks: ranksOf(pod) }))
    .sort((a, b) => {
      const at = a.ranks.findIndex((rank, index) => rank !== b.ranks[index]);
      if (at >= 0) return a.ranks[at]! - b.ranks[at]!;
      return (a.pod.metadata.uid ?? '') < (b.pod.metadata.uid ?? '') ? -1 : 1;
    })
    .slice(0, count)
    .map(({ pod }) => pod);
}

/** Buckets ages logarithmically, so that pods of similar age tie and their random UIDs decide. */
function magnitude(seconds: number): number {
  return seconds < 1 ? 0 : 32 - Math.clz32(seconds);
}

function restartsOf({ status }: Pod): number {
  const counts = (status?.containerStatuses ?? []).map(({ restartCount }) => restartCount);
  return Math.max(0, ...counts);
}
