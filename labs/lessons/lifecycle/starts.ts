/* The states that this lab's steps start in. */
import type { Pod } from '../../cluster/api/index.ts';
import { findPod, isReady } from '../kit/checks/api-objects.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { ensure, keyExists, type Start } from '../kit/starts/starts.ts';

export const PAGES = '/usr/share/nginx/html';
export const MOVE_PAGE = `kubectl exec shop -- mv ${PAGES}/index.html /tmp/`;

export function isBlocked(view: LabView): boolean {
  const shop = findPod(view, 'shop');
  return shop?.spec.initContainers !== undefined && shop.status?.phase === 'Pending';
}

export const blocked = ensure(
  isBlocked,
  'kubectl delete pod shop --now --ignore-not-found; kubectl apply -f shop.yaml; sleep 5',
);

export const withoutPage = ensure(
  (view) => !isReady(findPod(view, 'shop')),
  `${MOVE_PAGE}; sleep 20`,
);

export function isRunning(pod: Pod | undefined): boolean {
  return pod?.status?.phase === 'Running' && !pod.metadata.deletionTimestamp;
}

export function absent(name: string): Start {
  return ensure((view) => !findPod(view, name), `kubectl delete pod ${name} --now`);
}

/** Starting state: the pod and the Service in `NAME.yaml` exist, and the pod works. */
export function serving(name: string, isWorking = isReady): Start[] {
  const apply = `kubectl apply -f ${name}.yaml`;
  const recreate =
    `kubectl delete pod ${name} --now --ignore-not-found; ${apply}; ` +
    `kubectl wait --for=condition=Ready pod/${name} --timeout=2m`;
  return [
    ensure((view) => isWorking(findPod(view, name)), recreate),
    keyExists(`/registry/services/specs/default/${name}`, apply),
  ];
}
