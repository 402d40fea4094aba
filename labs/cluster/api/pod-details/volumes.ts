import { forbiddenField, invalidValue, notFoundValue, required } from '../field-error.ts';
import type { FieldError } from '../field-error.ts';
import type { Container, Volume, VolumeMount } from '../kinds/pod-spec.ts';
import { checkFieldRef, checkResourceRef } from './environment.ts';
import type { FieldSelector, ResourceSelector } from './environment.ts';
import { checkEach, checkNoBacksteps, checkOptionalEnum, checkRelativePath } from './fields.ts';
import type { SecurityContext } from './security.ts';

interface Item {
  key?: string;
  path?: string;
  mode?: number;
  fieldRef?: FieldSelector;
  resourceFieldRef?: ResourceSelector;
}

interface Files {
  name?: string;
  defaultMode?: number;
  items?: Item[];
}

interface Projection {
  secret?: Files;
  configMap?: Files;
  downwardAPI?: Files;
  serviceAccountToken?: { expirationSeconds?: number; path?: string };
}

type Sources = Volume &
  Omit<Projection, 'serviceAccountToken'> & { projected?: Files & { sources?: Projection[] } };

type Mount = VolumeMount & {
  mountPropagation?: string;
  recursiveReadOnly?: string;
  subPathExpr?: string;
};

const hostPathTypes = [
  ...['', 'BlockDevice', 'CharDevice', 'Directory', 'DirectoryOrCreate', 'File', 'FileOrCreate'],
  'Socket',
];

const metadataFields = ['annotations', 'labels', 'name', 'namespace', 'uid'].map(
  (name) => `metadata.${name}`,
);

/** Source: `validateVolumeSource` */
export function checkVolumeSource(volume: Volume, at: string): FieldError[] {
  const { hostPath, nfs, projected } = volume as Sources;
  const errors = (['secret', 'configMap', 'downwardAPI', 'projected'] as const).flatMap((type) => {
    const files = (volume as Sources)[type];
    const path = `${at}.${type}`;
    return files
      ? [...checkMode(files.defaultMode, `${path}.defaultMode`), ...checkItems(files, type, path)]
      : [];
  });
  if (hostPath?.path) {
    errors.push(
      ...checkNoBacksteps(hostPath.path, `${at}.hostPath.path`),
      ...checkOptionalEnum(hostPath.type, hostPathTypes, `${at}.hostPath.type`),
    );
  }
  if (nfs && !nfs.path?.startsWith('/')) {
    errors.push(invalidValue(`${at}.nfs.path`, nfs.path ?? '', 'must be an absolute path'));
  }
  return [...errors, ...checkProjections(projected?.sources, `${at}.projected`)];
}

function checkMode(mode: number | undefined, at: string): FieldError[] {
  if (mode === undefined || (mode >= 0 && mode <= 0o777)) return [];
  return [invalidValue(at, mode, 'must be a number between 0 and 0777 (octal), both inclusive')];
}

/** Source: `validateKeyToPath`, `validateDownwardAPIVolumeFile` */
function checkItems({ items }: Files, type: string, at: string): FieldError[] {
  return checkEach(items, `${at}.items`, (item, itemAt) => {
    // Upstream leaves the index out of a downward API item's errors.
    const isDownward = type === 'downwardAPI';
    const path = isDownward ? at : itemAt;
    return [
      ...(isDownward || item.key ? [] : [required(`${path}.key`)]),
      ...checkFilePath(item.path, `${path}.path`),
      ...(isDownward ? checkDownwardItem(item, path) : []),
      ...checkMode(item.mode, `${path}.mode`),
    ];
  });
}

function checkDownwardItem({ fieldRef, resourceFieldRef }: Item, at: string): FieldError[] {
  if (fieldRef) {
    const why = 'fieldRef and resourceFieldRef can not be specified simultaneously';
    const errors = checkFieldRef(fieldRef, metadataFields, `${at}.fieldRef`);
    return resourceFieldRef ? [...errors, invalidValue(at, 'resource', why)] : errors;
  }
  if (!resourceFieldRef) return [required(at, 'one of fieldRef and resourceFieldRef is required')];
  return resourceFieldRef.containerName
    ? checkResourceRef(resourceFieldRef, `${at}.resourceFieldRef`)
    : [required(`${at}.resourceFieldRef.containerName`)];
}

