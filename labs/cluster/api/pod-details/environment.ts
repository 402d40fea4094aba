import { invalidValue, required, unsupported, type FieldError } from '../field-error.ts';
import type { Container, EnvFromSource, KeySelector } from '../kinds/pod-spec.ts';
import { isConfigMapKey, isDnsSubdomain, isQualifiedName } from '../name-rule.ts';
import { parseQuantity } from '../quantity.ts';
import { checkEach, checkName } from './fields.ts';

export interface FieldSelector {
  apiVersion?: string;
  fieldPath?: string;
}

export interface ResourceSelector {
  containerName?: string;
  resource?: string;
  divisor?: string;
}

const envFields = [
  ...['metadata.name', 'metadata.namespace', 'metadata.uid', 'spec.nodeName'],
  ...['spec.serviceAccountName', 'status.hostIP', 'status.hostIPs', 'status.podIP'],
  'status.podIPs',
];

/** Other fields get a different error. Source: core/pods `ConvertDownwardAPIFieldLabel` */
const knownFields = [
  ...envFields,
  ...['metadata.annotations', 'metadata.labels', 'spec.restartPolicy', 'spec.schedulerName'],
  'status.phase',
];

const resources = ['limits', 'requests'].flatMap((list) =>
  ['cpu', 'ephemeral-storage', 'memory'].map((name) => `${list}.${name}`),
);

const SIZE_DIVISORS = '1, 1k, 1M, 1G, 1T, 1P, 1E, 1Ki, 1Mi, 1Gi, 1Ti, 1Pi, 1Ei';

/** Source: `validateEnvVarValueFrom`, `ValidateEnvFrom` */
export function checkEnvironment({ env, envFrom }: Container, at: string): FieldError[] {
  return [
    ...checkEach(env, `${at}.env`, ({ valueFrom }, item) => {
      if (!valueFrom) return [];
      const { configMapKeyRef, fieldRef, resourceFieldRef } = valueFrom;
      const path = `${item}.valueFrom`;
      return [
        ...(fieldRef ? checkFieldRef(fieldRef, envFields, `${path}.fieldRef`) : []),
        ...(resourceFieldRef ? checkResourceRef(resourceFieldRef, `${path}.resourceFieldRef`) : []),
        ...checkKeyRef(configMapKeyRef, `${path}.configMapKeyRef`),
        ...checkKeyRef(valueFrom.secretKeyRef, `${path}.secretKeyRef`),
      ];
    }),
    ...checkEach(envFrom, `${at}.envFrom`, (source, path) =>
      checkEnvSource(source, path, `${at}.envFrom`),
    ),
  ];
}

/** Source: `validateObjectFieldSelector` */
export function checkFieldRef(
  { apiVersion, fieldPath }: FieldSelector,
  allowed: readonly string[],
  at: string,
): FieldError[] {
  const path = `${at}.fieldPath`;
  if (!fieldPath) return [required(path)];
  const refuse = (why: string): FieldError[] => [
    invalidValue(path, fieldPath, `error converting fieldPath: ${why}`),
  ];
  if (apiVersion && apiVersion !== 'v1') return refuse(`unsupported pod version: ${apiVersion}`);
  const [, map, key = ''] = /^(.+?)\['(.*)'\]$/.exec(fieldPath) ?? [];
  if (map === 'metadata.labels') return checkName(isQualifiedName, key, at);
  if (map === 'metadata.annotations') return checkName(isQualifiedName, key.toLowerCase(), at);
  if (map) return refuse(`field label does not support subscript: ${fieldPath}`);
  const field = fieldPath === 'spec.host' ? 'spec.nodeName' : fieldPath;
  if (!knownFields.includes(field)) return refuse(`field label not supported: ${field}`);
  return allowed.includes(field) ? [] : [unsupported(path, field, allowed)];
}

/** Source: `validateContainerResourceFieldSelector`, `validateContainerResourceDivisor` */
export function checkResourceRef(selector: ResourceSelector, at: string): FieldError[] {
  const { divisor = '0', resource } = selector;
  if (!resource) return [required(`${at}.resource`)];
  const isHugePages = /^(limits|requests)\.hugepages-/.test(resource);
  if (!isHugePages && !resources.includes(resource)) {
    return [unsupported(`${at}.resource`, resource, resources)];
  }
  const name = isHugePages ? 'hugepages' : resource.split('.')[1]!;
  const divisors = name === 'cpu' ? '1m and 1' : SIZE_DIVISORS;
  const amount = parseQuantity(divisor);
  if (!amount || divisors.split(/, | and /).some((one) => parseQuantity(one) === amount)) return [];
  const shown = name === 'ephemeral-storage' ? 'local ephemeral storage' : name;
  const why = `only divisor's values ${divisors} are supported with the ${shown} resource`;
  return [invalidValue(`${at}.divisor`, resource, why)];
}

function checkKeyRef(selector: KeySelector | undefined, at: string): FieldError[] {
  if (!selector) return [];
  const { key, name } = selector;
  return [
    ...checkName(isDnsSubdomain, name, `${at}.name`),
    ...(key ? checkName(isConfigMapKey, key, `${at}.key`) : [required(`${at}.key`)]),
  ];
}

function checkEnvSource(source: EnvFromSource, at: string, listAt: string): FieldError[] {
  const types = (['configMapRef', 'secretRef'] as const).filter((type) => source[type]);
  const errors = types.flatMap((type) => {
    const [{ name }, path] = [source[type]!, `${at}.${type}.name`];
    // Upstream checks this name as a prefix, which may end with a hyphen.
    const rule = (text: string): string[] => isDnsSubdomain(text.replace(/(?<=.)-$/, 'a'));
    return name ? checkName(rule, name, path) : [required(path)];
  });
  if (types.length === 1) return errors;
  const why =
    types.length === 0
      ? 'must specify one of: `configMapRef` or `secretRef`'
      : 'may not have more than one field specified at a time';
  return [...errors, invalidValue(listAt, '', why)];
}
