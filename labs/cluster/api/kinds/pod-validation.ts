import { forbiddenField, invalidValue, required, type FieldError } from '../field-error.ts';
import { isDnsSubdomain, isLabelValue, isQualifiedName } from '../name-rule.ts';
import { isSame } from '../object.ts';
import {
  checkContainers,
  checkEphemeralContainers,
  checkPodImage,
} from './container-validation.ts';
import { checkLabel, checkEnum, taintEffects } from './field-checks.ts';
import type { Pod } from './pod.ts';
import type { Container, PodSpec, Toleration } from './pod-spec.ts';
import { checkVolumes } from './volume-validation.ts';

/**
 * ../pod-details/ has more checks, which load on demand. Unlike upstream, the error for a forbidden
 * update doesn't include a diff.
 *
 * Source: pkg/apis/core/validation/validation.go `ValidatePodCreate`, `ValidatePodUpdate`
 */
export function checkPod({ spec }: Pick<Pod, 'spec'>, old?: Pod): FieldError[] {
  // A status update keeps the stored spec, which upstream doesn't check again either.
  if (spec === old?.spec) return [];
  const errors = checkPodSpec(spec);
  for (const field of ['containers', 'initContainers'] as const) {
    errors.push(
      ...(spec[field] ?? []).flatMap((one, at) => checkPodImage(one, `spec.${field}[${at}]`)),
    );
  }
  if (old) return [...errors, ...checkUpdate(spec, old.spec)];
  if (spec.ephemeralContainers?.length) {
    errors.push(forbiddenField('spec.ephemeralContainers', 'cannot be set on create'));
  }
  if (spec.nodeName && spec.schedulingGates?.length) {
    const why = 'cannot be set until all schedulingGates have been cleared';
    errors.push(forbiddenField('spec.nodeName', why));
  }
  return errors;
}

/** Validation shared by pods and pod templates. */
export function checkPodSpec(spec: PodSpec): FieldError[] {
  const { errors, names } = checkVolumes(spec.volumes ?? []);
  const { containers, initContainers = [] } = spec;
  return [
    ...errors,
    ...(containers.length > 0
      ? checkContainers(containers, 'spec.containers', names)
      : [required('spec.containers')]),
    ...checkContainers(initContainers, 'spec.initContainers', names, containers),
    ...checkEphemeralContainers(spec, names),
    ...checkHostNetwork(spec),
    ...checkEnums(spec),
    ...checkPlacement(spec),
    ...checkDeadline(spec),
    ...checkTolerations(spec.tolerations ?? []),
  ];
}

/** Only a template can lack a `hostPort` here, because a pod's defaults to its `containerPort`. */
function checkHostNetwork({ containers, hostNetwork }: PodSpec): FieldError[] {
  if (!hostNetwork) return [];
  return containers.flatMap(({ ports = [] }, index) =>
    ports.flatMap(({ containerPort, hostPort }, at) => {
      const path = `spec.containers[${index}].ports[${at}].hostPort`;
      const why = 'must match `containerPort` when `hostNetwork` is true';
      return !hostPort || hostPort === containerPort ? [] : [invalidValue(path, hostPort, why)];
    }),
  );
}

function checkEnums({ dnsPolicy, preemptionPolicy, restartPolicy }: PodSpec): FieldError[] {
  const preemptions = ['PreemptLowerPriority', 'Never'];
  return [
    ...checkEnum(restartPolicy, ['Always', 'OnFailure', 'Never'], 'spec.restartPolicy'),
    ...checkEnum(
      dnsPolicy,
      ['ClusterFirstWithHostNet', 'ClusterFirst', 'Default', 'None'],
      'spec.dnsPolicy',
    ),
    ...(preemptionPolicy === undefined
      ? []
      : checkEnum(preemptionPolicy, preemptions, 'spec.preemptionPolicy')),
  ];
}

/** Validates the node selector, gates, references to other objects, hostname and subdomain. */
function checkPlacement(spec: PodSpec): FieldError[] {
  const errors: FieldError[] = [];
  for (const [key, value] of Object.entries(spec.nodeSelector ?? {})) {
    const faults = isQualifiedName(key).map((why) => [key, why] as const);
    faults.push(...isLabelValue(value).map((why) => [value, why] as const));
    errors.push(...faults.map(([wrong, why]) => invalidValue('spec.nodeSelector', wrong, why)));
  }
  for (const [index, { name }] of (spec.schedulingGates ?? []).entries()) {
    const at = `spec.schedulingGates[${index}]`;
    errors.push(...isQualifiedName(name ?? '').map((why) => invalidValue(at, name ?? '', why)));
  }
  for (const [index, { conditionType: type = '' }] of (spec.readinessGates ?? []).entries()) {
    const at = `spec.readinessGates[${index}].conditionType`;
    errors.push(...isQualifiedName(type).map((why) => invalidValue(at, type, why)));
  }
  for (const field of ['serviceAccountName', 'nodeName', 'priorityClassName'] as const) {
    const name = spec[field];
    if (!name) continue;
    errors.push(...isDnsSubdomain(name).map((why) => invalidValue(`spec.${field}`, name, why)));
  }
  for (const field of ['hostname', 'subdomain'] as const) {
    if (spec[field]) errors.push(...checkLabel(spec[field], `spec.${field}`));
  }
  return errors;
}

