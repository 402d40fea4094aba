// Source: pkg/apis/apps/v1/defaults.go, pkg/apis/apps/validation/validation.go
import { forbiddenField, invalidValue, type FieldError } from '../field-error.ts';
import type { KindRules } from '../kind.ts';
import { ageColumn, nameColumn, workloadDescriptions as about } from '../kinds/column-table.ts';
import { checkLabel, checkNotNegative, checkEnum } from '../kinds/field-checks.ts';
import { setTemplateDefaults } from '../kinds/pod-defaults.ts';
import { checkWorkload, templateColumns, type PodTemplate } from '../kinds/pod-template.ts';
import type { StatefulSet } from '../kinds/stateful-set.ts';
import { isDnsLabel } from '../name-rule.ts';
import { isSame } from '../object.ts';
import { kindRules as storageRules } from './storage.ts';

type Spec = StatefulSet['spec'];

const rules: KindRules<StatefulSet> = {
  hasGeneration: true,
  columns: [
    nameColumn,
    {
      name: 'Ready',
      description: about.ready,
      cell: ({ spec, status }) => `${status?.readyReplicas ?? 0}/${spec.replicas ?? 0}`,
    },
    ageColumn,
    ...templateColumns<StatefulSet>(({ spec }) => spec.template),
  ],
  // The name becomes part of each pod's hostname, so it can't contain dots.
  checkName: isDnsLabel,
  setDefaults,
  validate,
};

export const kindRules = { StatefulSet: rules };

function setDefaults({ spec }: StatefulSet): void {
  spec.replicas ??= 1;
  spec.revisionHistoryLimit ??= 10;
  spec.podManagementPolicy ||= 'OrderedReady';
  const strategy = (spec.updateStrategy ??= {});
  if (!strategy.type) {
    strategy.type = 'RollingUpdate';
    strategy.rollingUpdate ??= {};
  }
  if (strategy.type === 'RollingUpdate' && strategy.rollingUpdate) {
    strategy.rollingUpdate.partition ??= 0;
  }
  const retention = (spec.persistentVolumeClaimRetentionPolicy ??= {});
  retention.whenDeleted ||= 'Retain';
  retention.whenScaled ||= 'Retain';
  spec.template ??= { spec: { containers: [] } };
  spec.template.spec ??= { containers: [] };
  setTemplateDefaults(spec.template);
  for (const claim of spec.volumeClaimTemplates ?? []) {
    Object.assign(claim, { apiVersion: 'v1', kind: 'PersistentVolumeClaim' });
    claim.metadata ??= {};
    claim.spec ??= {};
    claim.spec.volumeMode ??= 'Filesystem';
    claim.status = { phase: 'Pending', ...claim.status };
  }
}

function validate({ spec }: StatefulSet, old?: StatefulSet): FieldError[] {
  const { selector, serviceName } = spec;
  return [
    ...checkPolicies(spec),
    ...checkClaimTemplates(spec),
    ...checkNotNegative(spec.replicas, 'spec.replicas'),
    ...checkNotNegative(spec.minReadySeconds, 'spec.minReadySeconds'),
    ...checkNotNegative(spec.ordinals?.start, 'spec.ordinals.start'),
    ...(serviceName ? checkLabel(serviceName, 'spec.serviceName') : []),
    ...checkWorkload(
      { ...(selector && { selector }), template: withClaimVolumes(spec) },
      undefined,
      'StatefulSet',
    ),
    ...(old ? checkImmutable(spec, old.spec) : []),
  ];
}

function checkPolicies(spec: Spec): FieldError[] {
  const { podManagementPolicy: policy, updateStrategy: strategy = {} } = spec;
  const errors: FieldError[] = [];
  if (policy !== 'OrderedReady' && policy !== 'Parallel') {
    const why = "must be 'OrderedReady' or 'Parallel'";
    errors.push(invalidValue('spec.podManagementPolicy', policy, why));
  }
  const at = 'spec.updateStrategy';
  const { rollingUpdate, type } = strategy;
  // Errors print the API server's internal type, which has Go's field names. The feature gate for
  // `maxUnavailable` is off, so upstream has dropped that field by now.
  const shown = rollingUpdate && { Partition: rollingUpdate.partition ?? 0, MaxUnavailable: null };
  if (type === 'RollingUpdate') {
    errors.push(...checkNotNegative(rollingUpdate?.partition, `${at}.rollingUpdate.partition`));
  } else if (type !== 'OnDelete') {
    const internal = { Type: type, RollingUpdate: shown ?? null };
    errors.push(invalidValue(at, internal, "must be 'RollingUpdate' or 'OnDelete'"));
  } else if (rollingUpdate) {
    const why = "only allowed for updateStrategy 'RollingUpdate'";
    errors.push(invalidValue(`${at}.rollingUpdate`, shown, why));
  }
  for (const when of ['whenDeleted', 'whenScaled'] as const) {
    const value = spec.persistentVolumeClaimRetentionPolicy?.[when];
    const field = `spec.persistentVolumeClaimRetentionPolicy.${when}`;
    errors.push(...checkEnum(value, ['Retain', 'Delete'], field));
  }
  return errors;
}

function checkClaimTemplates({ volumeClaimTemplates = [] }: Spec): FieldError[] {
  return volumeClaimTemplates.flatMap((claim, at) =>
    (storageRules.PersistentVolumeClaim.validate?.(claim) ?? []).map((error) => ({
      ...error,
      field: `spec.volumeClaimTemplates[${at}].${error.field}`,
    })),
  );
}

/**
 * Adds a volume for each claim template, as the controller will, so that validation accepts mounts
 * of those volumes.
 */
function withClaimVolumes({ template, volumeClaimTemplates = [] }: Spec): PodTemplate {
  const names = new Set(volumeClaimTemplates.map(({ metadata }) => metadata.name ?? ''));
  const volumes = [
    ...[...names].map((name) => ({ name, persistentVolumeClaim: { claimName: name } })),
    ...(template.spec.volumes ?? []).filter(({ name }) => !names.has(name)),
  ];
  return { ...template, spec: { ...template.spec, volumes } };
}

function checkImmutable(spec: Spec, old: Spec): FieldError[] {
  const fixed = ['selector', 'serviceName', 'podManagementPolicy', 'volumeClaimTemplates'] as const;
  if (fixed.every((field) => isSame(spec[field] || undefined, old[field] || undefined))) return [];
  const why =
    "updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template', " +
    "'updateStrategy', 'revisionHistoryLimit', 'persistentVolumeClaimRetentionPolicy' and " +
    "'minReadySeconds' are forbidden";
  return [forbiddenField('spec', why)];
}
