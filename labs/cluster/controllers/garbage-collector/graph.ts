import type { Kind, KubeObject, OwnerReference } from '../../api/index.ts';
import { CustomKinds } from './custom-kinds.ts';

export interface GraphItem {
  readonly kind: Kind;
  readonly object: KubeObject;
}

/** Owner references, indexed by UID. Source: pkg/controller/garbagecollector/graph_builder.go */
export class OwnerGraph {
  readonly customKinds = new CustomKinds();
  readonly #items = new Map<string, GraphItem>();
  readonly #dependents = new Map<string, Set<string>>();

  get(uid: string): GraphItem | undefined {
    return this.#items.get(uid);
  }

  set(item: GraphItem): void {
    const { uid = '' } = item.object.metadata;
    this.#unlink(uid);
    this.#items.set(uid, item);
    for (const owner of ownersOf(item)) {
      const dependents = this.#dependents.get(owner.uid) ?? new Set();
      this.#dependents.set(owner.uid, dependents.add(uid));
    }
  }

  delete(uid: string): void {
    this.#unlink(uid);
    this.#items.delete(uid);
  }

  dependentsOf(uid: string): GraphItem[] {
    const uids = [...(this.#dependents.get(uid) ?? [])];
    return uids.flatMap((dependent) => this.#items.get(dependent) ?? []);
  }

  /** The UIDs of the objects in foreground deletion that wait for this one, directly or not. */
  waitingFor(item: GraphItem): ReadonlySet<string> {
    const waiting = new Set<string>();
    const toVisit = [item];
    for (const dependent of toVisit) {
      for (const uid of blockedOwnersOf(dependent.object)) {
        const owner = this.#items.get(uid);
        if (!owner || waiting.has(uid) || !isDeleting(owner, 'foregroundDeletion')) continue;
        waiting.add(uid);
        toVisit.push(owner);
      }
    }
    return waiting;
  }

  #unlink(uid: string): void {
    const before = this.#items.get(uid);
    for (const owner of before ? ownersOf(before) : []) {
      const dependents = this.#dependents.get(owner.uid);
      dependents?.delete(uid);
      if (dependents?.size === 0) this.#dependents.delete(owner.uid);
    }
  }
}

export function ownersOf({ object }: GraphItem): readonly OwnerReference[] {
  return object.metadata.ownerReferences ?? [];
}

/** The UIDs of the owners whose foreground deletion waits for this object. */
export function blockedOwnersOf({ metadata: { ownerReferences = [] } }: KubeObject): string[] {
  return ownerReferences.filter((owner) => owner.blockOwnerDeletion).map(({ uid }) => uid);
}

/** Whether the object is being deleted and, if `finalizer` is given, has that finalizer. */
export function isDeleting(
  { object }: GraphItem,
  finalizer?: 'foregroundDeletion' | 'orphan',
): boolean {
  const { deletionTimestamp, finalizers = [] } = object.metadata;
  return deletionTimestamp !== undefined && (!finalizer || finalizers.includes(finalizer));
}
