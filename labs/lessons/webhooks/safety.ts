/* Whether a webhook enforces its policy, and can recover from losing its pods. */
import type { WebhookSpec } from '../../cluster/apiserver/admission/webhooks/configurations.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { covers, isServing, replicasOf } from './queries.ts';

/** Says why a webhook no longer enforces its policy on application pods. */
function findGap(view: LabView, webhook: WebhookSpec): string | undefined {
  const has = (list: readonly string[], one: string): boolean =>
    list.includes(one) || list.includes('*');
  const matchesPods = webhook.rules?.some(
    ({ apiGroups, operations, resources }) =>
      has(apiGroups, '') && has(operations, 'CREATE') && has(resources, 'pods'),
  );
  if (!matchesPods) return 'The webhook’s `rules` no longer match new pods.';
  if (!covers(view, webhook, 'default')) return 'The webhook no longer covers `default`.';
  if (!covers(view, webhook, 'a-new-namespace')) {
    return 'The webhook wouldn’t cover a new namespace. List the ones to skip, with `NotIn`.';
  }
  const { matchExpressions = [], matchLabels = {} } = webhook.objectSelector ?? {};
  if (matchExpressions.length + Object.keys(matchLabels).length > 0) {
    return 'With an `objectSelector`, anyone can skip the webhook by labelling a pod. Remove it.';
  }
  return webhook.failurePolicy === 'Fail'
    ? undefined
    : 'With `Ignore`, pods get in unchecked whenever the webhook is down. Finish with `Fail`.';
}

/** Says what's left to do for a webhook whose server runs in `namespace`. */
export function checkSafe(
  view: LabView,
  webhook: WebhookSpec,
  namespace: string,
): string | undefined {
  const gap = findGap(view, webhook);
  if (gap) return gap;
  const isUp = isServing(view, namespace);
  if (covers(view, webhook, namespace)) {
    return isUp
      ? 'The webhook is running, but it would block its own pods again after the next outage.'
      : 'The webhook has no pods, and none can be created.';
  }
  if (covers(view, webhook, 'kube-system')) return 'The webhook must skip `kube-system` too.';
  if (isUp) return undefined;
  return replicasOf(view, namespace, `${namespace}-webhook`)
    ? 'The webhook has no ready pod yet. If its ReplicaSet is backing off, restart the rollout.'
    : `The Deployment \`${namespace}-webhook\` is missing, or scaled to zero.`;
}
