import { duplicate, forbiddenField, required, type FieldError } from '../field-error.ts';
import { shapeOf } from '../type-shape.ts';
import { checkLabel } from './field-checks.ts';
import type { Volume } from './pod-spec.ts';

/** The required fields of each volume source. Source: core/validation `validate…VolumeSource` */
const requiredFields: Readonly<Record<string, readonly string[]>> = {
  configMap: ['name'],
  hostPath: ['path'],
  nfs: ['server', 'path'],
  persistentVolumeClaim: ['claimName'],
  secret: ['secretName'],
};

/**
 * Returns the errors and the names of the valid volumes, which containers may mount.
 *
 * Source: core/validation `ValidateVolumes`
 */
export function checkVolumes(volumes: readonly Volume[]): {
  readonly errors: readonly FieldError[];
  readonly names: ReadonlySet<string>;
} {
  const errors: FieldError[] = [];
  const names = new Set<string>();
  for (const [index, volume] of volumes.entries()) {
    const at = `spec.volumes[${index}]`;
    const found = [...checkSource(volume, at), ...checkLabel(volume.name, `${at}.name`)];
    if (names.has(volume.name)) found.push(duplicate(`${at}.name`, volume.name));
    if (found.length === 0) names.add(volume.name);
    errors.push(...found);
  }
  return { errors, names };
}

function checkSource(volume: Volume, at: string): FieldError[] {
  const shape = shapeOf('Volume');
  const known = shape.is === 'struct' ? [...shape.fields.keys()] : [];
  const [source, ...more] = known.filter((key) => key !== 'name' && volume[key] !== undefined);
  if (source === undefined) return [required(at, 'must specify a volume type')];
  const fields = volume[source] as Readonly<Record<string, unknown>>;
  return [
    ...(requiredFields[source] ?? [])
      .filter((field) => !fields[field])
      .map((field) => required(`${at}.${source}.${field}`)),
    ...more.map((other) =>
      forbiddenField(`${at}.${other}`, 'may not specify more than 1 volume type'),
    ),
  ];
}
