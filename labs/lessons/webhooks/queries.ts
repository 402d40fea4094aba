/* What the checks and the starting states need to know about webhooks and the metrics API. */
import { asSelector, matchesLabels, type KubeObject, type Pod } from '../../cluster/api/index.ts';
import type { WebhookSpec } from '../../cluster/apiserver/admission/webhooks/configurations.ts';
import type { Scene } from '../../observers/scene-shape.ts';
import type { WebhookView } from '../../observers/state/api-server-shape.ts';
import { isReady, listObjects, readObject } from '../kit/checks/api-objects.ts';
import { findObject, podsNamed } from '../kit/checks/checks.ts';
import type { LabView } from '../kit/definition/lesson.ts';

export const LABELS = '/registry/validatingwebhookconfigurations/policy';
export const DEFAULTS = '/registry/mutatingwebhookconfigurations/policy';
export const BILLING = '/registry/mutatingwebhookconfigurations/billing';
export const METRICS_API = '/registry/apiservices/v1beta1.metrics.k8s.io';

interface WithConditions extends KubeObject {
  readonly status?: { readonly conditions?: readonly { type: string; status: string }[] };
}

export function findWebhook(view: LabView, key: string): WebhookSpec | undefined {
  return readObject<{ webhooks?: WebhookSpec[] }>(view, key)?.webhooks?.[0];
}

/** Whether the webhook's `namespaceSelector` selects a namespace, which needn't exist yet. */
export function covers(view: LabView, webhook: WebhookSpec, namespace: string): boolean {
  const labels = findObject(view, `/registry/namespaces/${namespace}`)?.metadata.labels;
  const selector = asSelector(webhook.namespaceSelector ?? {});
  return matchesLabels(selector, labels ?? { 'kubernetes.io/metadata.name': namespace });
}

export function podsIn(view: LabView, namespace: string): readonly Pod[] {
  return listObjects<Pod>(view, `/registry/pods/${namespace}/`);
}

export function isServing(view: LabView, namespace: string): boolean {
  return podsIn(view, namespace).some(
    (pod) => pod.metadata.labels?.['app'] === `${namespace}-webhook` && isReady(pod),
  );
}

export function replicasOf(view: LabView, namespace: string, name: string): unknown {
  return findObject(view, `/registry/deployments/${namespace}/${name}`)?.spec?.['replicas'];
}

/** Each API server's last call to a webhook, now and at the end of every command. */
export function callsTo({ commands, scene }: LabView, name: string): WebhookView[] {
  const callsIn = (one: Scene): WebhookView[] =>
    podsNamed(one, 'kube-apiserver').flatMap(({ apiserver }) => apiserver?.webhooks ?? []);
  return [...commands.map((command) => command.scene), scene]
    .flatMap(callsIn)
    .filter((call) => call.name === name);
}

function hasCondition(object: WithConditions | undefined, type: string): boolean {
  const condition = object?.status?.conditions?.find((one) => one.type === type);
  return condition?.status === 'True';
}

export function isMetricsApiAvailable(view: LabView): boolean {
  return hasCondition(readObject<WithConditions>(view, METRICS_API), 'Available');
}

/** The namespaces whose deletion is waiting for discovery. */
export function stuckNamespaces(view: LabView): string[] {
  return listObjects<WithConditions>(view, '/registry/namespaces/')
    .filter((namespace) => hasCondition(namespace, 'NamespaceDeletionDiscoveryFailure'))
    .map(({ metadata }) => metadata.name ?? '');
}

export const hasNoPods = (view: LabView): boolean => podsIn(view, 'policy').length === 0;

export function failsClosed(view: LabView, namespace = 'default'): boolean {
  const webhook = findWebhook(view, LABELS);
  return webhook?.failurePolicy === 'Fail' && covers(view, webhook, namespace);
}

/** The validating webhook is as its manifest has it: it fails closed, in every namespace. */
export const isUnrestricted = (view: LabView): boolean =>
  failsClosed(view) && failsClosed(view, 'policy');

export function isDeadlocked(view: LabView): boolean {
  const wantsPods = Boolean(replicasOf(view, 'policy', 'policy-webhook'));
  return wantsPods && hasNoPods(view) && failsClosed(view, 'policy');
}

export function isStuck(view: LabView): boolean {
  const isDown = findObject(view, METRICS_API) !== undefined && !isMetricsApiAvailable(view);
  return isDown && stuckNamespaces(view).length > 0;
}
