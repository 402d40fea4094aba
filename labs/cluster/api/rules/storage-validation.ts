/*
 * Unlike upstream, the error for an immutable spec doesn't end with a diff.
 *
 * Source: pkg/apis/core/validation, pkg/apis/storage/validation
 */
import { forbiddenField, invalidValue, required, type FieldError } from '../field-error.ts';
import { checkSelector } from '../meta-selector.ts';
import { isDnsSubdomain, isQualifiedName } from '../name-rule.ts';
import { isSame } from '../object.ts';
import { parseQuantity } from '../quantity.ts';
import { sourcesOf } from '../volume-binding.ts';
import { checkEnum } from '../kinds/field-checks.ts';
import type { ClaimSpec, PersistentVolumeClaim } from '../kinds/persistent-volume-claim.ts';
import type { PersistentVolume } from '../kinds/persistent-volume.ts';
import type { StorageClass } from '../kinds/storage-class.ts';

const accessModes = ['ReadOnlyMany', 'ReadWriteMany', 'ReadWriteOnce', 'ReadWriteOncePod'];

const requiredFields: Readonly<Record<string, readonly string[]>> = {
  csi: ['driver', 'volumeHandle'],
  hostPath: ['path'],
  local: ['path'],
  nfs: ['server', 'path'],
};

export function checkPersistentVolume(
  { spec }: PersistentVolume,
  old?: PersistentVolume,
): FieldError[] {
  const { capacity = {}, persistentVolumeReclaimPolicy: policy } = spec;
  const errors = spec.accessModes?.length ? [] : [required('spec.accessModes')];
  errors.push(...checkShared(spec, 'spec'));
  const resources = Object.keys(capacity);
  if (resources.length === 0) errors.push(required('spec.capacity'));
  if (resources.join() === 'storage') {
    errors.push(...checkSize(capacity['storage']!, 'spec.capacity[storage]'));
  } else {
    const text = `Unsupported value: ${JSON.stringify(spec.capacity ?? null)}`;
    const reason = 'FieldValueNotSupported';
    errors.push({ field: 'spec.capacity', reason, text: `${text}: supported values: "storage"` });
  }
  const policies = ['Delete', 'Recycle', 'Retain'];
  errors.push(...checkEnum(policy, policies, 'spec.persistentVolumeReclaimPolicy'));
  errors.push(...checkSource(spec), ...checkNodeAffinity(spec));
  return old ? [...errors, ...checkVolumeUpdate(spec, old.spec)] : errors;
}

function checkSource(spec: PersistentVolume['spec']): FieldError[] {
  const [first, ...others] = sourcesOf(spec);
  if (!first) return [required('spec', 'must specify a volume type')];
  const [type, source] = first;
  const errors = (requiredFields[type] ?? [])
    .filter((field) => !source[field])
    .map((field) => required(`spec.${type}.${field}`));
  const { path } = source;
  if (typeof path === 'string' && path !== '') {
    const at = `spec.${type}.path`;
    if (type !== 'nfs' && path.split('/').includes('..')) {
      errors.push(invalidValue(at, path, "must not contain '..'"));
    } else if (type === 'nfs' && !path.startsWith('/')) {
      errors.push(invalidValue(at, path, 'must be an absolute path'));
    }
  }
  const why = 'may not specify more than 1 volume type';
  return [...errors, ...others.map(([other]) => forbiddenField(`spec.${other}`, why))];
}

function checkNodeAffinity({ local, nodeAffinity }: PersistentVolume['spec']): FieldError[] {
  const at = 'spec.nodeAffinity';
  if (!nodeAffinity) return local ? [required(at, 'Local volume requires node affinity')] : [];
  if (!nodeAffinity.required) {
    return [required(`${at}.required`, 'must specify required node constraints')];
  }
  if (nodeAffinity.required.nodeSelectorTerms?.length) return [];
  const why = 'must have at least one node selector term';
  return [required(`${at}.required.nodeSelectorTerms`, why)];
}

function checkVolumeUpdate(spec: PersistentVolume['spec'], old: typeof spec): FieldError[] {
  const errors: FieldError[] = [];
  if (!isSame(sourcesOf(spec), sourcesOf(old))) {
    const at = 'spec.persistentvolumesource';
    errors.push(forbiddenField(at, `${at} is immutable after creation`));
  }
  for (const field of ['volumeMode', 'nodeAffinity'] as const) {
    if (old[field] === undefined || isSame(spec[field], old[field])) continue;
    errors.push(invalidValue(field, spec[field] ?? null, 'field is immutable'));
  }
  return errors;
}

