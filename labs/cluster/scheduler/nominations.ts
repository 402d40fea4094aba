import type { Pod } from '../api/index.ts';

/**
 * Tracks the nominated node of each pod that is waiting for its preemption victims to exit.
 *
 * Source: pkg/scheduler/backend/queue/nominator.go
 */
export class Nominations {
  readonly #byUid = new Map<string, { readonly pod: Pod; readonly node: string }>();

  get byNode(): Map<string, Pod[]> {
    const pods = new Map<string, Pod[]>();
    for (const { pod, node } of this.#byUid.values()) {
      pods.set(node, [...(pods.get(node) ?? []), pod]);
    }
    return pods;
  }

  /** The pod's nominated node, or ''. */
  nodeOf({ metadata: { uid = '' } }: Pod): string {
    return this.#byUid.get(uid)?.node ?? '';
  }

  /** Sets the nominated node, or clears it for ''. Returns true if that frees room on a node. */
  set(pod: Pod, node: string): boolean {
    const { uid = '' } = pod.metadata;
    const before = this.nodeOf(pod);
    if (node === '') this.#byUid.delete(uid);
    else this.#byUid.set(uid, { pod, node });
    return before !== '' && before !== node;
  }
}
