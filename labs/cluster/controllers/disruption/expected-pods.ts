import {
  deploymentKind,
  formatResource,
  kindOf,
  replicaSetKind,
  replicationControllerKind,
  statefulSetKind,
  type Deployment,
  type Kind,
  type OwnerReference,
  type Pod,
  type PodDisruptionBudget,
  type ReplicaSet,
} from '../../api/index.ts';
import { controllerOf } from '../../client/controller/index.ts';
import type { Informer } from '../../client/informer/informer.ts';
import type { SharedInformers } from '../../client/informer/shared-informers.ts';

/** A budget's expected number of pods, and how many of them must be healthy. */
export interface ExpectedCount {
  readonly count: number;
  readonly needed: number;
  /** Whether any of the pods has no controller to replace it. */
  readonly hasUnmanaged: boolean;
}

/** A pod controller's desired replica count. */
interface Scale {
  readonly uid: string;
  readonly replicas: number;
}

/**
 * Computes a PodDisruptionBudget's expected pod count. Percentages are relative to the owners'
 * desired replicas, not to the pods that currently exist.
 *
 * Source: disruption.go `getExpectedPodCount`, `getExpectedScale`
 */
export class ExpectedPods {
  readonly #deployments: Informer<Deployment>;
  readonly #replicaSets: Informer<ReplicaSet>;
  readonly #informers: Pick<SharedInformers, 'of'>;

  constructor(informers: Pick<SharedInformers, 'of'>) {
    this.#informers = informers;
    this.#deployments = informers.of(deploymentKind);
    this.#replicaSets = informers.of(replicaSetKind);
  }

  /** Returns an error message if an owner's replica count can't be determined. */
  of({ spec = {} }: PodDisruptionBudget, pods: readonly Pod[]): ExpectedCount | string {
    const { maxUnavailable, minAvailable } = spec;
    if (maxUnavailable === undefined && typeof minAvailable !== 'string') {
      const count = minAvailable === undefined ? 0 : pods.length;
      return { count, needed: minAvailable ?? 0, hasUnmanaged: false };
    }
    const scales = new Map<string, number>();
    for (const pod of pods) {
      const scale = this.#scaleOf(pod);
      if (typeof scale === 'string') return scale;
      if (scale) scales.set(scale.uid, scale.replicas);
    }
    const count = [...scales.values()].reduce((sum, replicas) => sum + replicas, 0);
    const hasUnmanaged = pods.some((pod) => controllerOf(pod) === undefined);
    const needed =
      maxUnavailable === undefined
        ? resolveIntOrPercent(minAvailable!, count)
        : Math.max(0, count - resolveIntOrPercent(maxUnavailable, count));
    return { count, needed, hasUnmanaged };
  }

  /** Returns undefined for a pod without a controller, or a string on error. */
  #scaleOf(pod: Pod): Scale | string | undefined {
    const owner = controllerOf(pod);
    if (owner === undefined) return undefined;
    const { name = '', namespace } = pod.metadata;
    const kind = onDemandOwnerKind(pod);
    if (!kind && owner.kind !== replicaSetKind.kind) return describeUnscalable(owner);
    const sets = kind ? this.#informers.of(kind) : this.#replicaSets;
    const set = sets.lister.get(owner.name, namespace) as ReplicaSet | undefined;
    if (set?.metadata.uid !== owner.uid) return `found no controllers for pod "${name}"`;
    const above = controllerOf(set);
    const deployment = above && this.#deployments.lister.get(above.name, namespace);
    const scaled = deployment && deployment.metadata.uid === above.uid ? deployment : set;
    return { uid: scaled.metadata.uid ?? '', replicas: scaled.spec.replicas ?? 0 };
  }
}

/** Returns the kind of the pod's controller, if that is a scalable kind that loads on demand. */
export function onDemandOwnerKind(pod: Pod): Kind | undefined {
  const kinds: readonly Kind[] = [statefulSetKind, replicationControllerKind];
  return kinds.find(({ kind }) => kind === controllerOf(pod)?.kind);
}

/** Resolves a count or a percentage, rounding up: `resolveIntOrPercent('50%', 3)` is 2. */
function resolveIntOrPercent(share: number | string, all: number): number {
  return typeof share === 'number' ? share : Math.ceil((Number.parseInt(share, 10) * all) / 100);
}

/** The error for an owner whose kind is unknown or has no scale subresource. */
function describeUnscalable({ apiVersion, kind }: OwnerReference): string {
  const known = kindOf({ apiVersion, kind, metadata: {} });
  if (!known) return `no matches for kind "${kind}" in version "${apiVersion}"`;
  const resource = formatResource({ group: known.group, resource: known.plural });
  return `${resource} does not implement the scale subresource`;
}
