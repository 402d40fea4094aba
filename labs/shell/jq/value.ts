import { charge, COST, joinLimited, limitDepth } from '../../cluster/kernel/index.ts';

export type Json = null | boolean | number | string | Json[] | { [key: string]: Json };

export type JsonObject = { [key: string]: Json };

export function isObject(value: Json): value is JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Ignores inherited properties such as `constructor`. */
export function fieldOf(object: JsonObject, key: string): Json {
  return Object.hasOwn(object, key) ? object[key]! : null;
}

export function typeOf(value: Json): string {
  if (value === null) return 'null';
  return Array.isArray(value) ? 'array' : typeof value;
}

/** Everything but `false` and `null` is true. */
export function isTrue(value: Json): boolean {
  return value !== null && value !== false;
}

const order = ['null', 'false', 'true', 'number', 'string', 'array', 'object'];

function rank(value: Json): number {
  return order.indexOf(typeof value === 'boolean' ? String(value) : typeOf(value));
}

/** Three-way comparison in jq's sort order: by type, then by value. */
export function compare(a: Json, b: Json): number {
  charge(COST.scan + (typeof a === 'string' ? a.length * COST.copy : 0));
  if (rank(a) !== rank(b)) return rank(a) - rank(b);
  if (typeof a === 'number') return a - (b as number);
  if (typeof a === 'string') return a === b ? 0 : a < (b as string) ? -1 : 1;
  if (Array.isArray(a)) return compareLists(a, b as Json[]);
  return isObject(a) ? compareObjects(a, b as JsonObject) : 0;
}

function compareLists(a: readonly Json[], b: readonly Json[]): number {
  for (let at = 0; at < Math.min(a.length, b.length); at++) {
    const difference = compare(a[at]!, b[at]!);
    if (difference !== 0) return difference;
  }
  return a.length - b.length;
}

function compareObjects(a: JsonObject, b: JsonObject): number {
  const keys = compareLists(sortedKeys(a), sortedKeys(b));
  if (keys !== 0) return keys;
  const values = (object: JsonObject): Json[] => sortedKeys(object).map((key) => object[key]!);
  return compareLists(values(a), values(b));
}

export function sortedKeys(object: JsonObject): string[] {
  const keys = Object.keys(object);
  charge(keys.length / 4);
  return keys.sort();
}

export interface Style {
  /** One level of indentation, or '' for compact output. */
  readonly indent: string;
  readonly isSorted: boolean;
}

const compact: Style = { indent: '', isSorted: false };

/** Serializes a value as jq prints it. */
export function format(value: Json, style: Style = compact, depth = 0): string {
  limitDepth(depth);
  charge(0.5 + (typeof value === 'string' ? value.length : 0) * COST.copy);
  if (typeof value === 'number') return formatNumber(value);
  if (typeof value === 'string') return JSON.stringify(value).replaceAll('\u007f', '\\u007f');
  if (typeof value !== 'object' || value === null) return String(value);
  const before = style.indent.repeat(depth);
  const inner = before + style.indent;
  const [open, close] = Array.isArray(value) ? '[]' : '{}';
  const parts = Array.isArray(value)
    ? value.map((item) => format(item, style, depth + 1))
    : (style.isSorted ? sortedKeys(value) : Object.keys(value)).map((key) => {
        const gap = style.indent === '' ? '' : ' ';
        return `${JSON.stringify(key)}:${gap}${format(value[key]!, style, depth + 1)}`;
      });
  charge((parts.reduce((sum, part) => sum + part.length, 0) * COST.copy) / 4);
  if (parts.length === 0 || style.indent === '') return `${open}${joinLimited(parts, ',')}${close}`;
  return `${open}\n${inner}${joinLimited(parts, `,\n${inner}`)}\n${before}${close}`;
}

/** Numbers from 1e17 up use exponent notation, like C's `%.17g`. */
function formatNumber(value: number): string {
  if (Math.abs(value) < 1e17) return String(value);
  return Number.isFinite(value)
    ? value.toExponential()
    : `${value < 0 ? '-' : ''}1.7976931348623157e+308`;
}

/** Describes a value for an error message by its type and truncated JSON: `array ([1,2])`. */
export function describe(value: Json): string {
  const text = format(value);
  return `${typeOf(value)} (${text.length > 11 ? `${text.slice(0, 10)}...` : text})`;
}
