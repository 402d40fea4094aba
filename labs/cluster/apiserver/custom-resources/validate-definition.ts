import {
  invalidValue,
  isSame,
  required,
  unsupported,
  type CustomNames,
  type CustomResourceDefinition,
  type CustomVersion,
  type FieldError,
  type PrinterColumn,
  type ScalePaths,
  type Schema,
} from '../../api/index.ts';
import { isDns1035Label } from '../../api/dns-1035-label.ts';
import { isDnsSubdomain } from '../../api/name-rule.ts';
import { schemaOfField } from './prune.ts';
import { checkSchema, schemasIn } from './validate-schema.ts';

const SCOPES = ['Cluster', 'Namespaced'];
const STRATEGIES = ['None', 'Webhook'];
const COLUMN_TYPES = ['boolean', 'date', 'integer', 'number', 'string'];
const APPROVAL = 'api-approved.kubernetes.io';

/** Source: apiextensions-apiserver pkg/apis/apiextensions/validation/validation.go */
export function checkDefinition(
  crd: CustomResourceDefinition,
  old?: CustomResourceDefinition,
): FieldError[] {
  const { name = '' } = crd.metadata;
  const { group, names, scope, conversion, preserveUnknownFields } = crd.spec;
  const errors: FieldError[] = [];
  if (name !== '' && name !== `${names.plural}.${group}`) {
    errors.push(invalidValue('metadata.name', name, 'must be spec.names.plural+"."+spec.group'));
  }
  errors.push(...checkGroup(crd));
  if (scope === '') errors.push(required('spec.scope'));
  else if (!SCOPES.includes(scope)) errors.push(unsupported('spec.scope', scope, SCOPES));
  if (!isSame(crd.spec.versions, old?.spec.versions)) errors.push(...checkVersions(crd));
  errors.push(...checkNames(names));
  const strategy = conversion?.strategy ?? '';
  if (!STRATEGIES.includes(strategy)) {
    errors.push(unsupported('spec.conversion.strategy', strategy, STRATEGIES));
  }
  if (preserveUnknownFields) {
    const instead = 'set x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema';
    const why = `cannot set to true, ${instead} instead`;
    errors.push(invalidValue('spec.preserveUnknownFields', true, why));
  }
  if (old && scope !== old.spec.scope) {
    errors.push(invalidValue('spec.scope', scope, 'field is immutable'));
  }
  if (old && names.kind !== old.spec.names.kind) {
    errors.push(invalidValue('spec.names.kind', names.kind, 'field is immutable'));
  }
  for (const [at, stored] of (crd.status?.storedVersions ?? []).entries()) {
    if (crd.spec.versions.some((version) => version.name === stored)) continue;
    const why =
      `missing from spec.versions; ${stored} was previously a storage version, and must remain ` +
      'in spec.versions until a storage migration ensures no data remains persisted in ' +
      `${stored} and removes ${stored} from status.storedVersions`;
    errors.push(invalidValue(`status.storedVersions[${at}]`, stored, why));
  }
  return errors;
}

/** Returns a warning for each feature in the CRD that the lab doesn't simulate. */
export function checkUnmodelled({ spec }: CustomResourceDefinition): string[] {
  const schemas = spec.versions.flatMap(({ schema }) => [
    ...schemasIn(schema?.openAPIV3Schema ?? {}, ''),
  ]);
  const warnings: string[] = [];
  if (schemas.some(([schema]) => schema['x-kubernetes-validations']?.length)) {
    warnings.push(
      'x-kubernetes-validations is not modelled in this lab: CEL rules are not checked',
    );
  }
  if (spec.conversion?.strategy === 'Webhook') {
    warnings.push(
      'spec.conversion.webhook is not modelled in this lab: only apiVersion is converted',
    );
  }
  return warnings;
}

function checkGroup({ metadata, spec: { group } }: CustomResourceDefinition): FieldError[] {
  if (group === '') return [required('spec.group')];
  const problems = isDnsSubdomain(group);
  if (problems.length > 0) return [invalidValue('spec.group', group, problems.join(','))];
  if (!group.includes('.')) {
    return [invalidValue('spec.group', group, 'should be a domain with at least one dot')];
  }
  if (!/(^|\.)(k8s|kubernetes)\.io$/.test(group) || metadata.annotations?.[APPROVAL]) return [];
  const see = 'see https://github.com/kubernetes/enhancements/pull/1111';
  const why = `protected groups must have approval annotation "${APPROVAL}", ${see}`;
  return [required(`metadata.annotations[${APPROVAL}]`, why)];
}

