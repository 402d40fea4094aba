import { forbiddenField, invalidValue, required, unsupported } from '../field-error.ts';
import type { FieldError } from '../field-error.ts';
import type { Column } from '../kind.ts';
import { checkAnnotations, checkLabels } from '../meta-rule.ts';
import { asSelector, checkSelector, type MetaSelector } from '../meta-selector.ts';
import { isSame, type KubeObject, type ObjectMeta } from '../object.ts';
import { matchesLabels } from '../selector.ts';
import { checkPodSpec } from './pod-validation.ts';
import type { PodSpec } from './pod-spec.ts';

export interface PodTemplate {
  metadata?: ObjectMeta;
  spec: PodSpec;
}

/** The spec fields that all workload kinds share. */
interface WorkloadSpec {
  selector?: MetaSelector;
  template: PodTemplate;
}

const ALWAYS = 'Always';

/**
 * Validates the pod template of a long-running workload and checks that the selector matches it.
 *
 * Source: pkg/apis/apps/validation/validation.go `ValidatePodTemplateSpecForReplicaSet`
 */
export function checkWorkload(
  { selector, template }: WorkloadSpec,
  old?: WorkloadSpec,
  kind: 'DaemonSet' | 'ReplicaSet' | 'ReplicationController' | 'StatefulSet' = 'ReplicaSet',
): FieldError[] {
  const errors = checkSelector(selector, 'spec.selector');
  const isMalformed = errors.length > 0;
  if (selector === undefined) {
    if (kind !== 'DaemonSet') errors.push(required('spec.selector'));
  } else if (asSelector(selector).length === 0) {
    const owner = kind === 'ReplicaSet' ? 'deployment' : kind.toLowerCase();
    errors.push(invalidValue('spec.selector', selector, `empty selector is invalid for ${owner}`));
  }
  const labels = template.metadata?.labels ?? null;
  if (isMalformed) {
    if (kind === 'ReplicaSet') {
      errors.push(invalidValue('spec.selector', selector, 'invalid label selector'));
    }
  } else if (selector === undefined || !matchesLabels(asSelector(selector), labels ?? {})) {
    const why = '`selector` does not match template `labels`';
    errors.push(invalidValue('spec.template.metadata.labels', labels, why));
  }
  errors.push(...checkTemplate(template));
  const { activeDeadlineSeconds, restartPolicy = ALWAYS } = template.spec;
  if (restartPolicy !== ALWAYS) {
    errors.push(unsupported('spec.template.spec.restartPolicy', restartPolicy, [ALWAYS]));
  }
  if (activeDeadlineSeconds !== undefined) {
    const why = `activeDeadlineSeconds in ${kind} is not Supported`;
    errors.push(forbiddenField('spec.template.spec.activeDeadlineSeconds', why));
  }
  if (old && !isSame(selector, old.selector)) {
    errors.push(invalidValue('spec.selector', selector, 'field is immutable'));
  }
  return errors;
}

export function checkTemplate(
  { metadata = {}, spec }: PodTemplate,
  at = 'spec.template',
): FieldError[] {
  const why = 'ephemeral containers not allowed in pod template';
  return [
    ...checkLabels(metadata.labels, `${at}.labels`),
    ...checkAnnotations(metadata.annotations, `${at}.annotations`),
    ...checkPodSpec(spec).map((error) => ({ ...error, field: `${at}.${error.field}` })),
    ...(spec.ephemeralContainers?.length
      ? [forbiddenField(`${at}.spec.ephemeralContainers`, why)]
      : []),
  ];
}

export function containerNames({ spec }: PodTemplate): string {
  return spec.containers.map(({ name }) => name).join(',');
}

export function containerImages({ spec }: PodTemplate): string {
  return spec.containers.map(({ image = '' }) => image).join(',');
}

/** The two columns that `-o wide` adds for every kind with a pod template. */
export function templateColumns<T extends KubeObject>(
  templateOf: (object: T) => PodTemplate,
): Column<T>[] {
  return [
    {
      name: 'Containers',
      priority: 1,
      description: 'Names of each container in the template.',
      cell: (object) => containerNames(templateOf(object)),
    },
    {
      name: 'Images',
      priority: 1,
      description: 'Images referenced by each container in the template.',
      cell: (object) => containerImages(templateOf(object)),
    },
  ];
}

/**
 * A `prepareForStatus` hook that also lets annotations change, for kinds whose controller records
 * state in them.
 */
export function prepareStatusWithAnnotations<T extends KubeObject>(draft: T, old: T): void {
  const { annotations, resourceVersion } = draft.metadata;
  const metadata: ObjectMeta = { ...old.metadata };
  if (resourceVersion !== undefined) metadata.resourceVersion = resourceVersion;
  if (annotations === undefined) delete metadata.annotations;
  else metadata.annotations = annotations;
  Object.assign(draft, { metadata, spec: old.spec });
}
