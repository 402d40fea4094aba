/*
 * The rules for matching claims to volumes, which the binder, the scheduler and provisioners share.
 * Only code that loads on demand imports this file, so index.ts doesn't export it.
 *
 * Source: component-helpers storage/volume
 */
import type {
  AccessMode,
  ObjectReference,
  PersistentVolume,
  PersistentVolumeClaim,
  StorageClass,
} from './kinds/index.ts';
import { asSelector } from './meta-selector.ts';
import { matchesTerm, type NamedNode } from './node-affinity.ts';
import type { KubeObject } from './object.ts';
import { parseQuantity } from './quantity.ts';
import { matchesLabels } from './selector.ts';

export const BIND_COMPLETED = 'pv.kubernetes.io/bind-completed';
export const BOUND_BY_CONTROLLER = 'pv.kubernetes.io/bound-by-controller';
export const PROVISIONED_BY = 'pv.kubernetes.io/provisioned-by';
export const SELECTED_NODE = 'volume.kubernetes.io/selected-node';
export const STORAGE_PROVISIONER = 'volume.kubernetes.io/storage-provisioner';
export const CLAIM_PROTECTION = 'kubernetes.io/pvc-protection';
export const VOLUME_PROTECTION = 'kubernetes.io/pv-protection';

export function annotationOf({ metadata }: KubeObject, key: string): string | undefined {
  return metadata.annotations?.[key];
}

export function withAnnotations<T extends KubeObject>(object: T, added: Record<string, string>): T {
  const annotations = { ...object.metadata.annotations, ...added };
  return { ...object, metadata: { ...object.metadata, annotations } };
}

/** Returns the storage class name, or '' for none. The legacy annotation overrides the field. */
export function classNameOf(object: PersistentVolume | PersistentVolumeClaim): string {
  const annotated = annotationOf(object, 'volume.beta.kubernetes.io/storage-class');
  return annotated ?? object.spec.storageClassName ?? '';
}

/** True if `storageClassName` is unset. An explicit '' asks for no class instead of the default. */
export function wantsDefaultClass(claim: PersistentVolumeClaim): boolean {
  return claim.spec.storageClassName === undefined && classNameOf(claim) === '';
}

export function isDefaultClass(object: StorageClass): boolean {
  return ['storageclass.kubernetes.io', 'storageclass.beta.kubernetes.io'].some(
    (prefix) => annotationOf(object, `${prefix}/is-default-class`) === 'true',
  );
}

/** If several classes are marked as the default, the newest wins. */
export function findDefaultClass(classes: readonly StorageClass[]): StorageClass | undefined {
  const createdAt = ({ metadata }: StorageClass): string => metadata.creationTimestamp ?? '';
  let newest: StorageClass | undefined;
  for (const one of classes.filter(isDefaultClass)) {
    if (!newest || createdAt(one) > createdAt(newest)) newest = one;
  }
  return newest;
}

const shortModes: Readonly<Record<AccessMode, string>> = {
  ReadWriteOnce: 'RWO',
  ReadOnlyMany: 'ROX',
  ReadWriteMany: 'RWX',
  ReadWriteOncePod: 'RWOP',
};

export function formatAccessModes(modes: readonly string[] = []): string {
  return Object.entries(shortModes)
    .flatMap(([mode, short]) => (modes.includes(mode) ? short : []))
    .join(',');
}

/** The fields of a volume that say where its data is. A valid volume has exactly one. */
export function sourcesOf(spec: PersistentVolume['spec']): [string, Record<string, unknown>][] {
  const others = ['capacity', 'claimRef', 'nodeAffinity'];
  return Object.entries(spec).filter(
    ([key, value]) => typeof value === 'object' && !Array.isArray(value) && !others.includes(key),
  ) as [string, Record<string, unknown>][];
}

export function referenceToClaim({ metadata }: PersistentVolumeClaim): ObjectReference {
  const { name = '', namespace = '', resourceVersion = '', uid = '' } = metadata;
  return { kind: 'PersistentVolumeClaim', namespace, name, uid, apiVersion: 'v1', resourceVersion };
}

/** A `claimRef` without a UID reserves the volume for any claim of that name. */
export function isReservedFor({ spec }: PersistentVolume, { metadata }: KubeObject): boolean {
  const { name, namespace, uid } = spec.claimRef ?? {};
  return (
    name === metadata.name && namespace === metadata.namespace && (!uid || uid === metadata.uid)
  );
}

/** Returns the volume with a `claimRef` that fully identifies the claim. */
export function reserveVolume(
  volume: PersistentVolume,
  claim: PersistentVolumeClaim,
): PersistentVolume {
  const reserved = { ...volume, spec: { ...volume.spec, claimRef: referenceToClaim(claim) } };
  if (isReservedFor(volume, claim)) return reserved;
  return withAnnotations(reserved, { [BOUND_BY_CONTROLLER]: 'yes' });
}

export function isReachableFrom({ spec }: PersistentVolume, node: NamedNode): boolean {
  const terms = spec.nodeAffinity?.required?.nodeSelectorTerms;
  return !terms || terms.some((term) => matchesTerm(term, node));
}

/** Why a volume can't satisfy a claim. Source: `checkVolumeSatisfyClaim` */
export function findMismatch(
  volume: PersistentVolume,
  claim: PersistentVolumeClaim,
): string | undefined {
  const { metadata, spec } = volume;
  if (metadata.deletionTimestamp) return `the volume is marked for deletion "${metadata.name}"`;
  if (sizeOf(spec.capacity) < sizeOf(claim.spec.resources?.requests)) {
    return 'requested PV is too small';
  }
  const hasClass = isReservedFor(volume, claim) || classNameOf(volume) === classNameOf(claim);
  if (!hasClass) return 'storageClassName does not match';
  if (spec.volumeMode !== claim.spec.volumeMode) return 'incompatible volumeMode';
  const hasModes = claim.spec.accessModes?.every((mode) => spec.accessModes?.includes(mode));
  return hasModes ? undefined : 'incompatible accessMode';
}

/** A volume that is reserved for the claim, or else the smallest available one that fits. */
export function findMatchingVolume(
  claim: PersistentVolumeClaim,
  volumes: readonly PersistentVolume[],
): PersistentVolume | undefined {
  const fitting = volumes.filter((volume) => findMismatch(volume, claim) === undefined);
  const selector = asSelector(claim.spec.selector ?? {});
  const available = fitting.filter(
    ({ metadata, spec, status }) =>
      !spec.claimRef && status?.phase === 'Available' && matchesLabels(selector, metadata.labels),
  );
  available.sort((a, b) => Number(sizeOf(a.spec.capacity) - sizeOf(b.spec.capacity)));
  return fitting.find((volume) => isReservedFor(volume, claim)) ?? available[0];
}

export function sizeOf(resources: Readonly<Record<string, string>> | undefined): bigint {
  return parseQuantity(resources?.['storage'] ?? 0) ?? 0n;
}
