import type { Container as ContainerSpec, EnvVar, Pod } from '../api/index.ts';
import { MIB, type Environment, type Task } from '../kernel/index.ts';
import type { ApiObjects } from './api-objects.ts';
import { readPodField } from './pod-field.ts';
import { readResourceField } from './resource-field.ts';
import { valuesOf } from './volumes/payload.ts';

/**
 * Linux's usual ARG_MAX. Here it limits the environment, the command and the arguments separately.
 */
export const EXPANDED_MAX = 2 * MIB;

function tooLong(what: string): string {
  return `${what} too long (lab limit: ${EXPANDED_MAX / MIB} MiB)`;
}

/**
 * Builds a container's environment: Service variables, overridden by `envFrom` and then by `env`. A
 * literal `value` can refer to an earlier variable as `$(NAME)`; a `valueFrom` value is never
 * expanded. `fileKeyRef` isn't simulated.
 *
 * Source: pkg/kubelet/kubelet_pods.go `makeEnvironmentVariables`
 *
 * @returns the variables, or the kubelet's error message
 */
export function* environmentOf(
  objects: ApiObjects,
  pod: Pod,
  { env = [], envFrom = [], name: container }: ContainerSpec,
  services: Environment,
): Task<Environment | string> {
  const variables: Record<string, string> = { ...services };
  for (const { configMapRef, prefix = '', secretRef } of envFrom) {
    const kind = secretRef ? 'secret' : 'configmap';
    const { name = '', optional = false } = secretRef ?? configMapRef ?? {};
    const found = yield* objects.get(kind, pod.metadata.namespace ?? '', name, pod.metadata.uid);
    if (typeof found === 'string') {
      if (optional && found.endsWith('not found')) continue;
      return found;
    }
    for (const [key, value] of Object.entries(valuesOf(kind, found))) {
      variables[`${prefix}${key}`] = value;
    }
  }
  let room = EXPANDED_MAX;
  for (const variable of env) {
    const value = yield* valueOf(objects, pod, container, variable);
    if (typeof value === 'object') return value.error;
    if (value === undefined) continue;
    const expanded = variable.valueFrom ? value : expand(value, variables, room);
    if (expanded === undefined || expanded.length > room) return tooLong('environment');
    room -= expanded.length;
    variables[variable.name] = expanded;
  }
  return variables;
}

/** Returns undefined if an optional reference is missing. */
function* valueOf(
  objects: ApiObjects,
  pod: Pod,
  container: string,
  { value = '', valueFrom }: EnvVar,
): Task<string | undefined | { readonly error: string }> {
  if (!valueFrom) return value;
  const { configMapKeyRef, fieldRef, resourceFieldRef, secretKeyRef } = valueFrom;
  if (resourceFieldRef) return readResourceField(pod, resourceFieldRef, container);
  if (fieldRef) {
    const field = readPodField(pod, fieldRef.fieldPath);
    return field ?? { error: `unsupported fieldPath: ${fieldRef.fieldPath}` };
  }
  const ref = configMapKeyRef ?? secretKeyRef;
  if (!ref) return { error: 'fileKeyRef is not part of this lab' };
  const [kind, title] = secretKeyRef
    ? (['secret', 'Secret'] as const)
    : (['configmap', 'ConfigMap'] as const);
  const { name = '', key, optional = false } = ref;
  const namespace = pod.metadata.namespace ?? '';
  const found = yield* objects.get(kind, namespace, name, pod.metadata.uid);
  if (typeof found === 'string') {
    return optional && found.endsWith('not found') ? undefined : { error: found };
  }
  const data = valuesOf(kind, found)[key];
  if (data !== undefined || optional) return data;
  return { error: `couldn't find key ${key} in ${title} ${namespace}/${name}` };
}

/**
 * Expands a container's command or arguments. Returns an error message if the result is too long.
 */
export function expandWords(words: readonly string[], variables: Environment): string[] | string {
  const result: string[] = [];
  let room = EXPANDED_MAX;
  for (const word of words) {
    const expanded = expand(word, variables, room);
    if (expanded === undefined) return tooLong('argument list');
    room -= expanded.length;
    result.push(expanded);
  }
  return result;
}

/**
 * Replaces `$(NAME)` with the variable's value, if it's defined. `$$(NAME)` escapes to `$(NAME)`.
 *
 * Source: third_party/forked/golang/expansion
 *
 * @returns undefined if the result is longer than `room`
 */
function expand(text: string, variables: Environment, room: number): string | undefined {
  let inserted = 0;
  const expanded = text.replace(/\$\$|\$\(([^)]*)\)/g, (whole, name: string | undefined) => {
    if (name === undefined) return '$';
    const value = Object.hasOwn(variables, name) ? variables[name]! : whole;
    inserted += value.length;
    return inserted > room ? '' : value;
  });
  return Math.max(inserted, expanded.length) > room ? undefined : expanded;
}
