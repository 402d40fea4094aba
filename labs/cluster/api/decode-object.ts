import { decodeAs } from './decode.ts';
import { groupVersionOf, type Kind } from './kind.ts';
import type { KubeObject } from './object.ts';
import { hasField } from './type-shape.ts';

/**
 * Is told of what a lenient reader overlooks: fields that a kind does not have, or has twice.
 *
 * Shape:   `['unknown field "spec.nodename"']`
 * Errors:  a sentence, where that is reason enough to refuse the whole
 */
export type Complain = (faults: readonly string[]) => string | undefined;

/** Makes an object of a kind out of JSON. Errors: why it is none */
export function decodeObject(
  json: unknown,
  kind: Kind,
  complain: Complain = () => undefined,
  duplicates: readonly string[] = [],
): KubeObject | string {
  const decoded =
    kind.schema?.decode(json ?? {}) ??
    decodeAs<Partial<KubeObject>>(kind.typeName ?? kind.kind, json ?? {});
  if (typeof decoded === 'string') return decoded;
  const { unknown, value } = decoded;
  return complain([...duplicates, ...unknown.map(describeUnknown)]) ?? complete(value, kind);
}

/** Shape: `unknown field "spec.nodename"` */
export function describeUnknown(field: string): string {
  return `unknown field ${JSON.stringify(field)}`;
}

/** What an object has even if nobody wrote it, without what Go leaves out. */
export function complete(object: Partial<KubeObject>, kind: Kind): KubeObject {
  const { metadata: written = {}, ...rest } = object;
  const metadata = withoutEmpty(written);
  const whole = { ...rest, apiVersion: groupVersionOf(kind), kind: kind.kind, metadata };
  const hasSpec = !kind.schema && hasField(kind.kind, 'spec');
  return hasSpec ? { ...whole, spec: object.spec ?? {} } : whole;
}

/** Every list and every map of an object's metadata is `omitempty`. */
function withoutEmpty(metadata: KubeObject['metadata']): KubeObject['metadata'] {
  const isEmpty = (value: unknown): boolean =>
    typeof value === 'object' && value !== null && Object.keys(value).length === 0;
  const fields = Object.entries(metadata);
  if (!fields.some(([, value]) => isEmpty(value))) return metadata;
  return Object.fromEntries(fields.filter(([, value]) => !isEmpty(value)));
}
