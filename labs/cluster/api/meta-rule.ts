import { sizeOfText } from './base64.ts';
import { forbiddenField, invalidValue, required, tooLong, type FieldError } from './field-error.ts';
import { isDnsLabel, isLabelValue, isQualifiedName } from './name-rule.ts';
import type { KubeObject, ObjectMeta, OwnerReference } from './object.ts';

/** The maximum total size of keys and values, in bytes. Source: `TotalAnnotationSizeLimitB` */
const ANNOTATIONS_MAX = 262_144;

interface MetaRules {
  readonly group: string;
  readonly isNamespaced: boolean;
  checkName(name: string): string[];
}

/** Source: apimachinery api/validation/objectmeta.go `ValidateObjectMeta`, `…Update` */
export function checkMeta(object: KubeObject, rules: MetaRules, old?: KubeObject): FieldError[] {
  const { metadata } = object;
  const errors = checkNames(metadata, rules);
  errors.push(
    ...checkLabels(metadata.labels, 'metadata.labels'),
    ...checkAnnotations(metadata.annotations, 'metadata.annotations'),
    ...checkOwners(metadata.ownerReferences ?? []),
  );
  for (const [index, name] of (metadata.finalizers ?? []).entries()) {
    errors.push(...isQualifiedName(name).map((why) => invalidValue(FINALIZERS, name, why)));
    if (rules.group === '' && !name.includes('/') && !plainFinalizers.has(name)) {
      const why = 'name is neither a standard finalizer name nor is it fully qualified';
      errors.push(invalidValue(`${FINALIZERS}[${index}]`, name, why));
    }
  }
  return old ? [...errors, ...checkMetaUpdate(metadata, old.metadata)] : errors;
}

const FINALIZERS = 'metadata.finalizers';

/** Source: pkg/apis/core/helper `IsStandardFinalizerName` */
const plainFinalizers = new Set(['kubernetes', 'orphan', 'foregroundDeletion']);

function checkOwners(references: readonly OwnerReference[]): FieldError[] {
  const at = 'metadata.ownerReferences';
  const errors = references.flatMap((reference) =>
    (['apiVersion', 'kind', 'name', 'uid'] as const)
      .filter((field) => !reference[field])
      .map((field) => {
        const what = field === 'apiVersion' ? 'version ' : '';
        return invalidValue(`${at}.${field}`, '', `${what}must not be empty`);
      }),
  );
  const [first, second] = references.filter(({ controller }) => controller);
  if (first === undefined || second === undefined) return errors;
  const named = [first, second].map(({ kind, name }) => `${kind}/${name}`).join(' and ');
  const only = 'Only one reference can have Controller set to true. Found "true" in references for';
  return [...errors, invalidValue(at, references, `${only} ${named}`)];
}

function checkNames({ name = '', generateName, namespace }: ObjectMeta, rules: MetaRules) {
  const errors: FieldError[] = [];
  if (generateName !== undefined && generateName !== '') {
    for (const why of rules.checkName(generateName.replace(/-$/, 'a'))) {
      errors.push(invalidValue('metadata.generateName', generateName, why));
    }
  }
  if (name === '') errors.push(required('metadata.name', 'name or generateName is required'));
  else {
    for (const why of rules.checkName(name)) errors.push(invalidValue('metadata.name', name, why));
  }
  if (rules.isNamespaced && namespace) {
    for (const why of isDnsLabel(namespace)) {
      errors.push(invalidValue('metadata.namespace', namespace, why));
    }
  }
  if (!rules.isNamespaced && namespace) {
    errors.push(forbiddenField('metadata.namespace', 'not allowed on this type'));
  }
  return errors;
}

/** Source: apimachinery meta/v1/validation `ValidateLabels` */
export function checkLabels(labels: Record<string, string> = {}, at: string): FieldError[] {
  return Object.entries(labels).flatMap(([key, value]) => [
    ...isQualifiedName(key).map((why) => invalidValue(at, key, why)),
    ...isLabelValue(value).map((why) => invalidValue(at, value, why)),
  ]);
}

export function checkAnnotations(
  annotations: Record<string, string> = {},
  at: string,
): FieldError[] {
  let size = 0;
  const errors: FieldError[] = [];
  for (const [key, value] of Object.entries(annotations)) {
    size += sizeOfText(key) + sizeOfText(value);
    for (const why of isQualifiedName(key.toLowerCase())) {
      errors.push(invalidValue(at, key, why));
    }
  }
  return size > ANNOTATIONS_MAX ? [...errors, tooLong(at, ANNOTATIONS_MAX)] : errors;
}

const immutableFields = ['name', 'namespace', 'uid', 'creationTimestamp'] as const;

function checkMetaUpdate(metadata: ObjectMeta, old: ObjectMeta): FieldError[] {
  const added = (metadata.finalizers ?? []).filter((name) => !old.finalizers?.includes(name));
  const errors: FieldError[] = [];
  if (old.deletionTimestamp !== undefined && added.length > 0) {
    const what = `[]string{${added.map((name) => JSON.stringify(name)).join(', ')}}`;
    const why = 'no new finalizers can be added if the object is being deleted';
    errors.push(forbiddenField(FINALIZERS, `${why}, found new finalizers ${what}`));
  }
  const changed = immutableFields
    .filter((field) => metadata[field] !== old[field])
    .map((field) => {
      return invalidValue(`metadata.${field}`, metadata[field] ?? '', 'field is immutable');
    });
  return [...errors, ...changed];
}
