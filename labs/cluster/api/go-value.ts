import { goType } from './decode.ts';
import type { Json } from './json.ts';
import { shapeOf } from './type-shape.ts';

/** Formats a value like Go's `%+v`, for example `map[spec:map[containers:[a b]]]`. */
export function formatGoValue(value: Json): string {
  if (value === null) return '<nil>';
  if (Array.isArray(value)) return `[${value.map(formatGoValue).join(' ')}]`;
  if (typeof value !== 'object') return String(value);
  const pairs = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1));
  return `map[${pairs.map(([key, inner]) => `${key}:${formatGoValue(inner)}`).join(' ')}]`;
}

/**
 * Returns Go's error for a failed conversion from unstructured data. It doesn't name the field.
 *
 * Source: apimachinery runtime/converter.go `fromUnstructured`
 */
export function describeUnstructured(json: unknown, type: string): string {
  const from = kindOf(json);
  const { is } = shapeOf(type);
  if (is === 'struct') return `cannot restore struct from: ${from}`;
  if (is === 'map') return `cannot restore map from ${from}`;
  if (is === 'list' || is === 'bytes') return `cannot restore slice from ${from}`;
  const isConvertible = from === 'int64' && is === 'string';
  if (isConvertible) return `cannot convert int64 to ${goType(type)}`;
  return `unrecognized type: ${is}`;
}

function kindOf(json: unknown): string {
  if (Array.isArray(json)) return 'slice';
  if (typeof json === 'number') return Number.isInteger(json) ? 'int64' : 'float64';
  return { object: 'map', boolean: 'bool' }[typeof json as string] ?? typeof json;
}
