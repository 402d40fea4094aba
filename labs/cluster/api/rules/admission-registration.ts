import { duplicate, invalidValue, required, type FieldError } from '../field-error.ts';
import type { KindRules } from '../kind.ts';
import { formatSelector, type MetaSelector } from '../meta-selector.ts';
import { isDnsSubdomain } from '../name-rule.ts';
import type { KubeObject } from '../object.ts';
import {
  column,
  countAt,
  countColumn,
  defineRules,
  expandPath,
  fieldColumn,
  read,
  type PathRules,
} from './paths.ts';
import { checkWebhookUrl } from './webhook-client.ts';

const failurePolicies = ['Fail', 'Ignore'];

const TIMEOUT_SECONDS_MAX = 30;

function matchWords(at: string, rules: string): Record<string, readonly string[]> {
  return {
    [`${at}.${rules}[].operations[]`]: ['*', 'CONNECT', 'CREATE', 'DELETE', 'UPDATE'],
    [`${at}.${rules}[].scope`]: ['*', 'Cluster', 'Namespaced'],
    [`${at}.matchPolicy?`]: ['Equivalent', 'Exact'],
  };
}

function matchDefaults(at: string): Record<string, unknown> {
  return {
    [`${at}.matchPolicy`]: 'Equivalent',
    [`${at}.namespaceSelector`]: {},
    [`${at}.objectSelector`]: {},
    [`${at}.resourceRules[].scope`]: '*',
  };
}

export function webhookRules(defaults: PathRules['defaults'] = {}): KindRules {
  const ofRules = ['operations', 'apiGroups', 'apiVersions', 'resources'];
  return defineRules({
    columns: [countColumn('Webhooks', 'webhooks')],
    defaults: {
      ...matchDefaults('webhooks[]'),
      'webhooks[].failurePolicy': 'Fail',
      'webhooks[].timeoutSeconds': 10,
      'webhooks[].rules[].scope': '*',
      'webhooks[].clientConfig.service.port': 443,
      ...defaults,
    },
    required: ['webhooks[].name', ...ofRules.map((field) => `webhooks[].rules[].${field}`)],
    words: {
      ...matchWords('webhooks[]', 'rules'),
      'webhooks[].reinvocationPolicy?': ['IfNeeded', 'Never'],
      'webhooks[].failurePolicy': failurePolicies,
      'webhooks[].sideEffects?': ['None', 'NoneOnDryRun'],
    },
    validate: (object) =>
      expandPath(object, 'webhooks[]').flatMap((at) => checkWebhook(object, at)),
  });
}

function checkWebhook(object: KubeObject, at: string): FieldError[] {
  const has = (field: string): boolean => read(object, `${at}.${field}`) !== undefined;
  const name = read(object, `${at}.name`);
  const errors: FieldError[] = [];
  if (name && name.split('.').length < 3) {
    const tooShort = 'should be a domain with at least three segments separated by dots';
    const why = isDnsSubdomain(name).join(',') || tooShort;
    errors.push(invalidValue(`${at}.name`, name, why));
  }
  const first = expandPath(object, 'webhooks[]').find(
    (one) => read(object, `${one}.name`) === name,
  );
  if (name && first !== at) errors.push(duplicate(`${at}.name`, name));
  const seconds = read<number>(object, `${at}.timeoutSeconds`)!;
  if (seconds < 1 || seconds > TIMEOUT_SECONDS_MAX) {
    const why = `the timeout value must be between 1 and ${TIMEOUT_SECONDS_MAX} seconds`;
    errors.push(invalidValue(`${at}.timeoutSeconds`, seconds, why));
  }
  const url = read(object, `${at}.clientConfig.url`);
  if (url !== undefined && !/^https:/i.test(url)) {
    errors.push(...checkWebhookUrl(url, `${at}.clientConfig.url`));
  }
  if (!has('sideEffects'))
    errors.push(required(`${at}.sideEffects`, 'must specify one of None, NoneOnDryRun'));
  if (has('clientConfig.url') === has('clientConfig.service')) {
    errors.push(required(`${at}.clientConfig`, 'exactly one of url or service is required'));
  }
  if (countAt(object, `${at}.admissionReviewVersions`) === 0) {
    errors.push(required(`${at}.admissionReviewVersions`, 'must specify one of v1, v1beta1'));
  }
  return errors;
}

const paramKindColumn = column('ParamKind', (policy) => {
  const found = read<Record<string, string>>(policy, 'spec.paramKind');
  return found ? `${found['apiVersion']}/${found['kind']}` : '<unset>';
});
const policyDefaults = { 'spec.failurePolicy': 'Fail', ...matchDefaults('spec.matchConstraints') };
const policyWords = {
  'spec.failurePolicy': failurePolicies,
  ...matchWords('spec.matchConstraints', 'resourceRules'),
};

export const validatingPolicyRules = defineRules({
  columns: [countColumn('Validations', 'spec.validations'), paramKindColumn],
  defaults: policyDefaults,
  required: ['spec.matchConstraints', 'spec.validations[].expression'],
  words: policyWords,
  validate: (policy) => {
    const fields = ['spec.validations', 'spec.auditAnnotations'];
    if (fields.some((field) => countAt(policy, field) > 0)) return [];
    const why = 'validations or auditAnnotations must contain at least one item';
    return fields.map((field) => required(field, why));
  },
});

export const mutatingPolicyRules = defineRules({
  columns: [countColumn('Mutations', 'spec.mutations'), paramKindColumn],
  defaults: policyDefaults,
  required: ['spec.matchConstraints', 'spec.mutations'],
  words: {
    ...policyWords,
    'spec.reinvocationPolicy': ['IfNeeded', 'Never'],
    'spec.mutations[].patchType': ['ApplyConfiguration', 'JSONPatch'],
  },
});

export function bindingRules(...needed: readonly string[]): KindRules {
  return defineRules({
    columns: [fieldColumn('PolicyName', 'spec.policyName'), column('ParamRef', formatParamRef)],
    defaults: matchDefaults('spec.matchResources'),
    required: ['spec.policyName', 'spec.paramRef?.parameterNotFoundAction', ...needed],
    words: {
      'spec.validationActions[]': ['Audit', 'Deny', 'Warn'],
      ...matchWords('spec.matchResources', 'resourceRules'),
    },
    validate: (binding) => {
      const actions = read<string[]>(binding, 'spec.validationActions') ?? [];
      if (!actions.includes('Deny') || !actions.includes('Warn')) return [];
      const why =
        'must not contain both Deny and Warn (repeating the same validation failure ' +
        'information in the API response and headers serves no purpose)';
      return [invalidValue('spec.validationActions', actions, why)];
    },
  });
}

function formatParamRef(binding: KubeObject): string {
  const selector = read<MetaSelector>(binding, 'spec.paramRef.selector');
  const name = read(binding, 'spec.paramRef.name');
  if (name) return `${read(binding, 'spec.paramRef.namespace') ?? '*'}/${name}`;
  return selector ? formatSelector(selector) : '<unset>';
}
