import { charge, COST } from '../../cluster/kernel/index.ts';

/** A text that came from outside and looks like a number: it compares as one. */
export interface Numeral {
  readonly text: string;
  readonly number: number;
}

/** A value. Shape: undefined was never set, and is both '' and 0 */
export type Value = number | string | Numeral | undefined;

const NUMBER = /^\s*([-+]?(?:\d+\.?\d*(?:[eE][-+]?\d+)?|\.\d+(?:[eE][-+]?\d+)?))/;
/** What fits into C's `int` is printed as it is. */
const INT_MAX = 2_147_483_647;

/** A field, an argument, or a line that was read. */
export function fromOutside(text: string): Value {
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

/** Shape: `format` is CONVFMT or OFMT, for numbers that are not whole */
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

/** Shape: negative, 0 or positive. Numbers compare as such unless one of both is a text. */
export function compare(a: Value, b: Value, format: (value: number) => string): number {
  if (typeof a !== 'string' && typeof b !== 'string') return toNumber(a) - toNumber(b);
  const [left, right] = [toText(a, format), toText(b, format)];
  charge((left.length + right.length) * COST.copy);
  return left === right ? 0 : left < right ? -1 : 1;
}

/** An array; what goes through it meets its keys in the order of mawk's table. */
export class AwkArray extends Map<string, Value> {
  get ordered(): string[] {
    charge(this.size * 1.5);
    const keys = [...this.keys()].toReversed();
    const places = new Map(keys.map((key) => [key, placeOf(key)]));
    return keys.sort((a, b) => places.get(a)! - places.get(b)!);
  }
}

/** The list of the table that a key is in. Source: mawk's hash.c, FNV-1a; 64 lists */
function placeOf(key: string): number {
  let hash = 2_166_136_261;
  for (let at = 0; at < key.length; at++) {
    hash = Math.imul(hash ^ key.charCodeAt(at), 16_777_619);
  }
  return (hash >>> 0) & 63;
}
