import { charge, COST, limitLength } from '../../../../cluster/kernel/index.ts';
import { decodeBase64 } from '../../../../cluster/api/index.ts';
import { formatNumber } from '../../../number-format.ts';
import { TemplateError } from './syntax.ts';

/** Formats a value like Go's `%v`. All numbers are treated as floats, as in decoded JSON. */
export function formatValue(value: unknown): string {
  charge(0.5 + (typeof value === 'string' ? value.length * COST.copy : 0));
  if (value === undefined || value === null) return '<no value>';
  if (typeof value === 'number') return formatFloat(value);
  if (Array.isArray(value)) return `[${value.map(formatValue).join(' ')}]`;
  if (typeof value !== 'object') return String(value);
  const keys = Object.keys(value).sort();
  const pairs = keys.map((key) => `${key}:${formatValue((value as Fields)[key])}`);
  return `map[${pairs.join(' ')}]`;
}

export type Fields = Readonly<Record<string, unknown>>;

/** Go uses exponent notation from one million up: 1e+06. */
function formatFloat(value: number): string {
  if (Math.abs(value) < 1e21 && Math.abs(value) < 1e6) return String(value);
  return value.toExponential().replace(/e([+-])(\d)$/, 'e$10$2');
}

export function isTrue(value: unknown): boolean {
  if (value === undefined || value === null) return false;
  if (Array.isArray(value)) return value.length > 0;
  if (typeof value === 'object') return Object.keys(value).length > 0;
  return Boolean(value);
}

type TemplateFunction = (...given: readonly unknown[]) => unknown;

const compare =
  (accepts: (order: number) => boolean): TemplateFunction =>
  (a, b) => {
    if (typeof a !== typeof b || (typeof a !== 'number' && typeof a !== 'string')) {
      throw new TemplateError('incompatible types for comparison');
    }
    return accepts(a === b ? 0 : a < (b as typeof a) ? -1 : 1);
  };

/**
 * Go's built-in template functions, plus those that kubectl adds. Source: text/template funcs.go
 */
export const functions: Readonly<Record<string, TemplateFunction>> = {
  and: (...given) => given.find((one) => !isTrue(one)) ?? given.at(-1),
  or: (...given) => given.find(isTrue) ?? given.at(-1),
  not: (value) => !isTrue(value),
  len: (value) => {
    if (typeof value === 'string' || Array.isArray(value)) return value.length;
    if (typeof value === 'object' && value !== null) return Object.keys(value).length;
    throw new TemplateError(`error calling len: len of ${formatValue(value)}`);
  },
  index: (value, ...keys) => keys.reduce(pick, value),
  eq: (first, ...others) => others.includes(first),
  ne: (a, b) => a !== b,
  lt: compare((order) => order < 0),
  le: compare((order) => order <= 0),
  gt: compare((order) => order > 0),
  ge: compare((order) => order >= 0),
  print: (...given) => given.map(formatValue).join(''),
  println: (...given) => `${given.map(formatValue).join(' ')}\n`,
  printf: (format, ...given) => formatAll(formatValue(format), given),
  exists: (value, ...keys) => keys.reduce<unknown>(maybePick, value) !== undefined,
  base64decode: (text) => decodeBase64(formatValue(text)),
};

function pick(value: unknown, key: unknown): unknown {
  if (typeof key === 'object' && key !== null) {
    throw new TemplateError('error calling index: the key must be a string or a number');
  }
  if (Array.isArray(value) && (Number(key) < 0 || Number(key) >= value.length)) {
    throw new TemplateError(`error calling index: reflect: slice index out of range`);
  }
  return maybePick(value, key);
}

function maybePick(value: unknown, key: unknown): unknown {
  if (typeof value !== 'object' || value === null || typeof key === 'object') return undefined;
  return Object.hasOwn(value, String(key)) ? (value as Fields)[String(key)] : undefined;
}

function formatAll(format: string, given: readonly unknown[]): string {
  const rest = [...given];
  return format.replace(
    /%([-0]*)(\d*)(?:\.(\d+))?([a-zA-Z%])/g,
    (_whole, flags: string, width: string, digits: string | undefined, verb: string) => {
      if (verb === '%') return '%';
      if (rest.length === 0) return `%!${verb}(MISSING)`;
      limitLength(Number(width));
      charge(Number(width) * COST.copy);
      const value = rest.shift();
      const isFloat = 'feg'.includes(verb) && typeof value === 'number';
      const text = isFloat
        ? (value < 0 ? '-' : '') +
          formatNumber(verb, Math.abs(value), digits === undefined ? undefined : Number(digits))
        : verb === 'q'
          ? (JSON.stringify(value) ?? '%!q(<nil>)')
          : verb === 'd' && typeof value === 'number'
            ? `%!d(float64=${formatValue(value)})`
            : formatValue(value);
      return flags.includes('-') ? text.padEnd(Number(width)) : text.padStart(Number(width));
    },
  );
}
