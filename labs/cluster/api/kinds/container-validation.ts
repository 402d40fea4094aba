import {
  duplicate,
  forbiddenField,
  invalidValue,
  notFoundValue,
  required,
  type FieldError,
} from '../field-error.ts';
import { parseQuantity } from '../quantity.ts';
import {
  checkLabel,
  checkNotNegative,
  checkPort,
  checkPortName,
  checkEnum,
} from './field-checks.ts';
import type { Container, EphemeralContainer, PodSpec, Probe, VolumeMount } from './pod-spec.ts';

/**
 * Validates a pod's containers or init containers. Names must not clash with those in `taken`.
 *
 * Source: pkg/apis/core/validation/validation.go `validateContainers`, `validateInitContainers`
 */
export function checkContainers(
  containers: readonly Container[],
  path: string,
  volumes: ReadonlySet<string>,
  taken: readonly Container[] = [],
): FieldError[] {
  const errors: FieldError[] = [];
  const names = new Set(taken.map(({ name }) => name));
  for (const [index, container] of containers.entries()) {
    const at = `${path}[${index}]`;
    errors.push(...checkContainer(container, at, volumes));
    if (names.has(container.name)) errors.push(duplicate(`${at}.name`, container.name));
    if (container.name) names.add(container.name);
    errors.push(...checkRestartPolicy(container, at));
    if (path.endsWith('initContainers') && container.restartPolicy !== 'Always') {
      for (const field of SIDECAR_ONLY.filter((one) => container[one] !== undefined)) {
        errors.push(forbiddenField(`${at}.${field}`, NOT_A_SIDECAR));
      }
      continue;
    }
    for (const field of ['livenessProbe', 'readinessProbe', 'startupProbe'] as const) {
      const probe = container[field];
      if (probe) errors.push(...checkProbe(probe, field, `${at}.${field}`));
    }
  }
  return [...errors, ...checkHostPorts(containers, path)];
}

const SIDECAR_ONLY = ['lifecycle', 'livenessProbe', 'readinessProbe', 'startupProbe'] as const;
const NOT_A_SIDECAR = 'may not be set for init containers without restartPolicy=Always';

/** Source: `validateContainerRestartPolicy` */
function checkRestartPolicy(container: Container, at: string): FieldError[] {
  const { restartPolicy, restartPolicyRules: rules = [] } = container;
  if (restartPolicy === undefined && rules.length === 0) return [];
  const errors =
    restartPolicy === undefined
      ? [required(`${at}.restartPolicy`, 'must specify restartPolicy when restart rules are used')]
      : checkEnum(restartPolicy, ['Always', 'Never', 'OnFailure'], `${at}.restartPolicy`);
  for (const [index, { action, exitCodes }] of rules.entries()) {
    const path = `${at}.restartPolicyRules[${index}]`;
    errors.push(
      ...checkEnum(action, ['Restart', 'RestartAllContainers'], `${path}.action`),
      ...(exitCodes
        ? checkEnum(exitCodes.operator, ['In', 'NotIn'], `${path}.exitCodes.operator`)
        : [required(`${path}.exitCodes`, 'must be specified')]),
    );
  }
  return errors;
}

const NOT_EPHEMERAL = 'cannot be set for an Ephemeral Container';

const ephemeralForbiddenFields = [
  ...(['ports', 'resources', 'resizePolicy', 'restartPolicy', 'restartPolicyRules'] as const),
  ...(['livenessProbe', 'readinessProbe', 'startupProbe', 'lifecycle'] as const),
];

/** Source: `validateEphemeralContainers`, `allowedEphemeralContainerFields` */
export function checkEphemeralContainers(
  { containers, ephemeralContainers = [], initContainers = [] }: PodSpec,
  volumes: ReadonlySet<string>,
): FieldError[] {
  const others = new Set([...containers, ...initContainers].map(({ name }) => name));
  const names = new Set(others);
  return ephemeralContainers.flatMap((container, index) => {
    const at = `spec.ephemeralContainers[${index}]`;
    const errors = [...checkContainer(container, at, volumes), ...checkPodImage(container, at)];
    const { name, targetContainerName: target, volumeMounts = [] } = container;
    if (names.has(name)) errors.push(duplicate(`${at}.name`, name));
    names.add(name);
    if (target && !others.has(target)) {
      errors.push(notFoundValue(`${at}.targetContainerName`, target));
    }
    for (const field of ephemeralForbiddenFields.filter((one) => isSet(container, one))) {
      errors.push(forbiddenField(`${at}.${field}`, NOT_EPHEMERAL));
    }
    for (const [place, { subPath }] of volumeMounts.entries()) {
      const path = `${at}.volumeMounts[${place}].subPath`;
      if (subPath) errors.push(forbiddenField(path, NOT_EPHEMERAL));
    }
    return errors;
  });
}

