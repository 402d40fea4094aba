import { decodeAs } from './decode.ts';
import { groupVersionOf, type Kind } from './kind.ts';
import type { KubeObject } from './object.ts';
import { hasField } from './type-shape.ts';

/**
 * Receives messages about unknown and duplicate fields, such as `unknown field "spec.nodename"`.
 * Returns an error message to reject the object, or undefined to accept it.
 */
export type FieldErrorHandler = (faults: readonly string[]) => string | undefined;

/** Decodes JSON into an object of the given kind, or returns an error message. */
export function decodeObject(
  json: unknown,
  kind: Kind,
  onFieldFaults: FieldErrorHandler = () => undefined,
  duplicates: readonly string[] = [],
): KubeObject | string {
  const decoded =
    kind.schema?.decode(json ?? {}) ??
    decodeAs<Partial<KubeObject>>(kind.typeName ?? kind.kind, json ?? {});
  if (typeof decoded === 'string') return decoded;
  const { unknown, value } = decoded;
  return (
    onFieldFaults([...duplicates, ...unknown.map(describeUnknownFields)]) ??
    normalizeObject(value, kind)
  );
}

export function describeUnknownFields(field: string): string {
  return `unknown field ${JSON.stringify(field)}`;
}

/** Adds the fields that Go always serializes and drops the empty metadata that it omits. */
export function normalizeObject(object: Partial<KubeObject>, kind: Kind): KubeObject {
  const { metadata: written = {}, ...rest } = object;
  const metadata = withoutEmpty(written);
  const whole = { ...rest, apiVersion: groupVersionOf(kind), kind: kind.kind, metadata };
  const hasSpec = !kind.schema && hasField(kind.kind, 'spec');
  return hasSpec ? { ...whole, spec: object.spec ?? {} } : whole;
}

/** Drops empty lists and maps, because Go marks all of them `omitempty` in ObjectMeta. */
function withoutEmpty(metadata: KubeObject['metadata']): KubeObject['metadata'] {
  const isEmpty = (value: unknown): boolean =>
    typeof value === 'object' && value !== null && Object.keys(value).length === 0;
  const fields = Object.entries(metadata);
  if (!fields.some(([, value]) => isEmpty(value))) return metadata;
  return Object.fromEntries(fields.filter(([, value]) => !isEmpty(value)));
}
