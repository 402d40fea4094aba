/**
 * The garbage collector deletes objects whose owners are gone.
 *
 * An object lists its owners in `ownerReferences`: a pod its ReplicaSet, a mirror pod its Node. By
 * default it is deleted in the background once its last owner is gone. A client that deletes an
 * owner can choose another propagation policy: *foreground* keeps the owner until its blocking
 * dependents are gone, and *orphan* keeps the dependents. The API server records the policy as a
 * finalizer on the owner. This controller carries it out and then removes the finalizer.
 *
 * Owners in a cycle would wait for each other forever, so the last of them to be deleted first has
 * its references made non-blocking. Upstream misses a cycle whose objects are all being deleted
 * already, such as one that owns itself, and leaves them terminating. Here those are deleted too.
 *
 * Not simulated: ownership among Events and RBAC objects.
 *
 * Source: pkg/controller/garbagecollector/garbagecollector.go, graph_builder.go, patch.go
 */
import {
  crdKind,
  isSame,
  isStatus,
  kindOf,
  kinds,
  typeNameOf,
  UNSTRUCTURED,
  type Kind,
  type KubeObject,
  type OwnerReference,
} from '../../api/index.ts';
import {
  withNotes,
  WorkQueue,
  type Controller,
  type ControllerContext,
} from '../../client/controller/index.ts';
import { allSynced } from '../../client/informer/shared-informers.ts';
import { onKindUsed } from '../../client/on-demand-kinds/index.ts';
import { failureText, isFailure, ResourceClient, type Result } from '../../client/rest/resource.ts';
import type { Task } from '../../kernel/index.ts';
import { blockedOwnersOf, isDeleting, OwnerGraph, ownersOf, type GraphItem } from './graph.ts';

/** RBAC objects are skipped because there are many, and they have no owners in a lab. */
const isWatched = ({ group, kind, verbs }: Kind): boolean =>
  verbs.includes('watch') && kind !== 'Event' && group !== 'rbac.authorization.k8s.io';

// This controller doesn't use `defineController`, for two reasons. Its graph must see every change
// to every kind in order. And its queue holds UIDs instead of names, so that an owner reference
// never matches a recreated object.
export const garbageCollectorController: Controller = {
  name: 'garbage-collector-controller',
  account: 'generic-garbage-collector',
  rateFactor: { qps: 2, burst: 1 },
  *start(context) {
    const graph = new OwnerGraph();
    const queue = new WorkQueue(context.process);
    const watched = kinds.filter((kind) => isWatched(kind) && kind.module === undefined);
    yield* allSynced(...watched.map((kind) => context.informers.of(kind)));
    const follow = (kind: Kind, informer = context.informers.of(kind)): void => {
      const onAdd = (object: KubeObject): void => {
        const item = { kind, object };
        graph.set(item);
        if (ownersOf(item).length > 0 || isDeleting(item)) queue.add(object.metadata.uid!);
      };
      const onUpdate = (old: KubeObject, object: KubeObject): void => {
        if (isSame(ownershipFieldsOf(old), ownershipFieldsOf(object))) graph.set({ kind, object });
        else onAdd(object);
        if (!context.process.kernel.settings.unblocksOwners) return;
        const stillBlocked = blockedOwnersOf(object);
        for (const owner of blockedOwnersOf(old)) {
          if (!stillBlocked.includes(owner)) queue.add(owner);
        }
      };
      const onDelete = ({ metadata: { uid = '', ownerReferences = [] } }: KubeObject): void => {
        graph.delete(uid);
        for (const { object } of graph.dependentsOf(uid)) queue.add(object.metadata.uid!);
        // An owner in foreground deletion may have been waiting for this dependent.
        for (const owner of ownerReferences) if (graph.get(owner.uid)) queue.add(owner.uid);
      };
      informer.onEvent({ onAdd, onUpdate, onDelete });
    };
    for (const kind of watched) follow(kind);
    onKindUsed(context.informers, [crdKind], () => graph.customKinds.watch(context, follow));
    onKindUsed(context.informers, kinds, follow);
    for (;;) {
      const uid = yield* queue.get();
      const item = graph.get(uid);
      const fault = item && (yield* collect(noting(context, graph, item), graph, queue, item));
      if (fault === undefined) queue.forget(uid);
      else queue.addRateLimited(uid);
      queue.done(uid);
    }
  },
};

function noting(context: ControllerContext, graph: OwnerGraph, item: GraphItem): ControllerContext {
  const { name, namespace } = item.object.metadata;
  const gone = ownersOf(item).find(({ uid }) => !graph.get(uid));
  const wake = gone && ({ type: 'delete', kind: gone.kind, name: gone.name } as const);
  const key = namespace ? `${namespace}/${name}` : name!;
  return withNotes(context, garbageCollectorController.name, key, wake);
}

/** The fields that affect garbage collection. Other changes don't enqueue the object. */
function ownershipFieldsOf({ metadata }: KubeObject): readonly unknown[] {
  return [metadata.ownerReferences, metadata.deletionTimestamp, metadata.finalizers];
}

/**
 * Processes one object: handles its deletion finalizers, removes dangling owner references, or
 * deletes it if no owner is left. Returns the error, if any.
 */
