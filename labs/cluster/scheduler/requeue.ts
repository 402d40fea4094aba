/* Decides which events give an unschedulable pod another attempt. Source: `QueueingHintFn` */
import { isSame, type Node } from '../api/index.ts';
import type { NodeInfo } from './node-info.ts';
import type { ClusterEvent, Cycle, FilterFailure } from './plugin.ts';
import { plugins } from './plugins/index.ts';

export interface Change {
  readonly event: ClusterEvent;
  /** The node that was added or changed, and its previous state. */
  readonly node?: NodeInfo;
  readonly old?: NodeInfo | undefined;
}

/** False for heartbeats and other updates that no plugin reads. */
export function affectsScheduling(old: Node, node: Node): boolean {
  return (
    !isSame(old.spec, node.spec) ||
    !isSame(old.metadata.labels, node.metadata.labels) ||
    !isSame(old.status?.allocatable, node.status?.allocatable)
  );
}

/**
 * Whether a change could make any plugin that rejected the pod accept it. The retry may still fail
 * on a different plugin, in which case the pod's event reports the new reason.
 */
export function shouldRequeue(
  { event, node, old }: Change,
  refusedBy: ReadonlySet<string>,
  getCycle: () => Cycle,
): boolean {
  return plugins.some(({ name, wakes, spansNodes, judge }) => {
    if (!refusedBy.has(name) || !wakes.includes(event)) return false;
    if (!node || spansNodes) return true;
    const { filter } = judge(getCycle());
    return severityOf(filter?.(node)) < (old ? severityOf(filter?.(old)) : UNRESOLVABLE);
  });
}

const UNRESOLVABLE = 2;

function severityOf(refusal: FilterFailure | undefined): number {
  if (!refusal) return 0;
  return refusal.isFinal ? UNRESOLVABLE : 1;
}
