/* Checks for the steps about admission webhooks. */
import type { Pod } from '../../cluster/api/index.ts';
import { findStarts, matches } from '../kit/checks/programs.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import {
  anyOf,
  condition,
  exists,
  look,
  otherTarget,
  output,
  provided,
  replicas,
  sent,
  shownBy,
  waitUntil,
  type Fact,
  type RunCheck,
  type StateCheck,
} from '../kit/tasks/index.ts';
import {
  covers,
  failsClosed,
  findWebhook,
  isServing,
  LABELS,
  podsIn,
  replicasOf,
} from './queries.ts';
import { checkSafe } from './safety.ts';

export const VALIDATING = 'validatingwebhookconfigurations/policy';
/** The status with which the policy server denies a pod. */
export const DENIED = 403;

const FAILED_CALL = /failed\s+calling\s+webhook/;
const READER = '(grep|cat|less|more|head|tail|sed|awk|yq) ';
const AGAIN = 'Delete it, and create it again.';

export function admitsPodsIn(namespace: string): StateCheck {
  return condition(
    'no webhook blocking new pods',
    (view) => !failsClosed(view, namespace) || isServing(view, 'policy'),
  );
}

export function refusedPod(
  name: string,
  status: number,
  body: RegExp,
  otherwise: string,
): RunCheck {
  return sent('create', `pods/${name}`, { status, body: [body, otherwise] });
}

/** A pod that the reader gave no `team` label, and that got this one, or none. */
export function podWithTeam(name: string, team: string | undefined): StateCheck {
  return exists<Pod>(`pods/${name}`, ({ metadata }) => {
    const actual = metadata.labels?.['team'];
    if (actual === team) return undefined;
    return actual === undefined
      ? `\`${name}\` didn’t go through the mutating webhook. ${AGAIN}`
      : otherTarget(`\`${name}\` has a \`team\` label. Delete it, and create it without one.`);
  });
}

/** A Deployment is scaled to zero, that has had its effect, and it stays that way. */
export function scaledToZero(
  namespace: string,
  name: string,
  isDown: (view: LabView) => boolean,
): StateCheck[] {
  const holds = (view: LabView) => (replicasOf(view, namespace, name) ? undefined : 'done');
  return [{ ...replicas(`${namespace}:deployments/${name}`, 0), holds }, waitUntil(isDown)];
}

export function failurePolicy(policy: 'Fail' | 'Ignore'): StateCheck {
  const isSet = (view: LabView): boolean => findWebhook(view, LABELS)?.failurePolicy === policy;
  return {
    ...exists(VALIDATING, (_, view) => (isSet(view) ? undefined : '')),
    holds: (view) => (isSet(view) ? 'done' : undefined),
  };
}

export const readConfiguration = output({
  by: new RegExp(`${READER}.*\\.yaml|kubectl (get|describe) .*(webhookconf|ing\\.yaml)`, 'i'),
  about: [/validating/i, 'That isn’t the validating webhook’s configuration.'],
  what: 'the webhook’s settings',
  shows: /failurePolicy|Failure Policy/,
});

export const teamLabel: Fact = {
  what: 'its `team` label',
  shows: /\bunassigned\b/,
  tip: 'Add `--show-labels`.',
};

export const askedForHealth = output({
  by: /kubectl get .*--raw|(curl|wget) .*:6443/,
  about: [/\/(ready|live|health)z/, 'That isn’t a health check. Ask for `/readyz`.'],
  what: 'the API server’s health',
  shows: /ok\b|check passed/,
});

export const foundCause = output({
  by: /kubectl (get|describe|events)\b/,
  what: 'why the pods are missing',
  shows: FAILED_CALL,
  tip: 'Look at the events in `policy`.',
});

/** A look that also shows the cause is left to the next task, which then completes both. */
export const lookedAtPods = provided(
  (program) => (FAILED_CALL.test(program.output + shownBy(program)) ? '' : undefined),
  anyOf(
    sent('get', 'policy:pods'),
    look('policy:deployments/policy-webhook'),
    look('policy:replicasets/policy-webhook-*', undefined, { isAnyEnough: true }),
  ),
);

export const savedCopy = provided(
  (program, view) => {
    if (!matches(program, /kubectl get .*--output=(yaml|json)\b/)) {
      return 'That output can’t be applied again. Add `-o yaml`.';
    }
    const isSaved = !shownBy(program).includes('webhooks') || findStarts(view, /tee /).length > 0;
    return isSaved ? undefined : 'That only printed it. Redirect the output to a file.';
  },
  sent('get', VALIDATING),
);

export const excluded = exists(VALIDATING, (_, view) => {
  const webhook = findWebhook(view, LABELS);
  const left = ['policy', 'kube-system'].filter((one) => !webhook || covers(view, webhook, one));
  if (left.length === 0) return undefined;
  return left.length === 2 ? '' : `The webhook must skip \`${left[0]}\` too.`;
});

export function checkRecover(view: LabView): string | undefined {
  const webhook = findWebhook(view, LABELS);
  if (webhook) return checkSafe(view, webhook, 'policy');
  return 'The validating webhook isn’t registered. Apply `policy/validating.yaml`.';
}

const labels: Fact = {
  what: 'which pods lack that label',
  shows: /LABELS|TEAM|Labels:|labels"?:/,
  field: /labels/,
  tip: "Select them with `-l '!team'`.",
};

export const foundUnlabeled = provided(
  (program, view) => {
    const unlabeled = podsIn(view, 'default').filter(({ metadata }) => !metadata.labels?.['team']);
    const text = program.output + shownBy(program);
    const hasOne = unlabeled.some(({ metadata }) => text.includes(metadata.name!));
    return hasOne || unlabeled.length === 0 ? undefined : 'That leaves out the unlabeled pods.';
  },
  anyOf(
    look('pods', labels),
    provided(
      ({ command }) => (/--selector=!\s*team\b/.test(command) ? undefined : ''),
      look('pods'),
    ),
  ),
);
