/* The task: take a running pod away from its ReplicaSet, which then replaces it. */
import type { Pod, ReplicaSet } from '../../cluster/api/index.ts';
import { isOwned, isReady, listObjects, livePods } from '../kit/checks/api-objects.ts';
import { desiredReplicas } from '../kit/checks/checks.ts';
import type { LabView } from '../kit/definition/lesson.ts';

export function checkYourTurn(view: LabView): string | undefined {
  const wanted = desiredReplicas(view, 'shop');
  if (wanted === undefined) return 'The Deployment `shop` is gone. It has to keep running.';
  if (wanted !== 3) return `\`shop\` should have three replicas, not ${wanted}.`;
  const pods = livePods(view, '');
  const originals = pods.filter(({ metadata }) => metadata.generateName?.startsWith('shop-'));
  const released = originals.filter((pod) => !isOwned(pod) && !isSelected(view, pod));
  if (released.length === 0) {
    const hasCopy = pods.some(
      ({ metadata }) => !metadata.generateName && !metadata.name?.startsWith('web-'),
    );
    return hasCopy
      ? 'A new pod doesn’t have the state you want to inspect. Keep one of the originals.'
      : 'Every running `shop` pod still belongs to the ReplicaSet.';
  }
  if (!released.some(isReady)) return 'The pod that you took out isn’t running. Choose another.';
  const replicas = originals.filter((pod) => isOwned(pod) && isReady(pod)).length;
  return replicas >= wanted
    ? undefined
    : `The pod has no owner now. Waiting for its replacement: ${replicas} of 3 replicas are ready.`;
}

/**
 * True if the pod still matches a `shop` ReplicaSet's selector, so that it would be adopted again.
 */
function isSelected(view: LabView, { metadata: { labels = {} } }: Pod): boolean {
  return listObjects<ReplicaSet>(view, '/registry/replicasets/default/shop-').some(({ spec }) =>
    Object.entries(spec.selector?.matchLabels ?? {}).every(([key, value]) => labels[key] === value),
  );
}