/** Source: `ValidateLocalNonReservedPath` */
function checkFilePath(path: string | undefined, at: string): FieldError[] {
  if (!path) return [required(at)];
  const errors = checkRelativePath(path, at);
  if (/^\.\.(?!\/)/.test(path)) errors.push(invalidValue(at, path, "must not start with '..'"));
  return errors;
}

/** Source: `validateProjectionSources` */
function checkProjections(sources: Projection[] | undefined, at: string): FieldError[] {
  const paths = new Set<string>();
  return checkEach(sources, `${at}.sources`, (source, sourceAt) => {
    const errors: FieldError[] = [];
    for (const type of ['secret', 'configMap', 'downwardAPI'] as const) {
      const files = source[type];
      if (!files) continue;
      if (type !== 'downwardAPI' && !files.name) errors.push(required(`${sourceAt}.${type}.name`));
      errors.push(...checkItems(files, type, `${sourceAt}.${type}`));
      for (const { path } of files.items ?? []) {
        if (!path) continue;
        const why = 'conflicting duplicate paths';
        if (paths.has(path)) errors.push(invalidValue(at, files.name ?? path, why));
        paths.add(path);
      }
    }
    const token = source.serviceAccountToken;
    if (token?.expirationSeconds !== undefined && token.expirationSeconds < 600) {
      const path = `${sourceAt}.serviceAccountToken.expirationSeconds`;
      const why = 'may not specify a duration less than 10 minutes';
      errors.push(invalidValue(path, token.expirationSeconds, why));
    }
    if (token) errors.push(...checkFilePath(token.path, `${at}.path`));
    if (Object.keys(source).length > 1) {
      errors.push(forbiddenField(sourceAt, 'may not specify more than 1 volume type per source'));
    }
    return errors;
  });
}

/**
 * @param invalidVolumes Upstream treats a volume with errors as missing.
 * @see `ValidateVolumeMounts`
 */
export function checkMounts(
  { securityContext, volumeMounts }: Container,
  invalidVolumes: ReadonlySet<string>,
  at: string,
): FieldError[] {
  const { privileged }: SecurityContext = securityContext ?? {};
  return checkEach<Mount>(volumeMounts, at, (mount, path) => {
    const { mountPropagation, name, subPath = '', subPathExpr = '' } = mount;
    const errors = invalidVolumes.has(name) ? [notFoundValue(`${path}.name`, name)] : [];
    // Upstream leaves the mount's index out of most of these errors.
    errors.push(...checkRelativePath(subPath, `${at}.subPath`));
    if (subPath && subPathExpr) {
      const why = 'subPathExpr and subPath are mutually exclusive';
      errors.push(invalidValue(`${path}.subPathExpr`, subPathExpr, why));
    }
    const modes = ['Bidirectional', 'HostToContainer', 'None'];
    errors.push(
      ...checkRelativePath(subPathExpr, `${at}.subPathExpr`),
      ...checkOptionalEnum(mountPropagation, modes, `${at}.mountPropagation`),
    );
    if (mountPropagation === 'Bidirectional' && !privileged) {
      const why = 'Bidirectional mount propagation is available only to privileged containers';
      errors.push(forbiddenField(`${at}.mountPropagation`, why));
    }
    return [...errors, ...checkRecursiveReadOnly(mount, `${at}.recursiveReadOnly`)];
  });
}

function checkRecursiveReadOnly(mount: Mount, at: string): FieldError[] {
  const { mountPropagation = 'None', readOnly, recursiveReadOnly: mode } = mount;
  if (mode !== 'Enabled' && mode !== 'IfPossible') {
    return checkOptionalEnum(mode, ['Disabled', 'Enabled', 'IfPossible'], at);
  }
  return [
    ...(readOnly ? [] : ['readOnly is true']),
    ...(mountPropagation === 'None' ? [] : ['mountPropagation is None or not specified']),
  ].map((when) => forbiddenField(at, `may only be specified when ${when}`));
}
