import { charge, COST } from '../../cluster/kernel/index.ts';

/** A numeric string: input text that looks like a number, and so compares as one. */
export interface NumericString {
  readonly text: string;
  readonly number: number;
}

/** An awk value. `undefined` means uninitialized, and acts as both '' and 0. */
export type Value = number | string | NumericString | undefined;

const NUMBER = /^\s*([-+]?(?:\d+\.?\d*(?:[eE][-+]?\d+)?|\.\d+(?:[eE][-+]?\d+)?))/;
/** Integers that fit in a C `int` are printed without CONVFMT or OFMT. */
const INT_MAX = 2_147_483_647;

/** Converts input text (a field, argument or line) to a value, detecting numeric strings. */
export function parseInputValue(text: string): Value {
  const found = NUMBER.exec(text);
  const isWhole = found !== null && text.slice(found[0].length).trim() === '';
  return isWhole ? { text, number: Number(found[1]) } : text;
}

export function toNumber(value: Value): number {
  if (typeof value === 'number') return value;
  if (value === undefined) return 0;
  if (typeof value === 'object') return value.number;
  return Number(NUMBER.exec(value)?.[1] ?? 0);
}

/** @param format Applies CONVFMT or OFMT to fractional and very large numbers. */
export function toText(value: Value, format: (value: number) => string): string {
  if (typeof value === 'string') return value;
  if (value === undefined) return '';
  if (typeof value === 'object') return value.text;
  if (Number.isInteger(value) && Math.abs(value) <= INT_MAX) return String(value + 0 || 0);
  if (Number.isNaN(value)) return 'nan';
  if (!Number.isFinite(value)) return value > 0 ? 'inf' : '-inf';
  return format(value);
}

export function isTrue(value: Value): boolean {
  if (typeof value === 'string') return value !== '';
  return toNumber(value) !== 0;
}

/** Three-way comparison. It's numeric unless either operand is a plain string. */
export function compare(a: Value, b: Value, format: (value: number) => string): number {
  if (typeof a !== 'string' && typeof b !== 'string') return toNumber(a) - toNumber(b);
  const [left, right] = [toText(a, format), toText(b, format)];
  charge((left.length + right.length) * COST.copy);
  return left === right ? 0 : left < right ? -1 : 1;
}

/** An associative array. `ordered` lists the keys in the order mawk's `for (k in a)` does. */
export class AwkArray extends Map<string, Value> {
  get ordered(): string[] {
    charge(this.size * 1.5);
    const keys = [...this.keys()].toReversed();
    const places = new Map(keys.map((key) => [key, bucketOf(key)]));
    return keys.sort((a, b) => places.get(a)! - places.get(b)!);
  }
}

/** The key's hash bucket, as in mawk's hash.c: FNV-1a with 64 buckets. */
function bucketOf(key: string): number {
  let hash = 2_166_136_261;
  for (let at = 0; at < key.length; at++) {
    hash = Math.imul(hash ^ key.charCodeAt(at), 16_777_619);
  }
  return (hash >>> 0) & 63;
}
