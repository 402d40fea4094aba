// The controller never deletes a claim. It sets an owner, and the garbage collector does the rest.
// Source: stateful_pod_control.go; stateful_set_utils.go `updateClaimOwnerRefForSetAndPod`
import {
  isSame,
  isStatus,
  persistentVolumeClaimKind,
  podKind,
  statefulSetKind,
  type KubeObject,
  type OwnerReference,
  type PersistentVolumeClaim,
  type Pod,
  type StatefulSet,
} from '../../api/index.ts';
import {
  controllerRef,
  recordEvent,
  type ReconcileContext,
} from '../../client/controller/index.ts';
import { errorOf, ResourceClient } from '../../client/rest/resource.ts';
import type { Task } from '../../kernel/index.ts';
import { claimName, isCondemned } from './identity.ts';

/** Creates the pod's missing claims, and returns the first error. */
export function* createClaims(
  context: ReconcileContext,
  set: StatefulSet,
  pod: Pod,
): Task<string | undefined> {
  const { namespace = '' } = set.metadata;
  const claims = new ResourceClient(context.client, persistentVolumeClaimKind, namespace);
  for (const template of set.spec.volumeClaimTemplates ?? []) {
    const name = claimName(template, pod.metadata.name);
    const known = cachedClaim(context, name);
    if (known?.metadata.deletionTimestamp !== undefined) return `pvc ${name} is being deleted`;
    if (known) continue;
    const labels = { ...template.metadata.labels, ...set.spec.selector?.matchLabels };
    const metadata = { ...template.metadata, name, namespace, labels };
    const created = yield* claims.create({ ...template, metadata });
    if (isStatus(created) && created.reason === 'AlreadyExists') continue;
    const error = errorOf(created);
    const member = `Pod ${pod.metadata.name} in StatefulSet ${set.metadata.name}`;
    if (error !== undefined) {
      const message = `Create Claim ${name} for ${member} failed error: ${error}`;
      recordEvent(context, 'Warning', 'FailedCreate', message);
      return `failed to create PVC ${name}: ${error}`;
    }
    recordEvent(context, 'Normal', 'SuccessfulCreate', `Create Claim ${name} ${member} success`);
  }
  return undefined;
}

/**
 * Whether one of the pod's claims is still owned by a previous pod with the same name. The garbage
 * collector is about to delete such a claim.
 */
export function hasStaleClaim(context: ReconcileContext, set: StatefulSet, pod: Pod): boolean {
  if (set.spec.persistentVolumeClaimRetentionPolicy?.whenScaled !== 'Delete') return false;
  return claimsOf(context, set, pod).some(({ metadata }) =>
    metadata.ownerReferences?.some((owner) => refersTo(owner, 'Pod', pod)),
  );
}

/**
 * Sets the owner references of the pod's claims according to
 * `persistentVolumeClaimRetentionPolicy`.
 */
export function* applyRetention(
  context: ReconcileContext,
  set: StatefulSet,
  pod: Pod,
): Task<string | undefined> {
  const { namespace } = set.metadata;
  const claims = new ResourceClient(context.client, persistentVolumeClaimKind, namespace);
  for (const claim of claimsOf(context, set, pod)) {
    const { ownerReferences: owners = [] } = claim.metadata;
    const others = owners.filter(
      (owner) => !refersTo(owner, 'Pod', pod) && !refersTo(owner, 'StatefulSet', set),
    );
    const isManagedElsewhere = others.some(({ controller }) => controller);
    const ownerReferences = [...others, ...(isManagedElsewhere ? [] : desiredOwners(set, pod))];
    if (isSame(ownerReferences, owners)) continue;
    const metadata = { ...claim.metadata, ownerReferences };
    const error = errorOf(yield* claims.update({ ...claim, metadata }));
    if (error !== undefined) return error;
  }
  return undefined;
}

function desiredOwners(set: StatefulSet, pod: Pod): OwnerReference[] {
  const { whenDeleted, whenScaled } = set.spec.persistentVolumeClaimRetentionPolicy ?? {};
  if (whenScaled === 'Delete' && isCondemned(set, pod)) return [controllerRef(pod, podKind)];
  return whenDeleted === 'Delete' ? [controllerRef(set, statefulSetKind)] : [];
}

function refersTo(owner: OwnerReference, kind: string, { metadata }: KubeObject): boolean {
  return owner.kind === kind && owner.name === metadata.name;
}

function claimsOf(context: ReconcileContext, set: StatefulSet, pod: Pod): PersistentVolumeClaim[] {
  return (set.spec.volumeClaimTemplates ?? []).flatMap(
    (template) => cachedClaim(context, claimName(template, pod.metadata.name)) ?? [],
  );
}

function cachedClaim(
  { informers, object }: ReconcileContext,
  name: string,
): PersistentVolumeClaim | undefined {
  return informers.of(persistentVolumeClaimKind).lister.get(name, object.metadata.namespace);
}
