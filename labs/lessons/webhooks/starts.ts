import { findPod } from '../kit/checks/api-objects.ts';
import { findObject } from '../kit/checks/checks.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { ensure, keyExists, type Start } from '../kit/starts/starts.ts';
import {
  API_SERVICE,
  EXCLUDE,
  POLICY_SERVER,
  SCALE_METRICS,
  STOP_WEBHOOK,
  WAIT,
  WAIT_FOR_METRICS,
} from './commands.ts';
import {
  BILLING,
  covers,
  DEFAULTS,
  findWebhook,
  isMetricsApiAvailable,
  isServing,
  isStuck,
  isUnrestricted,
  LABELS,
  podsIn,
  replicasOf,
  stuckNamespaces,
} from './queries.ts';

const DELETE_LABELS = 'kubectl delete validatingwebhookconfiguration policy --ignore-not-found';
const DELETE_BILLING = 'kubectl delete mutatingwebhookconfiguration billing --ignore-not-found';
const RESET_LABELS = `${DELETE_LABELS}; kubectl apply -f policy/validating.yaml`;

export function withoutPod(name: string): Start {
  return ensure((view) => !findPod(view, name), `kubectl delete pod ${name}`);
}

export const withoutBilling = ensure((view) => !findObject(view, BILLING), DELETE_BILLING);

/** The validating webhook may be blocking the server's pods, so it's removed first. */
export const serving = ensure(
  (view) => isServing(view, 'policy'),
  `${DELETE_LABELS}; kubectl apply -f policy/server.yaml; ` +
    `kubectl rollout restart ${POLICY_SERVER}; ` +
    `kubectl rollout status ${POLICY_SERVER} --timeout=2m`,
);

export const unrestricted = ensure(isUnrestricted, RESET_LABELS);

export const defaulting = keyExists(DEFAULTS, 'kubectl apply -f policy/mutating.yaml');

export const stopped: readonly Start[] = [
  withoutBilling,
  defaulting,
  keyExists('/registry/deployments/policy/policy-webhook', 'kubectl apply -f policy/server.yaml'),
  unrestricted,
  ensure((view) => podsIn(view, 'policy').length === 0, STOP_WEBHOOK),
];

export const recovered: readonly Start[] = [
  withoutBilling,
  serving,
  defaulting,
  ensure((view) => {
    const webhook = findWebhook(view, LABELS);
    return webhook !== undefined && !covers(view, webhook, 'policy');
  }, `${RESET_LABELS}; ${EXCLUDE}`),
];

export const metricsAvailable = ensure(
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

export const withoutDefaulting = ensure(
  (view) => !findObject(view, DEFAULTS),
  'kubectl delete -f policy/mutating.yaml',
);

export const scaledUp = ensure(
  (view) => replicasOf(view, 'policy', 'policy-webhook') === 2,
  `kubectl scale ${POLICY_SERVER} --replicas=2; sleep 5`,
);

export const nothingStuck = ensure((view) => stuckNamespaces(view).length === 0, 'sleep 65');

export const namespaceStuck = ensure(
  isStuck,
  `kubectl apply -f metrics-server.yaml; ${SCALE_METRICS}=0; ` +
    `${WAIT}=condition=Available=false ${API_SERVICE}; ` +
    'kubectl get namespace staging || kubectl create namespace staging; ' +
    'kubectl delete namespace staging --wait=false; sleep 10',
);

export const unblocked = ensure(
  (view) => isServing(view, 'policy') || !findObject(view, LABELS),
  DELETE_LABELS,
);

export const billingDeadlocked = ensure(
  isBillingDeadlocked,
  `${DELETE_BILLING}; ` +
    'kubectl delete deployment billing-webhook -n billing --ignore-not-found; ' +
    'sleep 5; kubectl apply -f billing.yaml; sleep 5',
);
