import type { DaemonSet, Pod } from '../../api/index.ts';
import { isActive, isAvailable } from '../../client/pod-control/index.ts';
import { revisionOf } from './template.ts';

/**
 * Picks the outdated pods to delete now: every unavailable one, plus as many available ones as
 * `maxUnavailable` allows. Each node gets its new pod once the old one is gone.
 *
 * Source: update.go `rollingUpdate`
 *
 * @param onNode the pods of each node that should run one
 */
export function outdatedPods(
  set: DaemonSet,
  current: string,
  onNode: ReadonlyMap<string, readonly Pod[]>,
  nowSeconds: number,
): readonly Pod[] {
  if (set.spec.updateStrategy?.type === 'OnDelete') return [];
  const isPodAvailable = (pod: Pod): boolean =>
    isAvailable(pod, set.spec.minReadySeconds ?? 0, nowSeconds);
  const unavailableOld: Pod[] = [];
  const candidates: Pod[] = [];
  let missing = 0;
  for (const pods of onNode.values()) {
    const [pod] = pods.filter(isActive);
    if (!pod) missing++;
    else if (revisionOf(pod) === current) missing += isPodAvailable(pod) ? 0 : 1;
    else (isPodAvailable(pod) ? candidates : unavailableOld).push(pod);
  }
  const room = Math.max(0, maxUnavailableOf(set, onNode.size) - missing - unavailableOld.length);
  return [...unavailableOld, ...candidates.slice(0, room)];
}

/** At least 1, or the rollout could never progress. Source: update.go `updatedDesiredNodeCounts` */
function maxUnavailableOf({ spec }: DaemonSet, nodes: number): number {
  const { maxUnavailable = 1 } = spec.updateStrategy?.rollingUpdate ?? {};
  if (typeof maxUnavailable === 'number') return Math.max(1, maxUnavailable);
  return Math.max(1, Math.ceil((Number.parseInt(maxUnavailable, 10) * nodes) / 100));
}
