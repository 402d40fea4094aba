import {
  claimNamesOf,
  type PersistentVolume,
  type PersistentVolumeClaim,
  type Pod,
} from '../../cluster/api/index.ts';
import { isFinished } from './pod-status.ts';
import type { ClaimState, StorageState, VolumeState } from './state-shape.ts';

/** Pairs each claim with its volume. Volumes without a claim come last. */
export function storageStates(
  claims: readonly PersistentVolumeClaim[],
  volumes: readonly PersistentVolume[],
  pods: readonly Pod[],
): StorageState[] {
  const unclaimed = new Set(volumes);
  const pairs = claims.map((claim): StorageState => {
    const { annotations, name = '', namespace, uid } = claim.metadata;
    const volume = volumes.find(
      ({ metadata, spec }) => metadata.name === claim.spec.volumeName && spec.claimRef?.uid === uid,
    );
    const users = pods.filter(
      (pod) =>
        pod.metadata.namespace === namespace &&
        !isFinished(pod) &&
        claimNamesOf(pod).includes(name),
    );
    if (volume) unclaimed.delete(volume);
    const node = volume
      ? nodeOf(volume, users)
      : annotations?.['volume.kubernetes.io/selected-node'];
    return {
      claim: claimState(claim, users),
      ...(volume && { volume: volumeState(volume) }),
      ...(node && { node }),
    };
  });
  const rest = [...unclaimed].map((volume) => {
    const node = nodeOf(volume, []);
    return { volume: volumeState(volume), ...(node && { node }) };
  });
  return [...pairs, ...rest];
}

/** Without node affinity, a hostPath volume is a directory on whichever node runs the pod. */
function nodeOf({ spec }: PersistentVolume, users: readonly Pod[]): string | undefined {
  if (!spec.hostPath && !spec.local) return undefined;
  const names = (spec.nodeAffinity?.required?.nodeSelectorTerms ?? [])
    .flatMap(({ matchExpressions = [] }) => matchExpressions)
    .filter(({ key, operator }) => key === 'kubernetes.io/hostname' && operator === 'In')
    .flatMap(({ values = [] }) => values);
  return names.length === 1 ? names[0] : users[0]?.spec.nodeName;
}

function claimState(claim: PersistentVolumeClaim, users: readonly Pod[]): ClaimState {
  const { metadata, spec } = claim;
  return {
    namespace: metadata.namespace ?? '',
    name: metadata.name ?? '',
    status: statusOf(claim),
    size: spec.resources?.requests?.['storage'] ?? '',
    accessModes: spec.accessModes ?? [],
    storageClass: spec.storageClassName ?? '',
    pods: users.map((pod) => pod.metadata.name ?? ''),
  };
}

function volumeState(volume: PersistentVolume): VolumeState {
  const { metadata, spec } = volume;
  const { csi, hostPath, local, nfs } = spec;
  return {
    name: metadata.name ?? '',
    status: statusOf(volume),
    size: spec.capacity?.['storage'] ?? '',
    reclaimPolicy: spec.persistentVolumeReclaimPolicy ?? '',
    source: (nfs && `${nfs.server}:${nfs.path}`) ?? (local ?? hostPath)?.path ?? csi?.driver ?? '',
  };
}

function statusOf({ metadata, status }: PersistentVolume | PersistentVolumeClaim): string {
  return metadata.deletionTimestamp ? 'Terminating' : (status?.phase ?? 'Pending');
}
