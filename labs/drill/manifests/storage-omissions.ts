/* Finds the storage that would place a workload's pods differently from the lab's volumes. */
import type {
  Deployment,
  KubeObject,
  PersistentVolume,
  PodSpec,
  StatefulSet,
  StorageClass,
} from '../../cluster/api/index.ts';
import { SELECTED_NODE } from '../../cluster/api/volume-binding.ts';
import { findAttachLimit } from './attach-limits.ts';
import {
  backendsOf,
  classesOf,
  isPortable,
  isShared,
  namedClassOf,
  reduceClass,
  volumesOf,
  type Claim,
} from './claims.ts';
import { printable } from './documents.ts';
import { explainFields } from './fields.ts';
import { nameOf, type Inventory } from './inventory.ts';
import {
  backendOf,
  findNodeDependence,
  findRedundantSetting,
  reachOf,
  withServer,
  type VolumeSource,
} from './provisioners.ts';

interface Use {
  readonly claim: Claim;
  /** What the lab creates the claim from. Absent for an ephemeral volume, which is left out. */
  readonly source?: Claim;
}

interface Volume extends VolumeSource {
  name: string;
  persistentVolumeClaim?: { claimName: string };
  ephemeral?: { volumeClaimTemplate?: Claim };
}

/** The scheduler treats these labels on a volume like node affinity. */
const TOPOLOGY_LABEL = /^(?:topology|failure-domain\.beta)\.kubernetes\.io\/(?:zone|region)$/;
/** These come with AKS and GKE, so manifests rarely define them. */
const BUILT_IN_SHARE = /^(?:azurefile(?:-csi)?(?:-premium)?|(?:standard|premium|zonal)-rwx)$/;
const USE_DUMP =
  'To check where it runs now, add the output of `kubectl get nodes,pods -A -o yaml`.';

/** @param isPlaced true if a dump shows where its pods, and so their bound volumes, are */
export function explainStorage(
  whole: KubeObject,
  pod: PodSpec,
  replicas: number,
  isPlaced: boolean,
  inventory: Inventory,
): string | undefined {
  const volumes = (pod.volumes ?? []) as Volume[];
  const uses = listUses(whole, volumes, replicas, inventory);
  const { namespace } = nameOf(whole);
  for (const use of uses) {
    const defined = inventory.find(
      'PersistentVolumeClaim',
      namespace,
      use.claim.metadata?.name ?? '',
    );
    // The simulation ties such a volume to one node, which is the most that its affinity can do.
    const isSettled = isPlaced && use.claim.spec?.volumeName && !isPortable(use.claim, inventory);
    const why =
      (defined && explainFields(defined)) ??
      (isSettled ? undefined : explainBinding(use, uses.length === 1, inventory)) ??
      explainCapacity(use, namespace, inventory);
    if (why !== undefined) return why;
  }
  const claims = uses.map(({ claim }) => claim);
  return (
    explainServers(volumes, claims, inventory) ?? explainLimit(findAttachLimit(claims, inventory))
  );
}

export function listClaims(
  whole: KubeObject,
  pod: PodSpec,
  replicas: number,
  inventory: Inventory,
): Claim[] {
  const volumes = (pod.volumes ?? []) as Volume[];
  return listUses(whole, volumes, replicas, inventory).map(({ claim }) => claim);
}

/** One volume is simulated on one node, which is the worst that its class could do. */
export function listUndefinedClasses(claims: readonly Claim[], inventory: Inventory): string[] {
  if (claims.length < 2) return [];
  const unbound = claims.filter((claim) => !claim.spec?.volumeName);
  const names = unbound.filter((claim) => isUndefined(claim, inventory)).map(namedClassOf);
  return [...new Set(names.flatMap((name) => name || []))];
}

function isUndefined(claim: Claim, inventory: Inventory): boolean {
  return classesOf(claim, inventory).length + volumesOf(claim, inventory).length === 0;
}

