/* Tells a rollout, a scale-down, an eviction and a plain delete apart, from noted API writes. */
import { isSame, type KubeObject, type Pod } from '../../cluster/api/index.ts';
import type { Change, ChangeLog } from '../why/recording/change-log.ts';
import type { DeletedBy } from './outcome-shape.ts';

type Workload = KubeObject & { spec?: { template?: object; paused?: boolean } };

const WORKLOAD_CONTROLLERS = /:(replicaset|statefulset|daemon-set)-controller$/;

export function findPodDeletion(
  changes: ChangeLog,
  { metadata: { name, namespace, uid } }: Pod,
): Change<'deletion'> | undefined {
  const deletions = changes.read('deletion').get(`/registry/pods/${namespace}/${name}`);
  return deletions?.find(({ what }) => what.object.metadata.uid === uid);
}

/** The writes to the workload that controls a pod. For a ReplicaSet, they're its Deployment's. */
export function listWorkloadWrites(
  changes: ChangeLog,
  { metadata: { labels, namespace, ownerReferences } }: Pod,
): readonly Change<'object'>[] {
  const owner = ownerReferences?.find(({ controller }) => controller);
  if (!owner) return [];
  const hash = owner.kind === 'ReplicaSet' ? labels?.['pod-template-hash'] : undefined;
  const key = hash
    ? `/registry/deployments/${namespace}/${owner.name.slice(0, -`-${hash}`.length)}`
    : `/registry/${owner.kind.toLowerCase()}s/${namespace}/${owner.name}`;
  return changes.read('object').get(key) ?? [];
}

/** @param startedUs When the pod started. A template that has changed since then isn't its own. */
export function classifyDeletion(
  changes: ChangeLog,
  { number, what }: Change<'deletion'>,
  startedUs: number,
): DeletedBy {
  const pod = what.object as Pod;
  const disruption = pod.status?.conditions?.find(
    ({ status, type }) => type === 'DisruptionTarget' && status === 'True',
  );
  if (disruption && disruption.reason !== 'DeletionByPodGC') return 'eviction';
  if (!WORKLOAD_CONTROLLERS.test(what.user)) return 'delete';
  const writes = listWorkloadWrites(changes, pod).filter(
    (write) => write.atUs > startedUs && write.number < number,
  );
  // The change may have been made earlier, while the rollout was paused.
  const before = (writes[0]?.what.before as Workload | undefined)?.spec;
  const after = (writes.at(-1)?.what.after as Workload | undefined)?.spec;
  if (!before || !after || after.paused) return 'scale-down';
  return before.paused || !isSame(before.template, after.template) ? 'rollout' : 'scale-down';
}
