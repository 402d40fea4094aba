import type { LabView } from '../kit/definition/lesson.ts';
import { BILLING, callsTo, covers, findWebhook, podsIn } from './queries.ts';
import { checkSafe } from './safety.ts';

export function checkYourTurn(view: LabView): string | undefined {
  const webhook = findWebhook(view, BILLING);
  if (!webhook) return 'The add-on’s webhook isn’t registered. Apply `billing.yaml`.';
  const problem = checkSafe(view, webhook, 'billing');
  if (problem) return problem;
  if (covers(view, webhook, 'policy')) {
    return 'Keep `policy` excluded, or the two webhooks could block each other’s pods.';
  }
  const isCalled = callsTo(view, webhook.name).some(({ lastOutcome }) => lastOutcome === 'patched');
  const isLabelled = podsIn(view, 'default').some(
    ({ metadata }) => metadata.labels?.['cost-center'],
  );
  return isCalled && isLabelled
    ? undefined
    : 'The webhook is running. Create a pod in `default`, and let the webhook label it.';
}
