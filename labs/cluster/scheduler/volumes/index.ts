/**
 * Scheduling for pods that use PersistentVolumeClaims. It loads with the first such pod.
 *
 * A bound claim limits the pod to the nodes that can reach its volume. For an unbound claim whose
 * class is `WaitForFirstConsumer`, the scheduler decides: it reserves an existing volume that the
 * chosen node can reach, or writes that node on the claim for the provisioner. It binds the pod
 * only after the claim is bound.
 *
 * Not simulated: storage capacity, attach limits and the zone labels of old volumes.
 *
 * Source: pkg/scheduler/framework/plugins/volumebinding, volumerestrictions
 */
import {
  claimNamesOf,
  isSame,
  persistentVolumeClaimKind,
  persistentVolumeKind,
  storageClassKind,
  type Kind,
  type KubeObject,
  type PersistentVolume,
  type PersistentVolumeClaim as Claim,
  type Pod,
  type StorageClass,
} from '../../api/index.ts';
import {
  annotationOf,
  BIND_COMPLETED,
  classNameOf,
  findMatchingVolume,
  isReachableFrom,
  reserveVolume,
  SELECTED_NODE,
  withAnnotations,
} from '../../api/volume-binding.ts';
import type { Lister } from '../../client/informer/lister.ts';
import { allSynced, SharedInformers } from '../../client/informer/shared-informers.ts';
import { failureText, isFailure, ResourceClient } from '../../client/rest/resource.ts';
import type { RestClient } from '../../client/rest/rest.ts';
import { MINUTE, SECOND, sleep, type Process, type Task } from '../../kernel/index.ts';
import type { Klog } from '../../logging/klog.ts';
import type { NodeInfo } from '../node-info.ts';
import {
  unschedulable,
  unschedulableAndUnresolvable,
  type Cycle,
  type FilterFailure,
  type Volumes,
} from '../plugin.ts';

const BIND_TIMEOUT_US = 10 * MINUTE;
const BIND_CHECK_US = SECOND;

const NO_VOLUME = "node(s) didn't find available persistent volumes to bind";
const WRONG_NODE = "node(s) didn't match PersistentVolume's node affinity";
const MISSING_VOLUME = 'node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s)';
const IN_USE =
  'node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already ' +
  'in-use by another pod';

/**
 * The volume chosen for an unbound claim on a node. Undefined `volume` means provision a new one.
 */
interface Choice {
  readonly claim: Claim;
  readonly node: string;
  readonly volume: PersistentVolume | undefined;
}

/** `onChange` is called for each change that may make a pod schedulable. */
export function* watchVolumes(
  process: Process,
  client: RestClient,
  log: Klog,
  onChange: () => void,
): Task<Volumes> {
  const informers = new SharedInformers(process, client, log);
  const kinds: Kind[] = [persistentVolumeClaimKind, persistentVolumeKind, storageClassKind];
  yield* allSynced(...kinds.map((kind) => informers.of(kind)));
  const onUpdate = (old: KubeObject, object: KubeObject): void => {
    const fieldsOf = ({ spec, status }: KubeObject): unknown => [spec, status];
    if (!isSame(fieldsOf(old), fieldsOf(object))) onChange();
  };
  for (const kind of kinds) informers.of(kind).onEvent({ onAdd: onChange, onUpdate });
  return new VolumeBinder(client, informers, onChange);
}

class VolumeBinder implements Volumes {
  readonly #client: RestClient;
  readonly #claims: Lister<Claim>;
  readonly #volumes: Lister<PersistentVolume>;
  readonly #classes: Lister<StorageClass>;
  readonly #onChange: () => void;
  /** Volume choices that were already made but may not be in the informer caches yet. */
  readonly #assumed = new Set<Choice>();

  constructor(client: RestClient, informers: SharedInformers, onChange: () => void) {
    this.#client = client;
    this.#claims = informers.of(persistentVolumeClaimKind).lister;
    this.#volumes = informers.of(persistentVolumeKind).lister;
    this.#classes = informers.of(storageClassKind).lister;
    this.#onChange = onChange;
  }

  preFilter(pod: Pod): string | undefined {
    for (const name of claimNamesOf(pod)) {
      const claim = this.#claims.get(name, pod.metadata.namespace);
      const subject = `persistentvolumeclaim "${name}"`;
      if (!claim) return `${subject} not found`;
      if (claim.status?.phase === 'Lost') {
        return `${subject} bound to non-existent persistentvolume "${claim.spec.volumeName}"`;
      }
      if (claim.metadata.deletionTimestamp) return `${subject} is being deleted`;
    }
    const isDelayed = (claim: Claim): boolean =>
      !claim.spec.volumeName && this.#classOf(claim)?.volumeBindingMode === 'WaitForFirstConsumer';
    const isWaiting = this.#claimsOf(pod).some((claim) => !isBound(claim) && !isDelayed(claim));
    return isWaiting ? 'pod has unbound immediate PersistentVolumeClaims' : undefined;
  }

  checkExclusive({ nodes, pod }: Cycle): FilterFailure | undefined {
    const exclusive = this.#claimsOf(pod)
      .filter(({ spec }) => spec.accessModes?.includes('ReadWriteOncePod'))
      .map(({ metadata }) => metadata.name);
    if (exclusive.length === 0) return undefined;
    const isRival = (other: Pod): boolean =>
      other.metadata.namespace === pod.metadata.namespace &&
      claimNamesOf(other).some((name) => exclusive.includes(name));
    return nodes.some(({ pods }) => [...pods].some(isRival)) ? unschedulable(IN_USE) : undefined;
  }

