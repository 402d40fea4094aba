/* Source: pv_controller.go `syncVolume` */
import {
  copyOf,
  isStatus,
  persistentVolumeClaimKind,
  persistentVolumeKind,
  type PersistentVolume,
  type PersistentVolumeClaim,
} from '../../api/index.ts';
import {
  annotationOf,
  BOUND_BY_CONTROLLER,
  isReservedFor,
  PROVISIONED_BY,
} from '../../api/volume-binding.ts';
import {
  unwrap,
  recordEvent,
  watch,
  type ControllerContext,
  type ReconcileContext,
} from '../../client/controller/index.ts';
import type { Reconciler } from '../../client/controller/reconciler.ts';
import { ResourceClient } from '../../client/rest/resource.ts';
import type { Task } from '../../kernel/index.ts';

type Phase = NonNullable<NonNullable<PersistentVolume['status']>['phase']>;

export const volumeReconciler: Omit<Reconciler<PersistentVolume>, 'name'> = {
  for: persistentVolumeKind,
  watches: [
    watch(persistentVolumeClaimKind, (claim, { informers }) =>
      informers
        .of(persistentVolumeKind)
        .lister.list()
        .flatMap((volume) => (isReservedFor(volume, claim) ? volume.metadata.name! : [])),
    ),
  ],
  *reconcile(volume, context) {
    if (!volume.spec.claimRef?.uid) return yield* setPhase(volume, 'Available', context);
    const claim = yield* findClaim(volume, context);
    if (!claim) return yield* release(volume, context);
    const { volumeName } = claim.spec;
    if (!volumeName || volumeName === volume.metadata.name) return;
    // The claim is bound to a different volume, so this one is no longer needed.
    const isUnwanted = annotationOf(volume, PROVISIONED_BY) && policyOf(volume) === 'Delete';
    yield* isUnwanted ? release(volume, context) : unbind(volume, context);
  },
};

export function* setPhase(
  volume: PersistentVolume,
  phase: Phase,
  { client }: ControllerContext,
  message?: string,
): Task<void> {
  if (volume.status?.phase === phase) return;
  const status = { phase, ...(message && { message }) };
  const volumes = new ResourceClient(client, persistentVolumeKind);
  unwrap(yield* volumes.updateStatus({ ...volume, status }));
}

/**
 * Finds the volume's claim. On a cache miss it asks the API server, because wrongly treating the
 * claim as deleted could destroy the volume's data.
 */
function* findClaim(
  volume: PersistentVolume,
  { client, informers }: ControllerContext,
): Task<PersistentVolumeClaim | undefined> {
  const { name = '', namespace, uid } = volume.spec.claimRef ?? {};
  const cached = informers.of(persistentVolumeClaimKind).lister.get(name, namespace);
  if (cached?.metadata.uid === uid) return cached;
  if (volume.status?.phase === 'Released' || volume.status?.phase === 'Failed') return undefined;
  const found = yield* new ResourceClient(client, persistentVolumeClaimKind, namespace).get(name);
  if (isStatus(found) && found.code === 404) return undefined;
  const claim = unwrap(found);
  return claim.metadata.uid === uid ? claim : undefined;
}

/** A released volume keeps its `claimRef`, so that no other claim gets the old data. */
function* release(volume: PersistentVolume, context: ReconcileContext): Task<void> {
  const phase = volume.status?.phase;
  if (phase === 'Failed') return;
  if (phase !== 'Released') return yield* setPhase(volume, 'Released', context);
  if (policyOf(volume) === 'Retain' || volume.metadata.deletionTimestamp) return;
  if (policyOf(volume) === 'Delete' && annotationOf(volume, PROVISIONED_BY)) return;
  const { name = '' } = volume.metadata;
  const path = volume.spec.hostPath?.path;
  if (policyOf(volume) === 'Delete' && path?.startsWith('/tmp/')) {
    // Only the object is deleted. Upstream removes the path inside the controller manager's own
    // container, which leaves the data on the node untouched too.
    unwrap(yield* new ResourceClient(context.client, persistentVolumeKind).delete(name));
    return;
  }
  const [reason, message] =
    policyOf(volume) === 'Recycle'
      ? ['VolumeFailedRecycle', 'the Recycle policy is not modelled in this lab']
      : ['VolumeFailedDelete', describeMissingDeleter(name, path)];
  yield* setPhase(volume, 'Failed', context, message);
  recordEvent(context, 'Warning', reason, message);
}

function describeMissingDeleter(name: string, hostPath: string | undefined): string {
  if (hostPath) return `host_path deleter only supports /tmp/.+ but received provided ${hostPath}`;
  const why = 'no deletable volume plugin matched';
  return `error getting deleter volume plugin for volume "${name}": ${why}`;
}

/** Frees the volume. If a user rather than the controller set `claimRef`, the reservation stays. */
function* unbind(volume: PersistentVolume, { client }: ControllerContext): Task<void> {
  const draft = copyOf(volume);
  if (annotationOf(draft, BOUND_BY_CONTROLLER)) {
    delete draft.spec.claimRef;
    delete draft.metadata.annotations![BOUND_BY_CONTROLLER];
  } else delete draft.spec.claimRef!.uid;
  unwrap(yield* new ResourceClient(client, persistentVolumeKind).update(draft));
}

function policyOf({ spec }: PersistentVolume): string | undefined {
  return spec.persistentVolumeReclaimPolicy;
}
