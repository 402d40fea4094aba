import {
  asSelector,
  matchesLabels,
  type ControllerRevision,
  type Deployment,
  type KubeList,
  type KubeObject,
  type PodTemplate,
  type ReplicaSet,
} from '../../../../cluster/api/index.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import type { Client } from '../../client/client.ts';
import { Failure } from '../../cli/failure.ts';
import { isDeployment, type Rollout } from './find-rollouts.ts';

/** One revision of a workload, from its ReplicaSet or ControllerRevision. */
export interface RolloutRevision {
  readonly metadata: KubeObject['metadata'];
  readonly template: PodTemplate;
}

/** A workload's pod templates, by revision number. */
export function* findRevisions(
  client: Client,
  rollout: Rollout,
): Task<ReadonlyMap<number, RolloutRevision> | Failure> {
  if (isDeployment(rollout)) {
    const sets = yield* findReplicaSets(client, rollout);
    if (sets instanceof Failure) return sets;
    return new Map(
      [...sets].map(([number, { metadata, spec }]) => [
        number,
        { metadata, template: spec.template },
      ]),
    );
  }
  const own = yield* listOwned<ControllerRevision>(client, rollout, 'controllerrevisions');
  if (own instanceof Failure) return own;
  const versions = own.map(({ data, metadata, revision }) => {
    const { spec } = data as unknown as { spec: { template: PodTemplate & { $patch: string } } };
    const { $patch: _patch, ...template } = spec.template;
    return [revision, { metadata, template }] as const;
  });
  return new Map(versions.sort(([a], [b]) => a - b));
}

/** A Deployment's ReplicaSets, by revision number. */
export function* findReplicaSets(
  client: Client,
  deployment: Deployment,
): Task<ReadonlyMap<number, ReplicaSet> | Failure> {
  const own = yield* listOwned<ReplicaSet>(client, deployment, 'replicasets');
  if (own instanceof Failure) return own;
  const numbered = own.map((set) => [revisionOf(set.metadata), set] as const);
  return new Map(numbered.sort(([a], [b]) => a - b));
}

function* listOwned<T extends KubeObject>(
  client: Client,
  { metadata, spec }: Rollout,
  resource: string,
): Task<readonly T[] | Failure> {
  const path = `/apis/apps/v1/namespaces/${metadata.namespace}/${resource}`;
  const list = yield* client.get<KubeList<T>>(path);
  if (list instanceof Failure) return list;
  const selector = asSelector(spec.selector ?? {});
  return list.items.filter((one) => {
    const owner = one.metadata.ownerReferences?.find(({ controller }) => controller);
    return owner?.uid === metadata.uid && matchesLabels(selector, one.metadata.labels);
  });
}

export function revisionOf({ annotations }: KubeObject['metadata']): number {
  return Number(annotations?.['deployment.kubernetes.io/revision'] ?? 0);
}