  filter(pod: Pod, node: NodeInfo): FilterFailure | undefined {
    const reasons = new Set<string>();
    for (const { spec } of this.#claimsOf(pod).filter(isBound)) {
      const volume = this.#volumes.get(spec.volumeName!);
      if (!volume) reasons.add(MISSING_VOLUME);
      else if (!isReachableFrom(volume, node)) reasons.add(WRONG_NODE);
    }
    if (!this.#choose(pod, node)) reasons.add(NO_VOLUME);
    return reasons.size > 0 ? unschedulableAndUnresolvable(...reasons) : undefined;
  }

  reserve(pod: Pod, node: NodeInfo, isGone: () => boolean): Task<string | undefined> {
    const choices = this.#choose(pod, node) ?? [];
    for (const choice of choices) this.#assumed.add(choice);
    return this.#preBind(choices, isGone);
  }

  *#preBind(choices: readonly Choice[], isGone: () => boolean): Task<string | undefined> {
    if (choices.length === 0) return undefined;
    const why = (yield* this.#write(choices)) ?? (yield* this.#awaitBound(choices, isGone));
    for (const choice of choices) this.#assumed.delete(choice);
    if (why === undefined) return undefined;
    this.#onChange();
    return `running PreBind plugin "VolumeBinding": ${why}`;
  }

  *#write(choices: readonly Choice[]): Task<string | undefined> {
    const volumes = new ResourceClient(this.#client, persistentVolumeKind);
    for (const { claim, node, volume } of choices) {
      const { namespace } = claim.metadata;
      const claims = new ResourceClient(this.#client, persistentVolumeClaimKind, namespace);
      const result = volume
        ? yield* volumes.update(reserveVolume(volume, claim))
        : yield* claims.update(withAnnotations(claim, { [SELECTED_NODE]: node }));
      if (isFailure<KubeObject>(result)) return failureText(result);
    }
    return undefined;
  }

  *#awaitBound(choices: readonly Choice[], isGone: () => boolean): Task<string | undefined> {
    for (let waitedUs = 0; waitedUs < BIND_TIMEOUT_US; waitedUs += BIND_CHECK_US) {
      yield* sleep(BIND_CHECK_US);
      if (isGone()) return 'binding volumes: pod does not exist any more';
      let isDone = true;
      for (const { claim: chosen, node, volume } of choices) {
        const { name = '', namespace, resourceVersion } = chosen.metadata;
        const claim = this.#claims.get(name, namespace);
        if (!claim) {
          const why = `could not find v1.PersistentVolumeClaim "${namespace}/${name}"`;
          return `binding volumes: failed to check provisioning pvc: ${why}`;
        }
        // A provisioner that fails removes the selected-node annotation, to request a different
        // node.
        const isNewer = claim.metadata.resourceVersion !== resourceVersion;
        if (!volume && isNewer && annotationOf(claim, SELECTED_NODE) !== node) {
          return `binding volumes: provisioning failed for PVC "${name}"`;
        }
        isDone &&= isBound(claim);
      }
      if (isDone) return undefined;
    }
    return 'binding volumes: context deadline exceeded';
  }

  /** Returns undefined if one of the pod's unbound claims can't be satisfied on this node. */
  #choose(pod: Pod, node: NodeInfo): Choice[] | undefined {
    const choices: Choice[] = [];
    for (const claim of this.#claimsOf(pod).filter((one) => !isBound(one))) {
      const made = [...this.#assumed, ...choices];
      const isOwn = (choice: Choice): boolean => choice.claim.metadata.uid === claim.metadata.uid;
      const selected = annotationOf(claim, SELECTED_NODE) ?? made.find(isOwn)?.node;
      if (selected !== undefined && selected !== node.name) return undefined;
      const taken = made.filter((one) => !isOwn(one)).map(({ volume }) => volume?.metadata.name);
      const free = this.#volumes
        .list()
        .filter((one) => !taken.includes(one.metadata.name) && isReachableFrom(one, node));
      const volume = findMatchingVolume(claim, free);
      if (!volume && !canProvision(this.#classOf(claim), node)) return undefined;
      choices.push({ claim, node: node.name, volume });
    }
    return choices;
  }

  #claimsOf(pod: Pod): Claim[] {
    const names = [...new Set(claimNamesOf(pod))];
    return names.flatMap((name) => this.#claims.get(name, pod.metadata.namespace) ?? []);
  }

  #classOf(claim: Claim): StorageClass | undefined {
    return this.#classes.get(classNameOf(claim));
  }
}

function isBound(claim: Claim): boolean {
  return Boolean(claim.spec.volumeName && annotationOf(claim, BIND_COMPLETED));
}

function canProvision(storageClass: StorageClass | undefined, { labels }: NodeInfo): boolean {
  if (!storageClass || storageClass.provisioner === 'kubernetes.io/no-provisioner') return false;
  const { allowedTopologies: terms = [] } = storageClass;
  return (
    terms.length === 0 ||
    terms.some(({ matchLabelExpressions = [] }) =>
      matchLabelExpressions.every(({ key, values }) => values?.includes(labels[key] ?? '')),
    )
  );
}
