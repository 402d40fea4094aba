import type { Node, Pod, PodTemplate } from '../../api/index.ts';
import { isActive } from '../../client/pod-control/index.ts';
import { nodeOf, placementOn } from './template.ts';

/** How a DaemonSet's pods compare with its nodes. */
export interface Plan {
  /** For each node that should run the DaemonSet, its existing pods, oldest first. */
  readonly onNode: ReadonlyMap<string, readonly Pod[]>;
  /** Nodes that need a new pod. */
  readonly missing: readonly string[];
  /** Duplicates, completed pods, and pods that may not stay on their node. */
  readonly surplus: readonly Pod[];
  /** Failed pods, which are replaced after a back-off. */
  readonly failed: readonly Pod[];
  /** The number of nodes that run a pod of the DaemonSet but are no longer eligible for one. */
  readonly misscheduled: number;
}

/** Source: daemon_controller.go `podsShouldBeOnNode`, `getUnscheduledPodsWithoutNode` */
export function planPods(
  template: PodTemplate,
  nodes: readonly Node[],
  pods: readonly Pod[],
): Plan {
  const byNode = new Map<string, Pod[]>(nodes.map(({ metadata }) => [metadata.name!, []]));
  const nodeless: Pod[] = [];
  for (const pod of pods.toSorted(byAge)) (byNode.get(nodeOf(pod)) ?? nodeless).push(pod);
  // Of the pods whose node is gone, delete only the unscheduled ones. The pod garbage collector
  // deletes the rest.
  const surplus = nodeless.filter((pod) => !pod.spec.nodeName && isStaying(pod));
  const failed: Pod[] = [];
  const onNode = new Map<string, Pod[]>();
  let misscheduled = 0;
  for (const node of nodes) {
    const own = byNode.get(node.metadata.name!)!;
    const staying = own.filter(isStaying);
    const placement = placementOn(template, node);
    if (placement === 'run') onNode.set(node.metadata.name!, own);
    else if (own.length > 0) misscheduled++;
    if (placement === 'remove') {
      surplus.push(...staying);
      continue;
    }
    failed.push(...staying.filter(({ status }) => status?.phase === 'Failed'));
    surplus.push(...staying.filter(({ status }) => status?.phase === 'Succeeded'));
    surplus.push(...staying.filter(isActive).slice(1));
  }
  const missing = [...onNode].filter(([, own]) => own.length === 0).map(([name]) => name);
  return { onNode, missing, surplus, failed, misscheduled };
}

function isStaying({ metadata }: Pod): boolean {
  return metadata.deletionTimestamp === undefined;
}

function byAge({ metadata: a }: Pod, { metadata: b }: Pod): number {
  return `${a.creationTimestamp} ${a.name}` < `${b.creationTimestamp} ${b.name}` ? -1 : 1;
}