function* collect(
  { client, compared, process }: ControllerContext,
  graph: OwnerGraph,
  queue: WorkQueue,
  item: GraphItem,
): Task<string | undefined> {
  const { kind, object } = item;
  const { name = '', namespace, uid = '' } = object.metadata;
  const objects = new ResourceClient(client, kind, namespace);
  const dependents = graph.dependentsOf(uid);
  if (isDeleting(item, 'orphan')) {
    for (const dependent of dependents) {
      const fault = yield* release(client, dependent, [uid]);
      if (fault !== undefined) return fault;
    }
    return yield* removeFinalizer(objects, object, 'orphan');
  }
  if (isDeleting(item, 'foregroundDeletion')) {
    const waiting = graph.waitingFor(item);
    const blocking = dependents.filter(
      ({ object: dependent }) =>
        blockedOwnersOf(dependent).includes(uid) && !waiting.has(dependent.metadata.uid!),
    );
    if (blocking.length === 0) {
      compared?.('blocking dependents', 'none', 'none');
      return yield* removeFinalizer(objects, object, 'foregroundDeletion');
    }
    for (const dependent of blocking) {
      if (!isDeleting(dependent, 'foregroundDeletion')) queue.add(dependent.object.metadata.uid!);
    }
    return undefined;
  }
  if (isDeleting(item) || ownersOf(item).length === 0) return undefined;
  const { solid, others } = yield* classify(client, graph, item);
  if (typeof solid === 'string') return solid;
  if (solid > 0) return others.length === 0 ? undefined : yield* release(client, item, others);
  const isWaitedFor = ownersOf(item).some(({ uid: owner }) => {
    const there = graph.get(owner);
    return there !== undefined && isDeleting(there, 'foregroundDeletion');
  });
  compared?.('its owner', 'exists', isWaitedFor ? 'being deleted' : 'deleted');
  const isForeground = isWaitedFor && dependents.length > 0;
  const mayCloseCycle =
    isForeground && dependents.some((dependent) => isDeleting(dependent, 'foregroundDeletion'));
  if (mayCloseCycle && process.kernel.settings.unblocksOwners) {
    const fault = yield* unblockOwners(objects, item);
    if (fault !== undefined) return fault;
  }
  const propagationPolicy = isForeground ? 'Foreground' : 'Background';
  const options = { preconditions: { uid }, propagationPolicy };
  return faultOf(yield* objects.delete(name, options));
}

/** Turns `blockOwnerDeletion` off in all of an object's `ownerReferences`. */
function* unblockOwners(
  objects: ResourceClient<KubeObject>,
  item: GraphItem,
): Task<string | undefined> {
  const { name = '', resourceVersion } = item.object.metadata;
  const ownerReferences = ownersOf(item).map((owner) => ({ ...owner, blockOwnerDeletion: false }));
  const patch = { metadata: { resourceVersion, ownerReferences } };
  return faultOf(yield* objects.patch(name, patch, 'merge'));
}

/**
 * Looks up an object's owners. `solid` is the number of live owners, or an error message if a
 * lookup failed. `others` has the UIDs of owners that are gone or in foreground deletion.
 */
function* classify(
  client: ResourceClient<KubeObject>['client'],
  graph: OwnerGraph,
  item: GraphItem,
): Task<{ readonly solid: number | string; readonly others: readonly string[] }> {
  let solid = 0;
  const others: string[] = [];
  for (const owner of ownersOf(item)) {
    const known = graph.get(owner.uid);
    const isThere = known ? true : yield* exists(client, graph, item, owner);
    if (typeof isThere === 'string') return { solid: isThere, others };
    if (isThere && !(known && isDeleting(known, 'foregroundDeletion'))) solid++;
    else others.push(owner.uid);
  }
  return { solid, others };
}

/** Asks the API server whether an owner that's missing from the graph exists. */
function* exists(
  client: ResourceClient<KubeObject>['client'],
  graph: OwnerGraph,
  { object }: GraphItem,
  reference: OwnerReference,
): Task<boolean | string> {
  const { apiVersion, kind: name, name: owner, uid } = reference;
  const kind =
    kindOf({ apiVersion, kind: name, metadata: {} }) ?? graph.customKinds.kindOf(reference);
  if (kind === undefined) return `no matches for kind "${name}" in version "${apiVersion}"`;
  const namespace = kind.isNamespaced ? object.metadata.namespace : undefined;
  const found = yield* new ResourceClient(client, kind, namespace).get(owner);
  if (!isFailure(found)) return found.metadata.uid === uid;
  return isStatus(found) && found.code === 404 ? false : failureText(found);
}

/** Removes the given UIDs from an object's `ownerReferences`. */
function* release(
  client: ResourceClient<KubeObject>['client'],
  { kind, object }: GraphItem,
  owners: readonly string[],
): Task<string | undefined> {
  const { name = '', namespace, resourceVersion, uid } = object.metadata;
  const objects = new ResourceClient(client, kind, namespace);
  if (typeNameOf(object) === UNSTRUCTURED) {
    const left = ownersOf({ kind, object }).filter((owner) => !owners.includes(owner.uid));
    const metadata = { resourceVersion, ownerReferences: left };
    return faultOf(yield* objects.patch(name, { metadata }, 'merge'));
  }
  const ownerReferences = owners.map((owner) => ({ $patch: 'delete', uid: owner }));
  const patch = { metadata: { uid, ownerReferences } };
  return faultOf(yield* objects.patch(name, patch, 'strategic'));
}

function* removeFinalizer(
  objects: ResourceClient<KubeObject>,
  { metadata: { finalizers = [], name = '', resourceVersion } }: KubeObject,
  finalizer: string,
): Task<string | undefined> {
  const left = finalizers.filter((one) => one !== finalizer);
  const patch = { metadata: { resourceVersion, finalizers: left } };
  return faultOf(yield* objects.patch(name, patch, 'merge'));
}

/** A 404 counts as success, because the object is already gone. */
function faultOf(result: Result<unknown>): string | undefined {
  if (!isFailure(result) || (isStatus(result) && result.code === 404)) return undefined;
  return failureText(result);
}