/** Treats an empty object as unset, because defaulting always adds `resources: {}`. */
function isSet(container: EphemeralContainer, field: string): boolean {
  const value = (container as unknown as Record<string, object | undefined>)[field];
  return value !== undefined && Object.keys(value).length > 0;
}

function checkContainer(
  container: Container,
  at: string,
  volumes: ReadonlySet<string>,
): FieldError[] {
  const { image, imagePullPolicy, name, terminationMessagePolicy } = container;
  const policies = ['File', 'FallbackToLogsOnError'];
  const pulls = ['Always', 'IfNotPresent', 'Never'];
  return [
    ...checkLabel(name, `${at}.name`),
    ...(image ? [] : [required(`${at}.image`)]),
    ...checkEnum(terminationMessagePolicy, policies, `${at}.terminationMessagePolicy`),
    ...checkPorts(container, at),
    ...checkEnv(container, `${at}.env`),
    ...checkMounts(container.volumeMounts ?? [], `${at}.volumeMounts`, volumes),
    ...checkEnum(imagePullPolicy, pulls, `${at}.imagePullPolicy`),
    ...checkResources(container, `${at}.resources`),
  ];
}

/** A template's image may have spaces around it. Source: `validateContainerOnlyForPod` */
export function checkPodImage({ image = '' }: Container, at: string): FieldError[] {
  if (image === image.trim()) return [];
  return [invalidValue(`${at}.image`, image, 'must not have leading or trailing whitespace')];
}

function checkPorts({ ports = [] }: Container, at: string): FieldError[] {
  const errors: FieldError[] = [];
  const names = new Set<string>();
  for (const [index, { containerPort, hostPort, name, protocol }] of ports.entries()) {
    const path = `${at}.ports[${index}]`;
    if (name) {
      const faults = checkPortName(name);
      errors.push(...faults.map((why) => invalidValue(`${path}.name`, name, why)));
      if (names.has(name)) errors.push(duplicate(`${path}.name`, name));
      names.add(name);
    }
    if (!containerPort) errors.push(required(`${path}.containerPort`));
    else errors.push(...checkPort(containerPort, `${path}.containerPort`));
    if (hostPort) errors.push(...checkPort(hostPort, `${path}.hostPort`));
    errors.push(...checkEnum(protocol, ['SCTP', 'TCP', 'UDP'], `${path}.protocol`));
  }
  return errors;
}

function checkHostPorts(containers: readonly Container[], path: string): FieldError[] {
  const taken = new Set<string>();
  return containers.flatMap(({ ports = [] }, index) =>
    ports.flatMap(({ hostIP = '', hostPort, protocol }, at) => {
      if (!hostPort) return [];
      const place = `${protocol}/${hostIP}/${hostPort}`;
      if (taken.has(place)) return [duplicate(`${path}[${index}].ports[${at}].hostPort`, place)];
      taken.add(place);
      return [];
    }),
  );
}

const ENV_NAME =
  'a valid environment variable name must consist only of printable ASCII characters other ' +
  "than '='";

const ENV_SOURCES = [
  'fieldRef',
  'resourceFieldRef',
  'configMapKeyRef',
  'secretKeyRef',
  'fileKeyRef',
] as const;