function explainServers(
  volumes: readonly Volume[],
  claims: readonly Claim[],
  inventory: Inventory,
): string | undefined {
  const containers = inventory
    .list('Deployment')
    .flatMap(
      ({ object }) => (object as Partial<Deployment>).spec?.template?.spec?.containers ?? [],
    );
  const problem = [
    ...volumes.map((volume) => findNodeDependence(backendOf(volume), true)),
    ...claims.flatMap((claim) =>
      backendsOf(claim, inventory).map((one) =>
        findNodeDependence(withServer(one, containers), isShared(claim.spec)),
      ),
    ),
  ].find(Boolean);
  if (problem === undefined) return undefined;
  return (
    `Its volume ${problem}, so it can fail with a node that the drill can’t identify. Check that ` +
    'its data and its servers are replicated on different nodes.'
  );
}

/** Includes the claims that a StatefulSet has already created from its templates. */
function listUses(
  whole: KubeObject,
  volumes: readonly Volume[],
  replicas: number,
  inventory: Inventory,
): Use[] {
  const { name, namespace } = nameOf(whole);
  const { volumeClaimTemplates: templates = [], ordinals } = whole.spec as StatefulSet['spec'];
  const find = (claimName: string, template?: Claim): Use => {
    const defined = inventory.find('PersistentVolumeClaim', namespace, claimName)?.object;
    const metadata = { ...template?.metadata, name: claimName, namespace };
    const claim = (defined as Claim | undefined) ?? { ...template, metadata };
    return { claim, source: template ?? claim };
  };
  const fromTemplates = templates.flatMap((template) =>
    Array.from({ length: replicas }, (_, at) =>
      find(`${template.metadata?.name}-${name}-${(ordinals?.start ?? 0) + at}`, template),
    ),
  );
  const fromVolumes = volumes
    .filter((volume) => !templates.some(({ metadata }) => metadata?.name === volume.name))
    .flatMap(({ ephemeral, persistentVolumeClaim }): Use[] => {
      if (persistentVolumeClaim) return [find(persistentVolumeClaim.claimName)];
      return ephemeral ? [{ claim: ephemeral.volumeClaimTemplate ?? {} }] : [];
    });
  return [...fromTemplates, ...fromVolumes];
}

function explainBinding(use: Use, isOnlyClaim: boolean, inventory: Inventory): string | undefined {
  const { metadata = {}, spec = {} } = use.claim;
  const candidates = volumesOf(use.claim, inventory);
  if (spec.volumeName) {
    const [bound] = candidates;
    if (bound) return explainVolume(bound);
    return (
      `Its PersistentVolume \`${printable(spec.volumeName)}\` isn’t in the manifests, and may ` +
      'have node affinity. Add the output of `kubectl get pv -o yaml`.'
    );
  }
  const named = namedClassOf(use.claim);
  const classes = classesOf(use.claim, inventory);
  if (metadata.annotations?.[SELECTED_NODE] || (named === '' && candidates.length === 0)) {
    return `Its claim needs a volume or node that isn’t in the manifests. ${USE_DUMP}`;
  }
  if (named && isUndefined(use.claim, inventory)) {
    if (BUILT_IN_SHARE.test(named)) {
      return (
        `Its StorageClass \`${named}\` may keep each file share in one zone. Add the output of ` +
        `\`kubectl get storageclass ${named} -o yaml\`.`
      );
    }
    if (isShared(spec)) {
      return (
        `Its StorageClass \`${printable(named)}\` isn’t in the manifests, and its shared volumes ` +
        'may fail with a node. Add the output of `kubectl get storageclass -o yaml`.'
      );
    }
  }
  return [
    ...candidates.map(explainVolume),
    ...classes.map((one) => explainClass(one, use, isOnlyClaim, inventory)),
  ].find(Boolean);
}

function explainVolume({ metadata, spec }: PersistentVolume): string | undefined {
  const isZonal = Object.keys(metadata.labels ?? {}).some((key) => TOPOLOGY_LABEL.test(key));
  if (!spec?.nodeAffinity?.required && !isZonal) return undefined;
  return (
    `PersistentVolume \`${printable(metadata.name ?? '')}\` would tie its pod to certain nodes, ` +
    `which the drill doesn’t simulate. ${USE_DUMP}`
  );
}

