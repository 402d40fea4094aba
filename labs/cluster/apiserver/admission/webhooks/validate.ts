// Clusters without webhooks accept configurations that break these rules, and their saved labs must
// still open. So the rules are here, and not with the others in api/rules.
import {
  checkSelector,
  duplicate,
  invalid,
  invalidValue,
  isDnsSubdomain,
  isQualifiedName,
  required,
  type FieldError,
  type StageLog,
  type Status,
} from '../../../api/index.ts';
import { isDns1035Label } from '../../../api/dns-1035-label.ts';
import { checkWebhookService, checkWebhookUrl } from '../../../api/rules/webhook-client.ts';
import type { Task } from '../../../kernel/index.ts';
import { isBackedByPlaceholders } from '../../extensions/call-service.ts';
import type { ExtensionContext } from '../../extensions/index.ts';
import { recordValidation } from '../../registry/record-stages.ts';
import type { Admission } from '../index.ts';
import {
  describeInactive,
  targetOf,
  webhooksOf,
  type WebhookRule,
  type WebhookSpec,
} from './configurations.ts';

export const REVIEW_VERSIONS: readonly string[] = ['v1', 'v1beta1'];

const MATCH_CONDITIONS_MAX = 64;

/** The errors that saved labs without `hasFullValidation` don't get, as `field: text`. */
const LATER_ERROR = new RegExp(
  String.raw`^webhooks\[\d+\]\.(name|matchConditions|admissionReviewVersions\[|` +
    String.raw`rules\[\d+\]\.(apiVersions|resources)\[|` +
    String.raw`clientConfig\.service\.path: .*: segment\[|` +
    String.raw`clientConfig\.url: .*: (host must|user information|fragments))`,
);

/** Rejects an invalid configuration, and warns about what the lab won't do with a valid one. */
export function* checkConfiguration(
  context: ExtensionContext,
  { kind, name, object, warnings }: Admission,
  stages?: StageLog,
): Task<Status | undefined> {
  const webhooks = webhooksOf(object);
  const { hasFullValidation } = context.process.kernel.settings;
  const errors = webhooks
    .flatMap((webhook, at) => checkWebhook(webhook, `webhooks[${at}]`))
    .filter(({ field, text }) => hasFullValidation || !LATER_ERROR.test(`${field}: ${text}`));
  if (errors.length > 0) {
    recordValidation(stages, errors);
    return invalid(kind, name, errors);
  }
  for (const [at, webhook] of webhooks.entries()) {
    if (yield* isBackedByPlaceholders(context, targetOf(webhook))) {
      warnings.push(describeInactive(webhook.name));
    } else if (webhook.matchConditions?.length) {
      const what = 'is not modelled in this lab: the webhook is called as if all of them were true';
      warnings.push(`webhooks[${at}].matchConditions ${what}`);
    }
  }
  return undefined;
}

/** Source: pkg/apis/admissionregistration/validation `validateMutatingWebhook` */
function checkWebhook(webhook: WebhookSpec, at: string): FieldError[] {
  const { clientConfig, name, rules = [] } = webhook;
  const notADomain = isDnsSubdomain(name).join(',');
  return [
    ...(notADomain ? [invalidValue(`${at}.name`, name, notADomain)] : []),
    ...rules.flatMap((rule, index) => checkRule(rule, `${at}.rules[${index}]`)),
    ...checkSelector(webhook.namespaceSelector, `${at}.namespaceSelector`),
    ...checkSelector(webhook.objectSelector, `${at}.objectSelector`),
    ...(clientConfig.service
      ? checkWebhookService(clientConfig.service, `${at}.clientConfig.service`)
      : checkWebhookUrl(clientConfig.url ?? '', `${at}.clientConfig.url`)),
    ...checkMatchConditions(webhook.matchConditions, `${at}.matchConditions`),
    ...checkReviewVersions(webhook.admissionReviewVersions, `${at}.admissionReviewVersions`),
  ];
}

function checkReviewVersions(versions: readonly string[], at: string): FieldError[] {
  const seen = new Set<string>();
  const errors = versions.flatMap((version, index) => {
    const faults = seen.has(version) ? ['duplicate version'] : isDns1035Label(version);
    seen.add(version);
    return faults.map((why) => invalidValue(`${at}[${index}]`, version, why));
  });
  if (REVIEW_VERSIONS.some((version) => seen.has(version))) return errors;
  const why = `must include at least one of ${REVIEW_VERSIONS.join(', ')}`;
  return [...errors, invalidValue(at, versions, why)];
}

/** Unlike upstream, doesn't compile the expressions. */
function checkMatchConditions(
  conditions: WebhookSpec['matchConditions'] = [],
  at: string,
): FieldError[] {
  const errors: FieldError[] = [];
  if (conditions.length > MATCH_CONDITIONS_MAX) {
    const text = `Too many: ${conditions.length}: must have at most ${MATCH_CONDITIONS_MAX} items`;
    errors.push({ field: at, reason: 'FieldValueTooMany', text });
  }
  const seen = new Set<string>();
  for (const [index, { expression = '', name }] of conditions.entries()) {
    if (expression.trim() === '') errors.push(required(`${at}[${index}].expression`));
    const path = `${at}[${index}].name`;
    if (!name) errors.push(required(path));
    else {
      errors.push(...isQualifiedName(name).map((why) => invalidValue(path, name, why)));
      if (seen.has(name)) errors.push(duplicate(path, name));
      seen.add(name);
    }
  }
  return errors;
}

const listNames = {
  operations: 'operations',
  apiGroups: 'API groups',
  apiVersions: 'API versions',
};

function checkRule(rule: WebhookRule, at: string): FieldError[] {
  const errors: FieldError[] = [];
  const reject = (field: keyof WebhookRule, wildcard: string, others: string): void => {
    const why = `if '${wildcard}' is present, must not specify other ${others}`;
    errors.push(invalidValue(`${at}.${field}`, rule[field], why));
  };
  for (const field of ['operations', 'apiGroups', 'apiVersions'] as const) {
    if (rule[field].length > 1 && rule[field].includes('*')) reject(field, '*', listNames[field]);
  }
  const { apiVersions, resources } = rule;
  for (const [index, version] of apiVersions.entries()) {
    if (version === '') errors.push(required(`${at}.apiVersions[${index}]`));
  }
  errors.push(...checkEachResource(resources, `${at}.resources`));
  if (resources.length > 1 && resources.includes('*/*')) reject('resources', '*/*', 'resources');
  // Upstream looks only at the last resource that has no subresource.
  const last = resources.findLast((one) => one !== '' && !one.includes('/'));
  if (resources.includes('*') && last !== '*') {
    reject('resources', '*', 'resources without subresources');
  }
  return errors;
}

/** As upstream, notices an overlap only if the wildcard comes first. */
function checkEachResource(resources: readonly string[], at: string): FieldError[] {
  const earlier = new Set<string>();
  return resources.flatMap((entry, index) => {
    if (entry === '') return [required(`${at}[${index}]`)];
    const slash = entry.indexOf('/');
    if (slash < 0) return [];
    const wildcards = [`${entry.slice(0, slash)}/*`, `*${entry.slice(slash)}`];
    const covering = wildcards.filter((wildcard) => earlier.has(wildcard));
    earlier.add(entry);
    return covering.map((wildcard) =>
      invalidValue(
        `${at}[${index}]`,
        entry,
        `if '${wildcard}' is present, must not specify ${entry}`,
      ),
    );
  });
}