function checkEnv({ env = [] }: Container, at: string): FieldError[] {
  const errors: FieldError[] = [];
  for (const [index, { name, value, valueFrom }] of env.entries()) {
    const path = `${at}[${index}]`;
    if (!name) errors.push(required(`${path}.name`));
    else if (!/^[ -<>-~]+$/.test(name)) errors.push(invalidValue(`${path}.name`, name, ENV_NAME));
    if (valueFrom === undefined) continue;
    const sources = ENV_SOURCES.filter((source) => source in valueFrom);
    const refuse = (why: string): FieldError => invalidValue(`${path}.valueFrom`, '', why);
    if (sources.length === 0) {
      const known =
        '`fieldRef`, `resourceFieldRef`, `configMapKeyRef`, `secretKeyRef` or `fileKeyRef`';
      errors.push(refuse(`must specify one of: ${known}`));
    } else if (value) errors.push(refuse('may not be specified when `value` is not empty'));
    else if (sources.length > 1) {
      errors.push(refuse('may not have more than one field specified at a time'));
    }
  }
  return errors;
}

function checkMounts(
  mounts: readonly VolumeMount[],
  at: string,
  volumes: ReadonlySet<string>,
): FieldError[] {
  const errors: FieldError[] = [];
  const places = new Set<string>();
  for (const [index, { mountPath, name }] of mounts.entries()) {
    const path = `${at}[${index}]`;
    if (!name) errors.push(required(`${path}.name`));
    if (!volumes.has(name)) errors.push(notFoundValue(`${path}.name`, name ?? ''));
    if (!mountPath) errors.push(required(`${path}.mountPath`));
    if (places.has(mountPath)) {
      errors.push(invalidValue(`${path}.mountPath`, mountPath, 'must be unique'));
    }
    places.add(mountPath);
  }
  return errors;
}

const STANDARD = /^(cpu|memory|ephemeral-storage|hugepages-.+)$/;

export function checkResourceName(name: string, at: string): FieldError[] {
  if (name.includes('/') || STANDARD.test(name)) return [];
  return [
    invalidValue(at, name, 'must be a standard resource type or fully qualified'),
    invalidValue(at, name, 'must be a standard resource for containers'),
  ];
}

function checkResources({ resources = {} }: Container, at: string): FieldError[] {
  const { requests = {}, limits = {} } = resources;
  const errors: FieldError[] = [];
  for (const [field, amounts] of Object.entries({ limits, requests })) {
    for (const [name, amount] of Object.entries(amounts)) {
      const path = `${at}.${field}[${name}]`;
      errors.push(...checkResourceName(name, path));
      if ((parseQuantity(amount) ?? 0n) < 0n) {
        errors.push(invalidValue(path, amount, 'must be greater than or equal to 0'));
      }
      const limit = field === 'requests' ? limits[name] : undefined;
      if (limit !== undefined && (parseQuantity(amount) ?? 0n) > (parseQuantity(limit) ?? 0n)) {
        const why = `must be less than or equal to ${name} limit of ${limit}`;
        errors.push(invalidValue(`${at}.requests`, amount, why));
      }
    }
  }
  return errors;
}

const HANDLERS = ['exec', 'httpGet', 'tcpSocket', 'grpc'] as const;

function checkProbe(probe: Probe, name: string, at: string): FieldError[] {
  const [handler, ...more] = HANDLERS.filter((one) => probe[one] !== undefined);
  const errors =
    handler === undefined
      ? [required(at, 'must specify a handler type')]
      : checkHandler(probe, `${at}.${handler}`);
  for (const other of more) {
    errors.push(forbiddenField(`${at}.${other}`, 'may not specify more than 1 handler type'));
  }
  for (const field of [
    ...(['initialDelaySeconds', 'timeoutSeconds', 'periodSeconds'] as const),
    ...(['successThreshold', 'failureThreshold'] as const),
  ]) {
    errors.push(...checkNotNegative(probe[field], `${at}.${field}`));
  }
  const { successThreshold } = probe;
  if (name !== 'readinessProbe' && successThreshold !== 1) {
    errors.push(invalidValue(`${at}.successThreshold`, successThreshold, 'must be 1'));
  }
  return errors;
}

function checkHandler({ exec, grpc, httpGet, tcpSocket }: Probe, at: string): FieldError[] {
  if (exec) return exec.command?.length ? [] : [required(`${at}.command`)];
  if (!httpGet) return checkPort((tcpSocket ?? grpc)!.port, `${at}.port`);
  return [
    ...(httpGet.path ? [] : [required(`${at}.path`)]),
    ...checkPort(httpGet.port, `${at}.port`),
    ...checkEnum(httpGet.scheme, ['HTTP', 'HTTPS'], `${at}.scheme`),
  ];
}
