/* Maps claims to the StorageClasses of labs/topology/with-storage.ts. */
import type {
  ClaimSpec,
  KubeObject,
  PersistentVolume,
  StorageClass,
} from '../../cluster/api/index.ts';
import type { Inventory } from './inventory.ts';
import { backendOf, isFileShare, type Backend, type VolumeSource } from './provisioners.ts';

/** A PersistentVolumeClaim, or a template for one. */
export interface Claim {
  readonly metadata?: Partial<KubeObject['metadata']>;
  readonly spec?: ClaimSpec;
}

const DEFAULT_CLASS = /^storageclass\.(?:beta\.)?kubernetes\.io\/is-default-class$/;
/** CSI drivers have their own labels for a node's zone, such as `topology.gke.io/zone`. */
const ZONE_KEY = /^(?:topology|failure-domain)\..*\/zone$/;

export function isShared({ accessModes = [] }: ClaimSpec = {}): boolean {
  return accessModes.some((mode) => mode.endsWith('Many'));
}

/** Undefined if the claim uses the default class. */
export function namedClassOf({ metadata, spec }: Claim): string | undefined {
  return (
    metadata?.annotations?.['volume.beta.kubernetes.io/storage-class'] ?? spec?.storageClassName
  );
}

/** There can be several, since more than one class can be marked as the default. */
export function classesOf(claim: Claim, inventory: Inventory): StorageClass[] {
  const named = namedClassOf(claim);
  return inventory
    .list('StorageClass')
    .map(({ object }) => object as StorageClass)
    .filter((one) => (named === undefined ? isDefault(one) : one.metadata.name === named));
}

/** The volume that a claim is bound to, or else those that it may be bound to. */
export function volumesOf(claim: Claim, inventory: Inventory): PersistentVolume[] {
  const { metadata = {}, spec = {} } = claim;
  const volumes = inventory
    .list('PersistentVolume')
    .map(({ object }) => object as PersistentVolume);
  if (spec.volumeName) return volumes.filter((one) => one.metadata.name === spec.volumeName);
  const classes = classesOf(claim, inventory).map((one) => one.metadata.name);
  const classNames = new Set([namedClassOf(claim) ?? '', ...classes]);
  return volumes.filter(({ spec: { claimRef, storageClassName = '' } = {} }) =>
    claimRef
      ? claimRef.name === metadata.name && claimRef.namespace === metadata.namespace
      : classNames.has(storageClassName),
  );
}

/** Everything in the manifests that may provide a claim's volume. */
export function backendsOf(claim: Claim, inventory: Inventory): Backend[] {
  const volumes = volumesOf(claim, inventory).map(({ spec = {} }) =>
    backendOf(spec as VolumeSource),
  );
  return [...classesOf(claim, inventory), ...volumes];
}

/** True if a pod can mount the claim on any node, whichever node used it before. */
export function isPortable(claim: Claim, inventory: Inventory): boolean {
  const backends = backendsOf(claim, inventory);
  return isShared(claim.spec) || (backends.length > 0 && backends.every(isFileShare));
}

function isDefault({ metadata: { annotations = {} } }: StorageClass): boolean {
  return Object.entries(annotations).some(([key, is]) => DEFAULT_CLASS.test(key) && is === 'true');
}

/** Returns a class like `local` with the `allowedTopologies` of the claim's own, if it has any. */
export function reduceClass(claim: Claim, inventory: Inventory): StorageClass | undefined {
  const [only, second] = classesOf(claim, inventory);
  if (!only?.allowedTopologies?.length || second || isPortable(claim, inventory)) return undefined;
  return {
    apiVersion: only.apiVersion,
    kind: only.kind,
    metadata: { name: `local-${only.metadata.name}` },
    provisioner: 'lab.example.com/local',
    volumeBindingMode: 'WaitForFirstConsumer',
    allowedTopologies: only.allowedTopologies.map(({ matchLabelExpressions = [] }) => ({
      matchLabelExpressions: matchLabelExpressions.map(({ key = '', values }) => ({
        key: ZONE_KEY.test(key) ? 'topology.kubernetes.io/zone' : key,
        values,
      })),
    })),
  };
}

export function reduceClaim(claim: Claim, inventory: Inventory): ClaimSpec {
  const { accessModes = [], resources } = claim.spec ?? {};
  const limited = reduceClass(claim, inventory)?.metadata.name;
  const isNetworked = isPortable(claim, inventory);
  const written = accessModes.length > 0 ? accessModes : ['ReadWriteOnce' as const];
  // Only attaching enforces `ReadWriteOnce`, and a file share isn't attached.
  const isUnenforced = isNetworked && written.join() === 'ReadWriteOnce';
  return {
    accessModes: isUnenforced ? ['ReadWriteMany'] : written,
    storageClassName: limited ?? (isNetworked ? 'nfs' : 'local'),
    resources: { requests: { storage: resources?.requests?.['storage'] ?? '1Gi' } },
  };
}

export function findClaim(namespace: string, name: string, inventory: Inventory): Claim {
  const defined = inventory.find('PersistentVolumeClaim', namespace, name);
  if (defined) return defined.object as Claim;
  const message = 'These claims aren’t defined, so they were assumed to be ReadWriteOnce';
  inventory.warn(message, `${namespace}/${name}`);
  return { metadata: { name, namespace } };
}