const DEADLINE_MAX = 2_147_483_647;

function checkDeadline({ activeDeadlineSeconds: seconds }: PodSpec): FieldError[] {
  if (seconds === undefined || (seconds >= 1 && seconds <= DEADLINE_MAX)) return [];
  const why = `must be between 1 and ${DEADLINE_MAX}, inclusive`;
  return [invalidValue('spec.activeDeadlineSeconds', seconds, why)];
}

function checkTolerations(tolerations: readonly Toleration[]): FieldError[] {
  return tolerations.flatMap(({ effect, key, operator, tolerationSeconds, value }, index) => {
    const at = `spec.tolerations[${index}]`;
    const errors = key
      ? isQualifiedName(key).map((why) => invalidValue(`${at}.key`, key, why))
      : [];
    if (!key && operator !== 'Exists') {
      const meaning = '"match all values and all keys"';
      const why = `operator must be Exists when \`key\` is empty, which means ${meaning}`;
      errors.push(invalidValue(`${at}.operator`, operator ?? '', why));
    }
    if (tolerationSeconds !== undefined && effect !== 'NoExecute') {
      const why = "effect must be 'NoExecute' when `tolerationSeconds` is set";
      errors.push(invalidValue(`${at}.effect`, effect ?? '', why));
    }
    if (operator) errors.push(...checkEnum(operator, ['Equal', 'Exists'], `${at}.operator`));
    if (operator === 'Exists' && value) {
      const why = "value must be empty when `operator` is 'Exists'";
      errors.push(invalidValue(`${at}.operator`, value, why));
    }
    if (effect) errors.push(...checkEnum(effect, taintEffects, `${at}.effect`));
    return errors;
  });
}

const ONLY_THESE =
  'pod updates may not change fields other than `spec.containers[*].image`,' +
  '`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only ' +
  'additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be ' +
  'set to 1 if it was previously negative)';

function checkUpdate(spec: PodSpec, old: PodSpec): FieldError[] {
  for (const field of ['containers', 'initContainers'] as const) {
    if ((spec[field] ?? []).length === (old[field] ?? []).length) continue;
    return [forbiddenField(`spec.${field}`, 'pod updates may not add or remove containers')];
  }
  const errors = checkKeptTolerations(spec, old);
  const [deadline, before] = [spec.activeDeadlineSeconds, old.activeDeadlineSeconds];
  if (before !== undefined && (deadline === undefined || deadline > before)) {
    const why =
      deadline === undefined
        ? 'must not update from a positive integer to nil value'
        : 'must be less than or equal to previous value';
    errors.push(invalidValue('spec.activeDeadlineSeconds', deadline ?? null, why));
  }
  const gates = new Set((old.schedulingGates ?? []).map(({ name }) => name));
  for (const [index, { name }] of (spec.schedulingGates ?? []).entries()) {
    if (gates.has(name)) continue;
    const why = `only deletion is allowed, but found new scheduling gate '${name}'`;
    errors.push(forbiddenField(`spec.schedulingGates[${index}].name`, why));
  }
  const isKept = isSame(fixedPart(spec), fixedPart(old));
  return isKept ? errors : [...errors, forbiddenField('spec', ONLY_THESE)];
}

/** An update may add tolerations. In an existing one, only `tolerationSeconds` may change. */
function checkKeptTolerations(spec: PodSpec, old: PodSpec): FieldError[] {
  const withoutTime = ({ tolerationSeconds: _seconds, ...rest }: Toleration): object => rest;
  const present = (spec.tolerations ?? []).map(withoutTime);
  const isKept = (old.tolerations ?? []).every((toleration) =>
    present.some((other) => isSame(other, withoutTime(toleration))),
  );
  const why = 'existing toleration can not be modified except its tolerationSeconds';
  return isKept ? [] : [forbiddenField('spec.tolerations', why)];
}

/** Returns the immutable part of a pod spec. */
function fixedPart(spec: PodSpec): object {
  const {
    activeDeadlineSeconds: _deadline,
    schedulingGates: _gates,
    tolerations: _tolerations,
    ...rest
  } = spec;
  const withoutImage = ({ image: _image, ...container }: Container): object => container;
  return {
    ...rest,
    containers: spec.containers.map(withoutImage),
    initContainers: (spec.initContainers ?? []).map(withoutImage),
  };
}