function explainClass(
  storageClass: StorageClass,
  { claim, source }: Use,
  isOnlyClaim: boolean,
  inventory: Inventory,
): string | undefined {
  const { allowedTopologies = [], metadata, parameters = {}, provisioner = '' } = storageClass;
  const explain = (problem: string, advice = USE_DUMP): string =>
    `Its StorageClass \`${printable(metadata.name ?? '')}\` ${problem}. ${advice}`;
  const zone = Object.keys(parameters).find((key) => /^(?:zones?|zoneId|availability)$/i.test(key));
  if (zone) {
    return explain(
      `limits its volumes with \`${zone}\``,
      'The drill reads only `allowedTopologies`, so use that.',
    );
  }
  if (provisioner === 'kubernetes.io/no-provisioner') {
    return explain('uses existing volumes, and the drill can’t tell which nodes they’re on');
  }
  const isKept =
    source && reduceClass(source, inventory) && classesOf(source, inventory)[0] === storageClass;
  if (allowedTopologies.length > 0 && !isKept) {
    return explain('sets `allowedTopologies`, which the drill can’t apply to this claim');
  }
  const redundant = findRedundantSetting(storageClass);
  if (redundant) {
    return explain(
      'keeps each file share in one zone, and the drill can’t tell which',
      `To survive that zone’s loss, move the data to a class with ${redundant}.`,
    );
  }
  const reach = reachOf(storageClass);
  if (reach === 'cluster') return undefined;
  const driver = printable(provisioner);
  const unknown = `the drill can’t tell which nodes can mount volumes from \`${driver}\``;
  const ifNetworked = 'If every node can, leave out the StorageClass.';
  if (isShared(claim.spec)) {
    return reach === 'zone'
      ? explain('creates disks that may be shared only within a zone')
      : explain(`provides a shared volume, but ${unknown}`, ifNetworked);
  }
  // Nothing is left to chance with one allowed zone, and one volume is in one zone either way.
  const choices = allowedTopologies.flatMap(({ matchLabelExpressions = [] }) =>
    matchLabelExpressions.flatMap(({ values }) => values),
  );
  const isSettled = choices.length === 1 || (isOnlyClaim && source !== undefined);
  const isDelayed = storageClass.volumeBindingMode === 'WaitForFirstConsumer';
  if (isSettled || isDelayed) return undefined;
  if (reach === 'unknown') {
    return explain(
      `has \`volumeBindingMode: Immediate\`, the default, and ${unknown}`,
      `${ifNetworked} Otherwise, use \`WaitForFirstConsumer\`.`,
    );
  }
  return explain(
    'has `volumeBindingMode: Immediate`, the default, so its volumes may all be created in one ' +
      'zone before its pods are scheduled',
    'Use a class with `WaitForFirstConsumer` for new volumes.',
  );
}

function explainCapacity(
  { claim, source }: Use,
  namespace: string,
  inventory: Inventory,
): string | undefined {
  const named = namedClassOf(claim);
  // The lab renames each claim's class, and creates no claim for an ephemeral volume.
  const quota = source ? /\.storageclass\.|VolumeAttributesClass/ : /\.storage|persistentvolume/;
  const applies = (object: KubeObject & { storageClassName?: string }): boolean => {
    const spec = JSON.stringify(object.spec ?? {});
    if (object.kind === 'ResourceQuota')
      return nameOf(object).namespace === namespace && quota.test(spec);
    return named === undefined || object.storageClassName === named;
  };
  const limit = inventory
    .list('CSIStorageCapacity', 'ResourceQuota')
    .find(({ object }) => applies(object))?.object;
  return explainLimit(limit);
}

function explainLimit(limit: KubeObject | undefined): string | undefined {
  if (limit === undefined) return undefined;
  return (
    `${limit.kind} \`${printable(nameOf(limit).name)}\` may limit its volumes in a way that the ` +
    'drill doesn’t simulate. If they’re well within that limit, leave it out.'
  );
}
