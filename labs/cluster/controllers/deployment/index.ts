/**
 * The Deployment controller rolls out new versions of a pod template.
 *
 * It doesn't create pods. It keeps one ReplicaSet for each version of the template, and sets their
 * replica counts. During a rollout it scales the new ReplicaSet up and the old ones down in steps
 * (`rollout.ts`), staying within `maxUnavailable` and `maxSurge`. If only `replicas` changes, it
 * scales the ReplicaSets proportionally (`scaling.ts`). Old ReplicaSets are kept at zero replicas
 * as the history for `kubectl rollout undo` (`revision.ts`).
 *
 * Source: pkg/controller/deployment/
 */
import { deploymentKind, podKind, replicaSetKind, type Pod } from '../../api/index.ts';
import {
  candidatesOf,
  claim,
  defineController,
  on,
  ownerKey,
  watch,
  type ControllerContext,
} from '../../client/controller/index.ts';
import { inKeyOrder } from '../../client/informer/lister.ts';
import { Rollout } from './rollout.ts';

export const deploymentController = defineController({
  name: 'deployment-controller',
  account: 'deployment-controller',
  for: deploymentKind,
  owns: [replicaSetKind],
  adopts: true,
  watches: [watch(podKind, recreatingDeployment, on('delete'))],
  workers: 5,
  *reconcile(deployment, context) {
    const candidates = candidatesOf(context, replicaSetKind).sort(inKeyOrder);
    const sets = yield* claim(context, replicaSetKind, candidates);
    return { requeueAfterUs: yield* new Rollout(context, deployment, sets).step() };
  },
});

/**
 * Maps a deleted pod to its Deployment, if that Deployment uses the Recreate strategy and so is
 * waiting for its old pods to go.
 */
function recreatingDeployment(pod: Pod, { informers }: ControllerContext): string[] {
  const sets = informers.of(replicaSetKind).lister;
  const deployments = informers.of(deploymentKind).lister;
  const set = sets.get(ownerKey(pod, replicaSetKind, sets) ?? '');
  const key = set && ownerKey(set, deploymentKind, deployments);
  return key && deployments.get(key)?.spec.strategy?.type === 'Recreate' ? [key] : [];
}
