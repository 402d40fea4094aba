/* Reads the progress of the `shop` Deployment's rollout from the API objects. */
import type { ObjectSnapshot } from '../../observers/scene-shape.ts';
import { findObject } from '../kit/checks/checks.ts';
import type { LabView } from '../kit/definition/lesson.ts';

interface ContainerStatus {
  readonly state?: { readonly waiting?: { readonly reason?: string } };
}

export function findShop(view: LabView): ObjectSnapshot | undefined {
  return findObject(view, '/registry/deployments/default/shop');
}

/** The revision of a Deployment or ReplicaSet, or 0 if it has none yet. */
export function revisionOf(object: ObjectSnapshot | undefined): number {
  return Number(object?.metadata.annotations?.['deployment.kubernetes.io/revision'] ?? 0);
}

/** True if every replica has the current template and is available. */
export function isRolledOut(view: LabView): boolean {
  const shop = findShop(view);
  const wanted = shop?.spec?.['replicas'];
  if (!wanted) return false;
  // Right after a change, the status still describes the previous template.
  const { generation } = shop.metadata as { readonly generation?: number };
  if (shop.status?.['observedGeneration'] !== generation) return false;
  const counts = ['replicas', 'updatedReplicas', 'availableReplicas'];
  return counts.every((count) => shop.status?.[count] === wanted);
}

/** True if one of the Deployment's pods can't pull its image. */
export function isStuck(view: LabView): boolean {
  const pods = view.objects?.('/registry/pods/default/shop-') ?? [];
  return pods.some(({ status }) => {
    const containers = (status?.['containerStatuses'] ?? []) as readonly ContainerStatus[];
    return containers.some(({ state }) => /Image/.test(state?.waiting?.reason ?? ''));
  });
}

/** True if a plain `kubectl rollout undo` would return to a revision that works. */
export function hasWorkingPredecessor(view: LabView): boolean {
  const previous = revisionOf(findShop(view)) - 1;
  const replicaSets = view.objects?.('/registry/replicasets/default/shop-') ?? [];
  return replicaSets.some((one) => revisionOf(one) === previous && one.status?.['readyReplicas']);
}
