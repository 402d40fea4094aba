/* Part 1: the steps about admission webhooks. */
import type { Event } from '../../cluster/api/index.ts';
import type { WebhookSpec } from '../../cluster/apiserver/admission/webhooks/configurations.ts';
import { listObjects } from '../kit/checks/api-objects.ts';
import { ranOnce, setUp, type Checklist, type Task } from '../kit/checklists/index.ts';
import { added, holds, optional } from '../kit/checklists/tasks.ts';
import type { Check, LabView, ProgramRun } from '../kit/definition/lesson.ts';
import { failed, ran, requested } from '../kit/checks/programs.ts';
import {
  callsTo,
  covers,
  DEFAULTS,
  findWebhook,
  isServing,
  LABELS,
  podsIn,
  replicasOf,
} from './queries.ts';
import { checkSafe } from './safety.ts';

const VALIDATOR = 'labels.example.com';
const NOT_REGISTERED = 'The validating webhook isn’t registered. Apply `policy/validating.yaml`.';
const CREATE_POD = /kubectl (run|create|apply) /;

const isRegistered = (key: string): Task =>
  optional(holds((view) => findWebhook(view, key) !== undefined));
const policyOf = (view: LabView): string | undefined => findWebhook(view, LABELS)?.failurePolicy;
const requires: Check = (view) => (findWebhook(view, LABELS) ? undefined : NOT_REGISTERED);
const printed = (pattern: RegExp): Task => added(ranOnce(({ output }) => pattern.test(output)));

export const validate: Checklist = {
  tasks: [isRegistered(LABELS), { check: checkValidate }, printed(/failurePolicy|Failure Policy/)],
};

export const mutate: Checklist = {
  tasks: [isRegistered(DEFAULTS), { check: checkMutate }, printed(/team(=|: )unassigned/)],
};

export const failClosed: Checklist = {
  requires,
  tasks: [
    setUp(
      (view) => (podsIn(view, 'policy').length === 0 ? undefined : ''),
      (_, view) => replicasOf(view, 'policy', 'policy-webhook') === 0,
    ),
    { check: checkFailClosed },
    added(ranOnce((one) => requested(one, /^GET \/(ready|live|health)z/))),
  ],
};

export const failOpen: Checklist = {
  requires,
  tasks: [
    optional(holds((view) => policyOf(view) === 'Ignore')),
    holds(hasSlippedIn, (view) =>
      isServing(view, 'policy') ? 'The webhook is running. Scale `policy-webhook` to zero.' : '',
    ),
    holds((view) => hasSlippedIn(view) && policyOf(view) === 'Fail'),
  ],
};

export const deadlock: Checklist = {
  tasks: [
    { check: checkDeadlock },
    added(
      optional(
        ranOnce(
          (one) =>
            ran(one, /kubectl get /) &&
            /No resources found in policy|policy-webhook\S* +(0\/2|2 +0)/.test(one.output),
        ),
      ),
    ),
    printed(/Error creating:.*failed calling webhook|ReplicaFailure/),
  ],
};

export const recover: Checklist = {
  requires,
  tasks: [
    optional(ranOnce((one) => ran(one, /kubectl get validatingwebhook.*--output=(yaml|json)\b/))),
    setUp((view) => {
      const webhook = findWebhook(view, LABELS);
      return webhook && !covers(view, webhook, 'policy') ? undefined : '';
    }),
    { check: checkRecover },
    added(holds(hasListedLabels)),
  ],
};

/** An earlier step also looks at labels, which mustn't tick off the repair. */
function hasListedLabels(view: LabView): boolean {
  const changed = view.programs.findLastIndex((one) =>
    requested(one, /^(POST|PUT|PATCH) .*validatingwebhook/),
  );
  const isListed = (one: ProgramRun): boolean =>
    ran(one, /kubectl get .*--(selector=.*team|show-labels|label-columns)/) &&
    one.output.includes('web-1');
  return checkRecover(view) === undefined && view.programs.slice(changed + 1).some(isListed);
}

function hasSlippedIn(view: LabView): boolean {
  const hasUnlabeled = podsIn(view, 'default').some(
    ({ metadata: { labels, name = '' } }) => !name.startsWith('web-') && !labels?.['team'],
  );
  return hasUnlabeled && hasFailedUnder(view, 'Ignore');
}

function checkValidate(view: LabView): string | undefined {
  const calls = callsTo(view, VALIDATOR);
  if (calls.some(({ lastOutcome }) => lastOutcome === 'denied')) return undefined;
  if (!findWebhook(view, LABELS)) return NOT_REGISTERED;
  return findWebhook(view, DEFAULTS)
    ? 'The mutating webhook adds the label, so nothing is denied. Delete its configuration for now.'
    : '';
}

function checkMutate(view: LabView): string | undefined {
  const calls = callsTo(view, 'defaults.example.com');
  if (calls.some(({ lastOutcome }) => lastOutcome === 'patched')) return undefined;
  return findWebhook(view, DEFAULTS)
    ? ''
    : 'The mutating webhook isn’t registered. Apply `policy/mutating.yaml`.';
}

function hasFailedUnder(view: LabView, policy: WebhookSpec['failurePolicy']): boolean {
  return callsTo(view, VALIDATOR).some(
    ({ failurePolicy, lastOutcome }) => lastOutcome === 'failed' && failurePolicy === policy,
  );
}

function checkFailClosed(view: LabView): string | undefined {
  const isRejected = view.programs.some(
    (program) =>
      failed(program, CREATE_POD) &&
      hasFailedUnder({ scene: program.scene, commands: [], programs: [] }, 'Fail'),
  );
  if (isRejected) return undefined;
  const webhook = findWebhook(view, LABELS);
  if (!webhook) return NOT_REGISTERED;
  if (webhook.failurePolicy !== 'Fail') return 'Set the failure policy back to `Fail`.';
  return isServing(view, 'policy')
    ? 'The webhook is still running. Scale `policy-webhook` to zero.'
    : '';
}

function checkDeadlock(view: LabView): string | undefined {
  const events = listObjects<Event>(view, '/registry/events/policy/');
  if (events.some(({ message }) => message?.includes('failed calling webhook'))) return undefined;
  const webhook = findWebhook(view, LABELS);
  if (!webhook) return NOT_REGISTERED;
  if (webhook.failurePolicy !== 'Fail') return 'Set the failure policy back to `Fail` first.';
  if (!covers(view, webhook, 'policy')) {
    return 'The webhook skips `policy`. Run `kubectl replace -f policy/validating.yaml`.';
  }
  return isServing(view, 'policy')
    ? 'The webhook is running. Scale it to zero, wait for its pods to go, then scale it up.'
    : '';
}

function checkRecover(view: LabView): string | undefined {
  const webhook = findWebhook(view, LABELS);
  return webhook ? checkSafe(view, webhook, 'policy') : NOT_REGISTERED;
}
