/* Source: kube-aggregator pkg/apis/apiregistration/validation, pkg/registry/apiservice/etcd */
import {
  apiServiceKind,
  invalidValue,
  required,
  sizeOfBase64,
  unsupported,
  type FieldError,
  type KubeObject,
} from '../../api/index.ts';
import { isDns1035Label } from '../../api/dns-1035-label.ts';
import { isDnsSubdomain } from '../../api/name-rule.ts';
import { availabilityOf, type ApiService } from '../aggregation/api-service.ts';

/** The AVAILABLE column, such as `False (MissingEndpoints)`. */
export function formatAvailability(object: ApiService): string {
  const { status = 'Unknown', reason = '' } = availabilityOf(object) ?? {};
  return status === 'True' || reason === '' ? status : `${status} (${reason})`;
}

/** Defaults the Service's port, and validates the result. */
export function validateApiService(draft: KubeObject, old?: KubeObject): FieldError[] {
  const { metadata, spec = {} } = draft as ApiService;
  if (spec.service) spec.service.port ??= 443;
  const { group = '', version = '', groupPriorityMinimum = 0, versionPriority = 0 } = spec;
  const errors = apiServiceKind.validate(draft, old);
  const name = `${version}.${group}`;
  if (metadata.name !== name) {
    const why = `must be \`spec.version+"."+spec.group\`: "${name}"`;
    errors.push(invalidValue('metadata.name', metadata.name, why));
  }
  if (group !== '') {
    errors.push(...isDnsSubdomain(group).map((why) => invalidValue('spec.group', group, why)));
  } else if (version !== 'v1') {
    const why = 'only v1 may have an empty group and it better be legacy kube';
    errors.push(required('spec.group', why));
  }
  errors.push(...isDns1035Label(version).map((why) => invalidValue('spec.version', version, why)));
  for (const [field, value, most] of [
    ['groupPriorityMinimum', groupPriorityMinimum, 20_000],
    ['versionPriority', versionPriority, 1_000],
  ] as const) {
    if (value > 0 && value <= most) continue;
    errors.push(invalidValue(`spec.${field}`, value, `must be positive and less than ${most}`));
  }
  return [...errors, ...checkTarget(spec), ...checkConditions(draft as ApiService)];
}

function checkConditions(object: ApiService): FieldError[] {
  const known = ['True', 'False', 'Unknown'];
  return (object.status?.conditions ?? []).flatMap(({ status = '' }, at) =>
    known.includes(status) ? [] : [unsupported(`status.conditions[${at}].status`, status, known)],
  );
}

function checkTarget({
  caBundle,
  insecureSkipTLSVerify,
  service,
}: ApiService['spec']): FieldError[] {
  const errors: FieldError[] = [];
  const refuseInsecure = (why: string): void => {
    if (insecureSkipTLSVerify) errors.push(invalidValue('spec.insecureSkipTLSVerify', true, why));
  };
  if (!service) {
    if (caBundle) {
      const why = 'local APIServices may not have a caBundle';
      errors.push(invalidValue('spec.caBundle', `${sizeOfBase64(caBundle)} bytes`, why));
    }
    refuseInsecure('local APIServices may not have insecureSkipTLSVerify');
    return errors;
  }
  const { name, namespace, port = 443 } = service;
  if (!namespace) errors.push(required('spec.service.namespace'));
  if (!name) errors.push(required('spec.service.name'));
  if (port < 1 || port > 65_535) {
    const why = 'port is not valid: must be between 1 and 65535, inclusive';
    errors.push(invalidValue('spec.service.port', port, why));
  }
  if (caBundle) refuseInsecure('may not be true if caBundle is present');
  return errors;
}
