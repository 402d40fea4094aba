import type { Node, Pod } from '../api/index.ts';
import { NodeInfo } from './node-info.ts';

/**
 * The scheduler's cache of nodes and their pods. A pod is *assumed* to be on a node as soon as the
 * scheduler picks it, before the API server confirms the binding.
 *
 * Source: pkg/scheduler/backend/cache
 */
export class Snapshot {
  readonly #nodes = new Map<string, NodeInfo>();
  /** Pods by node name and UID, including pods on nodes that aren't cached yet. */
  readonly #pods = new Map<string, Map<string, Pod>>();

  get nodes(): NodeInfo[] {
    return [...this.#nodes.values()];
  }

  getNode(name: string): NodeInfo | undefined {
    return this.#nodes.get(name);
  }

  setNode(node: Node): NodeInfo {
    const { name = '' } = node.metadata;
    const info = new NodeInfo(node, this.#pods.get(name)?.values());
    this.#nodes.set(name, info);
    return info;
  }

  deleteNode(name: string): void {
    this.#nodes.delete(name);
  }

  /** Whether the pod is bound or assumed. */
  has({ metadata: { uid = '' } }: Pod): boolean {
    return [...this.#pods.values()].some((pods) => pods.has(uid));
  }

  setPod(pod: Pod): void {
    const { nodeName = '' } = pod.spec;
    const pods = this.#pods.get(nodeName) ?? new Map<string, Pod>();
    this.#pods.set(nodeName, pods.set(pod.metadata.uid ?? '', pod));
    this.#nodes.get(nodeName)?.add(pod);
  }

  deletePod(pod: Pod): void {
    const { nodeName = '' } = pod.spec;
    this.#pods.get(nodeName)?.delete(pod.metadata.uid ?? '');
    this.#nodes.get(nodeName)?.remove(pod);
  }
}
