/* What runs on the workers: the replicas of `shop`, and the kubelets. */
import type { Scene } from '../../observers/scene-shape.ts';
import { findObject } from '../kit/checks/checks.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { ensure } from '../kit/starts/starts.ts';
import { anyOf, facts, look, output, waitUntil, type Fact } from '../kit/tasks/index.ts';

/** How many replicas of `shop` run on each worker that has any. */
function countReplicas({ machines }: Scene): number[] {
  const groups = machines.flatMap(({ userPods = [] }) => userPods);
  return groups.filter(({ name }) => name === 'shop').map(({ count }) => count);
}

export const isSpread = ({ scene }: LabView): boolean => countReplicas(scene).length > 1;

export const spreadOut = waitUntil(isSpread, (view) =>
  !isSpread(view) && countReplicas(view.scene).some((count) => count >= 3)
    ? 'All replicas are on one worker. Delete the pods so that they spread over both.'
    : undefined,
);

/** After an eviction, all replicas are on one worker. Recreating them spreads them over both. */
export const spread = ensure(
  isSpread,
  'kubectl delete deployment shop --ignore-not-found; ' +
    'kubectl create deployment shop --image=nginx --replicas=3; sleep 10',
);

/** Deletes `shop` unless it runs on both workers, so that the solution can create it again. */
export const noUnspreadDeployment = ensure(
  (view) => isSpread(view) || findObject(view, '/registry/deployments/default/shop') === undefined,
  'kubectl delete deployment shop; sleep 5',
);

const available: Fact = {
  what: 'that all three are ready',
  shows: /\b3\/3\b|\b3 (available|Running)|(ready|available)Replicas"?: 3|successfully rolled out/,
  field: /(ready|available)Replicas/,
};

export const seeRunning = anyOf(
  look('pods/shop-*', facts.podStatus),
  look('deployments/shop', available),
  look('replicasets/shop-*', { ...available, shows: /\b3 +3 +3\b|3 Running|readyReplicas"?: 3/ }),
);

export const seeKubelet = anyOf(
  output({
    by: /systemctl .*\b(status|is-active|show|cat)\b|(journalctl|pgrep) /,
    on: 'worker-1',
    about: [/\bkubelet\b/, 'That wasn’t about the kubelet. Its unit is `kubelet`.'],
    what: 'the kubelet',
    shows: /kubelet|\bactive\b|^\d+$/m,
  }),
  output({
    by: /ps |systemctl( list-units|$)/,
    on: 'worker-1',
    what: 'the kubelet',
    shows: /kubelet/,
  }),
);
