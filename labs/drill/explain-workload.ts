import type { BlockedDrain, WorkloadImpact } from '../designer/results.ts';
import { formatWorkload, type WorkloadName } from '../designer/workloads.ts';
import type { ClusterState, NodeState, PodState } from '../observers/state/state-shape.ts';

export interface Cause {
  readonly text: string;
  readonly hasNoRoom?: true;
  /** When the pods will be evicted, if a toleration delays that beyond the simulation. */
  readonly evictionUs?: number;
}

const NO_NODE: Cause = { text: 'No other node is left for a replacement.', hasNoRoom: true };

interface Loss {
  readonly workload: WorkloadName;
  /** Its pods that aren't serving. */
  readonly pods: readonly PodState[];
  readonly state: ClusterState;
  readonly isApiDown: boolean;
  readonly mayBePinned: boolean;
  /** The node that a pod's volume ties it to, if any. */
  readonly volumeNodeOf: (pod: PodState) => string | undefined;
  /** The hosts on the far side of a partition. */
  readonly isolated: readonly string[];
}

/** A failure's main effect on the workloads, if it had any. */
export function explainWorst(
  [worst]: readonly WorkloadImpact[],
  [blocked]: readonly BlockedDrain[],
): string | undefined {
  if (blocked && (!worst || worst.effect === 'degraded')) {
    return `The budget \`${blocked.budget}\` blocks the drain of ${blocked.node}. ${blocked.why}`;
  }
  return worst && `The worst affected workload is \`${worst.workload.name}\`. ${worst.why}`;
}

/** Why a workload hasn't got its replicas back. */
export function explainLoss(loss: Loss): Cause {
  const { isApiDown, isolated, pods, state, workload } = loss;
  if (workload.kind === 'Pod') return { text: 'It has no controller to replace it.' };
  if (workload.kind === 'DaemonSet') return { text: 'It matches no remaining node.' };
  if (isApiDown) return { text: 'Nothing can be replaced while the API is down.' };
  const pending = pods.find(({ node, rejections }) => node === undefined && rejections);
  if (pending) return explainPending(pending.rejections!, state, loss.volumeNodeOf(pending));
  const isReady = (node = ''): boolean =>
    state.nodes.some((one) => one.name === node && one.isReady);
  if (pods.some(({ node = '' }) => isolated.includes(node) && isReady(node))) {
    return {
      text: 'Its nodes still reach the API and stay `Ready`, so their pods aren’t replaced.',
    };
  }
  if (
    workload.kind === 'StatefulSet' &&
    pods.some(({ node, status }) => status === 'Terminating' || !isReady(node))
  ) {
    return {
      text: 'A StatefulSet doesn’t replace a pod until its node confirms that it has stopped.',
    };
  }
  const waiting = pods.find(({ node, status }) => !isReady(node) && status !== 'Terminating');
  if (waiting) return explainNoEviction(waiting, loss);
  const { waitingFor } =
    state.availability?.find((one) => formatWorkload(one) === formatWorkload(workload)) ?? {};
  return { text: `No replacement became ready${waitingFor ? ` (${waitingFor})` : ''}.` };
}

function explainNoEviction(
  { evictionUs, node }: PodState,
  { mayBePinned, state: { nodes } }: Loss,
): Cause {
  const isUsable = ({ isCordoned, isReady, name }: NodeState): boolean =>
    isReady && !isCordoned && name.startsWith('worker');
  if (!nodes.some(isUsable)) return NO_NODE;
  if (evictionUs !== undefined && mayBePinned) {
    return { text: 'Its toleration delays the eviction, and its volume or affinity may pin it.' };
  }
  if (evictionUs !== undefined) {
    const text = 'Its `tolerationSeconds` delays the eviction. The time counts only up to that.';
    return { text, evictionUs };
  }
  const { taints } = nodes.find(({ name }) => name === node)!;
  return taints.some((taint) => taint.endsWith('NoExecute'))
    ? { text: 'It tolerates an unreachable node, so its pods aren’t replaced.' }
    : { text: 'Kubernetes doesn’t evict pods while this many nodes are down.' };
}

/** A node reports only its first failing filter, so a full one hides a volume's affinity. */
function explainPending(
  rejections: Readonly<Record<string, string>>,
  { nodes }: ClusterState,
  volumeNode: string | undefined,
): Cause {
  const usable = nodes.filter(
    ({ isCordoned, isReady, name }) => isReady && !isCordoned && name === (volumeNode ?? name),
  );
  const tie = `Its volume ties it to ${volumeNode}`;
  if (volumeNode && usable.length === 0) {
    return { text: `${tie}, so a replacement can’t run on another node.` };
  }
  const reasons = [...new Set(usable.flatMap(({ name }) => rejections[name] ?? []))].filter(
    (reason) => !/taint/.test(reason),
  );
  const shortage = reasons.find((reason) => /Insufficient|Too many pods/.test(reason));
  if (shortage) {
    const where = volumeNode ? `${tie}, which has no` : 'No other node has';
    return { text: `${where} room for a replacement: \`${shortage}\`.`, hasNoRoom: true };
  }
  if (reasons.length === 0) return NO_NODE;
  return {
    text: `A replacement can’t be scheduled: \`${reasons.join('`, `')}\`.`,
  };
}
