import type { Pod, StatefulSet, StatefulSetStatus } from '../../api/index.ts';
import { isAvailable, isReady, REVISION_LABEL } from '../../client/pod-control/index.ts';
import type { Revision, Revisions } from './identity.ts';

/** Source: stateful_set_control.go `computeReplicaStatus`; `completeRollingUpdate` */
export function statusOf(
  { metadata, spec }: StatefulSet,
  pods: readonly Pod[],
  revisions: Revisions,
  nowSeconds: number,
): StatefulSetStatus {
  const { minReadySeconds = 0, replicas = 1 } = spec;
  const staying = pods.filter((pod) => pod.metadata.deletionTimestamp === undefined);
  const countOf = ({ name }: Revision): number =>
    staying.filter((pod) => pod.metadata.labels?.[REVISION_LABEL] === name).length;
  const ready = pods.filter((pod) => pod.status?.phase === 'Running' && isReady(pod));
  const updatedReplicas = countOf(revisions.update);
  const isRolledOut =
    spec.updateStrategy?.type === 'RollingUpdate' &&
    Math.min(updatedReplicas, ready.length) >= replicas;
  const current = isRolledOut ? revisions.update : revisions.current;
  const currentReplicas = countOf(current);
  return {
    observedGeneration: metadata.generation ?? 0,
    replicas: pods.length,
    ...(ready.length > 0 && { readyReplicas: ready.length }),
    ...(currentReplicas > 0 && { currentReplicas }),
    ...(updatedReplicas > 0 && { updatedReplicas }),
    currentRevision: current.name,
    updateRevision: revisions.update.name,
    collisionCount: 0,
    availableReplicas: ready.filter((pod) => isAvailable(pod, minReadySeconds, nowSeconds)).length,
  };
}