function checkLabel(path: string, name: string, isMixedCase = false): FieldError[] {
  if (name === '') return [required(path)];
  const why = isDns1035Label(isMixedCase ? name.toLowerCase() : name).join(',');
  const prefix = isMixedCase ? 'may have mixed case, but should otherwise match: ' : '';
  return why === '' ? [] : [invalidValue(path, name, prefix + why)];
}

function checkNames(names: CustomNames): FieldError[] {
  const { plural, singular = '', kind, listKind = '' } = names;
  const at = 'spec.names';
  return [
    ...checkLabel(`${at}.plural`, plural),
    ...checkLabel(`${at}.singular`, singular),
    ...checkLabel(`${at}.kind`, kind, true),
    ...checkLabel(`${at}.listKind`, listKind, true),
    ...(['shortNames', 'categories'] as const).flatMap((field) =>
      (names[field] ?? []).flatMap((name, index) => checkLabel(`${at}.${field}[${index}]`, name)),
    ),
    ...(kind !== '' && kind === listKind
      ? [invalidValue(`${at}.listKind`, listKind, 'kind and listKind may not be the same')]
      : []),
  ];
}

/** Unlike upstream, errors about the whole list show version names instead of Go values. */
function checkVersions({ spec: { versions } }: CustomResourceDefinition): FieldError[] {
  const names = versions.map(({ name }) => name);
  const errors = versions.flatMap((version, at) => [
    ...checkLabel(`spec.versions[${at}].name`, version.name),
    ...checkVersion(version, at, versions),
  ]);
  if (new Set(names).size < names.length) {
    errors.push(invalidValue('spec.versions', names, 'must contain unique version names'));
  }
  if (versions.filter(({ storage }) => storage).length !== 1) {
    const why = 'must have exactly one version marked as storage version';
    errors.push(invalidValue('spec.versions', names, why));
  }
  return errors;
}

function checkVersion(version: CustomVersion, at: number, all: CustomVersion[]): FieldError[] {
  // Upstream's internal type moves a field up to `spec` if it's the same in all versions, and
  // errors use that path.
  const pathOf = (field: keyof CustomVersion, hoisted: string = field): string =>
    all.every((other) => isSame(other[field], version[field]))
      ? `spec.${hoisted}`
      : `spec.versions[${at}].${field}`;
  const schema = version.schema?.openAPIV3Schema;
  const scale = version.subresources?.scale;
  return [
    ...(schema
      ? checkSchema(schema, `${pathOf('schema', 'validation')}.openAPIV3Schema`)
      : [required(`spec.versions[${at}].schema.openAPIV3Schema`, 'schemas are required')]),
    ...(scale ? checkScale(scale, `${pathOf('subresources')}.scale`) : []),
    ...(version.additionalPrinterColumns ?? []).flatMap((column, index) =>
      checkColumn(column, `${pathOf('additionalPrinterColumns')}[${index}]`),
    ),
    ...(version.selectableFields ?? []).flatMap(({ jsonPath }, index) =>
      checkSelectable(schema, jsonPath, `${pathOf('selectableFields')}[${index}].jsonPath`),
    ),
  ];
}

function checkSelectable(root: Schema | undefined, jsonPath: string, path: string): FieldError[] {
  const names = jsonPath.split('.').slice(1);
  if (names.reduce((schema, name) => schema && schemaOfField(schema, name), root)) return [];
  return [invalidValue(path, jsonPath, 'is an invalid path: does not refer to a valid field')];
}

function checkScale(scale: ScalePaths, path: string): FieldError[] {
  return (['spec', 'status'] as const).flatMap((part) => {
    const field = `${part}ReplicasPath` as const;
    if (scale[field] === '') return [required(`${path}.${field}`)];
    if (scale[field].startsWith(`.${part}.`)) return [];
    return [invalidValue(`${path}.${field}`, scale[field], `should be a json path under .${part}`)];
  });
}

function checkColumn({ name, type, jsonPath }: PrinterColumn, path: string): FieldError[] {
  const errors = name === '' ? [required(`${path}.name`)] : [];
  const known = `must be one of ${COLUMN_TYPES.join(',')}`;
  if (type === '') errors.push(required(`${path}.type`, known));
  else if (!COLUMN_TYPES.includes(type)) errors.push(invalidValue(`${path}.type`, type, known));
  if (jsonPath === '') errors.push(required(`${path}.JSONPath`));
  else if (!jsonPath.startsWith('.')) {
    const why = 'must be a simple json path starting with .';
    errors.push(invalidValue(`${path}.JSONPath`, jsonPath, why));
  }
  return errors;
}