export function checkClaim(
  { spec }: PersistentVolumeClaim,
  old?: PersistentVolumeClaim,
): FieldError[] {
  return [...checkClaimSpec(spec, 'spec'), ...(old ? checkClaimUpdate(spec, old) : [])];
}

export function checkClaimSpec(spec: ClaimSpec, at: string): FieldError[] {
  const size = spec.resources?.requests?.['storage'];
  const sizeAt = `${at}.resources[storage]`;
  return [
    ...(spec.accessModes?.length
      ? []
      : [required(`${at}.accessModes`, 'at least 1 access mode is required')]),
    ...checkSelector(spec.selector, `${at}.selector`),
    ...checkShared(spec, at),
    ...(size === undefined ? [required(sizeAt)] : checkSize(size, sizeAt)),
  ];
}

/**
 * A claim's spec is immutable, except that an unset volume name or class may be filled in, and a
 * bound claim may request more storage.
 */
function checkClaimUpdate(spec: ClaimSpec, old: PersistentVolumeClaim): FieldError[] {
  const isBound = old.status?.phase === 'Bound';
  const fixedPart = (one: ClaimSpec): object => ({
    ...one,
    ...(!old.spec.volumeName && { volumeName: '' }),
    ...(old.spec.storageClassName === undefined && { storageClassName: '' }),
    ...(isBound && { resources: one.resources?.limits, volumeAttributesClassName: '' }),
  });
  if (!isSame(fixedPart(spec), fixedPart(old.spec))) {
    const exceptions = 'resources.requests and volumeAttributesClassName for bound claims';
    return [forbiddenField('spec', `spec is immutable after creation except ${exceptions}`)];
  }
  const [size, before, capacity] = [
    spec.resources?.requests,
    old.spec.resources?.requests,
    old.status?.capacity,
  ].map((list) => parseQuantity(list?.['storage'] ?? 0) ?? 0n) as [bigint, bigint, bigint];
  if (size >= before || size > capacity) return [];
  const at = 'spec.resources.requests.storage';
  return [forbiddenField(at, 'field can not be less than status.capacity')];
}

function checkShared(spec: ClaimSpec | PersistentVolume['spec'], at: string): FieldError[] {
  const { accessModes: modes = [], storageClassName: name, volumeMode } = spec;
  const errors = modes.flatMap((mode) => checkEnum(mode, accessModes, `${at}.accessModes`));
  if (modes.includes('ReadWriteOncePod') && new Set(modes).size > 1) {
    const why = 'may not use ReadWriteOncePod with other access modes';
    errors.push(forbiddenField(`${at}.accessModes`, why));
  }
  for (const why of name ? isDnsSubdomain(name) : []) {
    errors.push(invalidValue(`${at}.storageClassName`, name, why));
  }
  if (volumeMode === undefined) return errors;
  return [...errors, ...checkEnum(volumeMode, ['Block', 'Filesystem'], `${at}.volumeMode`)];
}

function checkSize(size: string, at: string): FieldError[] {
  const isPositive = (parseQuantity(size) ?? 1n) > 0n;
  return isPositive ? [] : [invalidValue(at, size, 'must be greater than zero')];
}

export function checkStorageClass(object: StorageClass, old?: StorageClass): FieldError[] {
  const { provisioner, reclaimPolicy, volumeBindingMode: mode } = object;
  const errors = provisioner
    ? isQualifiedName(provisioner.toLowerCase()).map((why) =>
        invalidValue('provisioner', provisioner, why),
      )
    : [required('provisioner')];
  errors.push(
    ...checkEnum(reclaimPolicy, ['Delete', 'Retain'], 'reclaimPolicy'),
    ...checkEnum(mode, ['Immediate', 'WaitForFirstConsumer'], 'volumeBindingMode'),
  );
  if (!old) return errors;
  for (const field of [
    'parameters',
    'provisioner',
    'reclaimPolicy',
    'volumeBindingMode',
  ] as const) {
    if (isSame(object[field], old[field])) continue;
    errors.push(invalidValue(field, object[field] ?? null, 'field is immutable'));
  }
  return errors;
}
