import {
  asSelector,
  groupVersionOf,
  matchesLabels,
  selectorOf,
  type Kind,
  type KubeObject,
  type OwnerReference,
} from '../../api/index.ts';
import type { ControllerContext, ReconcileContext } from './context.ts';
import { type Lister, objectKey } from '../informer/lister.ts';
import { unwrap } from './errors.ts';
import { isFailure, ResourceClient } from '../rest/resource.ts';
import type { Task } from '../../kernel/index.ts';

export function controllerOf({ metadata }: KubeObject): OwnerReference | undefined {
  return metadata.ownerReferences?.find(({ controller }) => controller === true);
}

export function isControlledBy(object: KubeObject, owner: KubeObject): boolean {
  return controllerOf(object)?.uid === owner.metadata.uid;
}

/**
 * Informer index key: the controlling owner's UID, or `NAMESPACE/` for an orphan.
 *
 * Source: controller_utils.go `AddPodControllerIndexer`, `OrphanPodIndexKey`
 */
function controllerKey(object: KubeObject): string {
  return controllerOf(object)?.uid ?? `${object.metadata.namespace}/`;
}

/** The cached objects of a kind that `owner` controls. */
export function ownedBy<T extends KubeObject>(
  { informers }: ControllerContext,
  kind: Kind<T>,
  owner: KubeObject,
): T[] {
  const objects = informers.of(kind).indexedBy(controllerKey);
  return objects.byIndex(controllerKey, owner.metadata.uid ?? '');
}

/** The objects that the reconciled object controls, followed by the orphans in its namespace. */
export function candidatesOf<T extends KubeObject>(context: ReconcileContext, kind: Kind<T>): T[] {
  const { informers, object } = context;
  const owned = ownedBy(context, kind, object);
  return [...owned, ...informers.of(kind).byIndex(controllerKey, `${object.metadata.namespace}/`)];
}

export function controllerRef(owner: KubeObject, kind: Kind): OwnerReference {
  return {
    apiVersion: groupVersionOf(kind),
    kind: kind.kind,
    name: owner.metadata.name ?? '',
    uid: owner.metadata.uid ?? '',
    controller: true,
    blockOwnerDeletion: true,
  };
}

/**
 * Returns the cache key of the object's controlling owner. Returns undefined unless the owner is of
 * this kind and is in the cache with the same UID.
 */
export function ownerKey<T extends KubeObject>(
  object: KubeObject,
  kind: Kind<T>,
  owners: Lister<T>,
): string | undefined {
  const reference = controllerOf(object);
  if (reference?.kind !== kind.kind) return undefined;
  const owner = owners.get(reference.name, object.metadata.namespace);
  return owner && owner.metadata.uid === reference.uid ? objectKey(owner) : undefined;
}

/**
 * Adopts the candidates that match the reconciled object's selector, releases those that no longer
 * do, and returns what it then owns. `finalizer` is added on adoption and removed on release.
 *
 * Source: controller_ref_manager.go `ClaimObject`
 */
export function* claim<T extends KubeObject>(
  { client, kind: ownerKind, object: owner }: ReconcileContext,
  kind: Kind<T>,
  candidates: readonly T[],
  finalizer?: string,
): Task<T[]> {
  const selector = asSelector(selectorOf(owner));
  const isOwnerTerminating = owner.metadata.deletionTimestamp !== undefined;
  const objects = new ResourceClient(client, kind, owner.metadata.namespace);
  const claimed: T[] = [];
  let isOwnerChecked = false;
  for (const object of candidates) {
    const { metadata } = object;
    const isMatch = matchesLabels(selector, metadata.labels);
    if (isControlledBy(object, owner)) {
      if (isMatch) claimed.push(object);
      else if (!isOwnerTerminating) yield* release(objects, object, owner, finalizer);
      continue;
    }
    const isFree = controllerOf(object) === undefined && metadata.deletionTimestamp === undefined;
    if (!isFree || !isMatch || isOwnerTerminating) continue;
    if (!isOwnerChecked) {
      // The cache may be stale, so check that the owner wasn't deleted or recreated before
      // adopting.
      const owners = new ResourceClient(client, ownerKind, owner.metadata.namespace);
      const fresh = unwrap(yield* owners.get(owner.metadata.name ?? ''));
      const isSameOwner = fresh.metadata.uid === owner.metadata.uid;
      if (!isSameOwner || fresh.metadata.deletionTimestamp !== undefined) return claimed;
      isOwnerChecked = true;
    }
    const ownerReferences = [controllerRef(owner, ownerKind)];
    const finalizers = finalizer !== undefined && { finalizers: [finalizer] };
    const patch = { metadata: { uid: metadata.uid, ownerReferences, ...finalizers } };
    const adopted = yield* objects.patch(metadata.name ?? '', patch, 'strategic');
    if (!isFailure(adopted)) claimed.push(adopted);
  }
  return claimed;
}

function* release<T extends KubeObject>(
  objects: ResourceClient<T>,
  { metadata }: T,
  owner: KubeObject,
  finalizer: string | undefined,
): Task<void> {
  const ownerReferences = [{ $patch: 'delete', uid: owner.metadata.uid }];
  const finalizerPatch = finalizer === undefined ? {} : withoutFinalizer(finalizer);
  const patch = { metadata: { uid: metadata.uid, ownerReferences, ...finalizerPatch } };
  yield* objects.patch(metadata.name ?? '', patch, 'strategic');
}

export function withoutFinalizer(finalizer: string): object {
  return { '$deleteFromPrimitiveList/finalizers': [finalizer] };
}
