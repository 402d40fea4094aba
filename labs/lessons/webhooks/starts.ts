import { findPod } from '../kit/checks/api-objects.ts';
import { findObject } from '../kit/checks/checks.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { ensure, keyExists, type Start } from '../kit/starts/starts.ts';
import {
  BILLING,
  covers,
  DEFAULTS,
  findWebhook,
  isMetricsApiAvailable,
  isServing,
  LABELS,
  podsIn,
  replicasOf,
  stuckNamespaces,
} from './queries.ts';
import { EXCLUDE, POLICY_SERVER, SCALE_METRICS, STOP_WEBHOOK, WAIT_FOR_METRICS } from './steps.ts';

const DELETE_LABELS = 'kubectl delete validatingwebhookconfiguration policy --ignore-not-found';
const DELETE_BILLING = 'kubectl delete mutatingwebhookconfiguration billing --ignore-not-found';
const RESET_LABELS = `${DELETE_LABELS}; kubectl apply -f policy/validating.yaml`;

function withoutPod(name: string): Start {
  return ensure((view) => !findPod(view, name), `kubectl delete pod ${name}`);
}

const withoutBilling = ensure((view) => !findObject(view, BILLING), DELETE_BILLING);

/** The validating webhook may be blocking the server's pods, so it's removed first. */
const serving = ensure(
  (view) => isServing(view, 'policy'),
  `${DELETE_LABELS}; kubectl apply -f policy/server.yaml; ` +
    `kubectl rollout restart ${POLICY_SERVER}; ` +
    `kubectl rollout status ${POLICY_SERVER} --timeout=2m`,
);

/** The validating webhook is as its manifest has it: it fails closed, in every namespace. */
const unrestricted = ensure((view) => {
  const webhook = findWebhook(view, LABELS);
  if (webhook?.failurePolicy !== 'Fail') return false;
  return ['default', 'policy'].every((namespace) => covers(view, webhook, namespace));
}, RESET_LABELS);

const defaulting = keyExists(DEFAULTS, 'kubectl apply -f policy/mutating.yaml');

const stopped: readonly Start[] = [
  withoutBilling,
  defaulting,
  keyExists('/registry/deployments/policy/policy-webhook', 'kubectl apply -f policy/server.yaml'),
  unrestricted,
  ensure((view) => podsIn(view, 'policy').length === 0, STOP_WEBHOOK),
];

const recovered: readonly Start[] = [
  withoutBilling,
  serving,
  defaulting,
  ensure((view) => {
    const webhook = findWebhook(view, LABELS);
    return webhook !== undefined && !covers(view, webhook, 'policy');
  }, `${RESET_LABELS}; ${EXCLUDE}`),
];

const metricsAvailable = ensure(
  isMetricsApiAvailable,
  `kubectl apply -f metrics-server.yaml; ${SCALE_METRICS}=1; ${WAIT_FOR_METRICS}`,
);

function isBillingDeadlocked(view: LabView): boolean {
  const webhook = findWebhook(view, BILLING);
  return (
    webhook?.failurePolicy === 'Fail' &&
    (webhook.rules ?? []).length > 0 &&
    ['default', 'billing'].every((namespace) => covers(view, webhook, namespace)) &&
    replicasOf(view, 'billing', 'billing-webhook') === 2 &&
    podsIn(view, 'billing').length === 0
  );
}

export const starts: Readonly<Record<string, readonly Start[]>> = {
  validate: [
    withoutBilling,
    serving,
    ensure((view) => !findObject(view, DEFAULTS), 'kubectl delete -f policy/mutating.yaml'),
    withoutPod('one'),
  ],
  mutate: [withoutBilling, serving, unrestricted, withoutPod('one')],
  'fail-closed': [withoutBilling, serving, defaulting, unrestricted, withoutPod('two')],
  'fail-open': [...stopped, withoutPod('two')],
  deadlock: stopped,
  recover: [
    ...stopped,
    ensure(
      (view) => replicasOf(view, 'policy', 'policy-webhook') === 2,
      `kubectl scale ${POLICY_SERVER} --replicas=2; sleep 5`,
    ),
  ],
  aggregate: recovered,
  discovery: [
    ...recovered,
    metricsAvailable,
    ensure((view) => stuckNamespaces(view).length === 0, 'sleep 65'),
  ],
  available: [
    ...recovered,
    ensure(
      (view) => replicasOf(view, 'kube-system', 'metrics-server') !== undefined,
      `kubectl apply -f metrics-server.yaml; ${SCALE_METRICS}=0`,
    ),
  ],
  'your-turn': [
    ensure((view) => isServing(view, 'policy') || !findObject(view, LABELS), DELETE_LABELS),
    withoutPod('three'),
    ensure(
      isBillingDeadlocked,
      `${DELETE_BILLING}; ` +
        'kubectl delete deployment billing-webhook -n billing --ignore-not-found; ' +
        'sleep 5; kubectl apply -f billing.yaml; sleep 5',
    ),
  ],
};
