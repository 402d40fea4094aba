import {
  claimNamesOf,
  persistentVolumeClaimKind,
  persistentVolumeKind,
  podKind,
  type KubeObject,
  type PersistentVolume,
  type PersistentVolumeClaim,
} from '../../api/index.ts';
import { CLAIM_PROTECTION, VOLUME_PROTECTION } from '../../api/volume-binding.ts';
import { unwrap, on, watch, type ReconcileContext } from '../../client/controller/index.ts';
import type { Reconciler } from '../../client/controller/reconciler.ts';
import { ResourceClient } from '../../client/rest/resource.ts';
import type { Task } from '../../kernel/index.ts';

/**
 * Keeps a claim from being deleted while a pod uses it. Unscheduled pods don't count, because the
 * scheduler won't place a pod whose claim is terminating.
 */
export const claimProtection: Omit<Reconciler<PersistentVolumeClaim>, 'name'> = {
  for: persistentVolumeClaimKind,
  watches: [
    watch(
      podKind,
      (pod) => claimNamesOf(pod).map((name) => `${pod.metadata.namespace}/${name}`),
      on('delete'),
    ),
  ],
  reconcile({ metadata: { name = '', namespace } }, context) {
    const pods = context.informers.of(podKind).lister.list(namespace);
    const isInUse = pods.some((pod) => pod.spec.nodeName && claimNamesOf(pod).includes(name));
    return protect(context, CLAIM_PROTECTION, isInUse);
  },
};

export const volumeProtection: Omit<Reconciler<PersistentVolume>, 'name'> = {
  for: persistentVolumeKind,
  reconcile: ({ status }, context) =>
    protect(context, VOLUME_PROTECTION, status?.phase === 'Bound'),
};

/**
 * Removes the finalizer from a terminating object that is no longer in use. Also adds it to a live
 * object that lacks it, because the admission plugin is off or a user removed it.
 */
function* protect(context: ReconcileContext, finalizer: string, isInUse: boolean): Task<void> {
  const { client, kind, object } = context;
  const { deletionTimestamp, finalizers: old = [], namespace } = object.metadata;
  const isProtected = old.includes(finalizer);
  if (deletionTimestamp ? isInUse || !isProtected : isProtected) return;
  const finalizers = isProtected ? old.filter((one) => one !== finalizer) : [...old, finalizer];
  const updated: KubeObject = { ...object, metadata: { ...object.metadata, finalizers } };
  unwrap(yield* new ResourceClient(client, kind, namespace).update(updated));
}
