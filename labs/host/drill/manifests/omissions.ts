/* Finds what decides a workload's placement in the manifests, but is lost when they're reduced. */
import {
  asSelector,
  matchesLabels,
  type ClaimSpec,
  type KubeObject,
  type PersistentVolume,
  type Pod,
  type PodSpec,
  type StatefulSet,
  type StorageClass,
} from '../../../cluster/api/index.ts';
import { printable } from './documents.ts';
import { nameOf, type Inventory } from './inventory.ts';

/** A PersistentVolumeClaim, or a template for one. */
interface Claim {
  readonly metadata?: Partial<KubeObject['metadata']>;
  readonly spec?: ClaimSpec;
}

type FullPod = Omit<PodSpec, 'volumes'> & {
  runtimeClassName?: string;
  volumes?: {
    name: string;
    persistentVolumeClaim?: { claimName: string };
    ephemeral?: { volumeClaimTemplate?: Claim };
  }[];
};

const FRESH = 'To test a new placement, leave out the Nodes, Pods and bound volumes.';
const DEFAULT_CLASS = /^storageclass\.(?:beta\.)?kubernetes\.io\/is-default-class$/;
/** The scheduler treats these labels on a volume like node affinity. */
const TOPOLOGY_LABEL = /^(?:topology|failure-domain\.beta)\.kubernetes\.io\/(?:zone|region)$/;

/** Returns the reason why the simulation's results wouldn't hold for a workload, if any. */
export function findOmission(
  whole: KubeObject,
  pod: FullPod,
  inventory: Inventory,
): string | undefined {
  return (
    findLivePlacement(whole, inventory) ??
    findRuntimeClass(pod, inventory) ??
    listClaims(whole, pod, inventory)
      .map((claim) => findVolumeTopology(claim, inventory))
      .find(Boolean)
  );
}

function findLivePlacement(whole: KubeObject, inventory: Inventory): string | undefined {
  const { selector } = whole.spec as Partial<StatefulSet['spec']>;
  // By selector, since an export may leave out the ReplicaSet between a Deployment and its pods.
  const isPlaced = ({ metadata, spec }: Pod): boolean =>
    Boolean(selector && spec?.nodeName && metadata.ownerReferences?.length) &&
    metadata.namespace === whole.metadata.namespace &&
    matchesLabels(asSelector(selector!), metadata.labels);
  if (inventory.list('Pod').some(({ object }) => isPlaced(object as Pod))) {
    return `Its pods are already on nodes, and the drill can’t reproduce that placement. ${FRESH}`;
  }
  if (inventory.list('Node').length === 0) return undefined;
  return `The manifests include Nodes, whose labels, taints and sizes the drill ignores. ${FRESH}`;
}

function findRuntimeClass(pod: FullPod, inventory: Inventory): string | undefined {
  if (!pod.runtimeClassName) return undefined;
  const subject = `Its RuntimeClass \`${printable(pod.runtimeClassName)}\``;
  const defined = inventory.find('RuntimeClass', '', pod.runtimeClassName)?.object;
  if (defined === undefined) {
    return `${subject} isn’t in the manifests, and may add overhead or restrict its nodes.`;
  }
  const field = ['scheduling', 'overhead'].find((key) => key in defined);
  return field && `${subject} sets \`${field}\`, which the drill doesn’t simulate.`;
}

/** Includes the claims that a StatefulSet has already created from its templates. */
function listClaims(whole: KubeObject, { volumes = [] }: FullPod, inventory: Inventory): Claim[] {
  const { name, namespace } = nameOf(whole);
  const spec = whole.spec as Partial<StatefulSet['spec']>;
  const { volumeClaimTemplates: templates = [], ordinals, replicas = 1 } = spec;
  const find = (claim: string, otherwise?: Claim): Claim =>
    (inventory.find('PersistentVolumeClaim', namespace, claim)?.object as Claim | undefined) ?? {
      ...otherwise,
      metadata: { ...otherwise?.metadata, name: claim, namespace },
    };
  const fromTemplates = templates.flatMap((template) =>
    // With an autoscaler, `replicas` hasn't been checked against the drill's limit.
    Array.from({ length: Math.max(1, Math.min(replicas, 300)) }, (_, at) =>
      find(`${template.metadata?.name}-${name}-${(ordinals?.start ?? 0) + at}`, template),
    ),
  );
  const fromVolumes = volumes
    .filter((volume) => !templates.some(({ metadata }) => metadata?.name === volume.name))
    .flatMap(({ ephemeral, persistentVolumeClaim: claim }) =>
      claim ? find(claim.claimName) : (ephemeral?.volumeClaimTemplate ?? []),
    );
  return [...fromTemplates, ...fromVolumes];
}

function findVolumeTopology(claim: Claim, inventory: Inventory): string | undefined {
  const { metadata = {}, spec = {} } = claim;
  const volumes = inventory
    .list('PersistentVolume')
    .map(({ object }) => object as PersistentVolume);
  if (spec.volumeName) {
    const bound = volumes.find((volume) => volume.metadata.name === spec.volumeName);
    if (bound) return explainVolume(bound);
    const name = printable(spec.volumeName);
    return `Its PersistentVolume \`${name}\` isn’t in the manifests, and may have node affinity.`;
  }
  const named =
    metadata.annotations?.['volume.beta.kubernetes.io/storage-class'] ?? spec.storageClassName;
  const classes = inventory
    .list('StorageClass')
    .map(({ object }) => object as StorageClass)
    .filter((one) => (named === undefined ? isDefault(one) : one.metadata.name === named));
  const classNames = new Set([named ?? '', ...classes.map((one) => one.metadata.name)]);
  const mayBind = ({
    spec: { claimRef, storageClassName = '' } = {},
  }: PersistentVolume): boolean =>
    claimRef
      ? claimRef.name === metadata.name && claimRef.namespace === metadata.namespace
      : classNames.has(storageClassName);
  return [...volumes.filter(mayBind).map(explainVolume), ...classes.map(explainClass)].find(
    Boolean,
  );
}

function isDefault({ metadata: { annotations = {} } }: StorageClass): boolean {
  return Object.entries(annotations).some(([key, is]) => DEFAULT_CLASS.test(key) && is === 'true');
}

function explainVolume({ metadata, spec }: PersistentVolume): string | undefined {
  const isZonal = Object.keys(metadata.labels ?? {}).some((key) => TOPOLOGY_LABEL.test(key));
  if (!spec?.nodeAffinity?.required && !isZonal) return undefined;
  const subject = `PersistentVolume \`${printable(metadata.name ?? '')}\``;
  return `${subject} would tie its pod to certain nodes, which the drill doesn’t simulate.`;
}

function explainClass(storageClass: StorageClass): string | undefined {
  const { allowedTopologies = [], metadata, parameters = {}, provisioner } = storageClass;
  const subject = `Its StorageClass \`${printable(metadata.name ?? '')}\``;
  const field =
    allowedTopologies.length > 0
      ? 'allowedTopologies'
      : Object.keys(parameters).find((key) => /^zones?$/i.test(key));
  if (field) return `${subject} limits its volumes with \`${field}\`, which the drill ignores.`;
  if (provisioner !== 'kubernetes.io/no-provisioner') return undefined;
  return `${subject} uses existing volumes, and the drill can’t tell which nodes they’re on.`;
}
