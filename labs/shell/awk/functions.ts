import { charge, COST } from '../../cluster/kernel/index.ts';
import type { Match } from '../regex/index.ts';
import { formatAwk } from './format.ts';
import { findPattern, patternOf } from './record.ts';
import { AwkError } from './token.ts';
import { toNumber, type Value } from './value.ts';

/** The interpreter services available to built-in functions. */
export interface BuiltinContext {
  readonly asText: (value: Value) => string;
  readonly random: () => number;
  readonly wallUs: number;
  set(name: string, value: Value): void;
}

type AwkBuiltin = (given: readonly Value[], caller: BuiltinContext) => Value;

/** Built-in functions that take only evaluated arguments. The others are in calls.ts. */
export const simpleFunctions: Readonly<Record<string, AwkBuiltin>> = {
  substr: ([text, from, length], { asText }) => {
    const start = Math.round(toNumber(from));
    const end = length === undefined ? Infinity : start + Math.round(toNumber(length));
    return asText(text).slice(Math.max(0, start - 1), Math.max(0, end - 1));
  },
  index: ([text, part], { asText }) => asText(text).indexOf(asText(part)) + 1,
  match: ([text, pattern], { asText, set }) => {
    const found = findPattern(asText(pattern), asText(text));
    set('RSTART', found ? found.index + 1 : 0);
    set('RLENGTH', found ? found.text.length : -1);
    return found ? found.index + 1 : 0;
  },
  sprintf: ([format, ...values], { asText }) =>
    formatAwk(asText(format), values, asText, 'sprintf'),
  tolower: ([text], { asText }) => asText(text).replace(/[A-Z]/g, (char) => char.toLowerCase()),
  toupper: ([text], { asText }) => asText(text).replace(/[a-z]/g, (char) => char.toUpperCase()),
  int: ([value]) => Math.trunc(toNumber(value)),
  sqrt: ([value]) => Math.sqrt(toNumber(value)),
  rand: (_given, { random }) => random(),
  srand: () => 0,
  systime: (_given, { wallUs }) => Math.floor(wallUs / 1_000_000),
  fflush: () => 0,
};

/**
 * awk functions that the lab omits. Their results vary between platforms, so replaying a saved
 * session could give different output.
 */
export const missingFunctions = new Set([
  'atan2',
  'cos',
  'sin',
  'exp',
  'log',
  'strftime',
  'mktime',
]);

/** Implements `sub` and `gsub`. In `by`, `&` is the matched text and `\&` is a literal `&`. */
export function substitute(
  text: string,
  pattern: string,
  by: string,
  isGlobal: boolean,
): { readonly text: string; readonly count: number } {
  let count = 0;
  let end = -1;
  const replacer = ({ index: at, text: found }: Match): string => {
    if (found === '' && at === end) return found;
    count++;
    charge(0.5 + by.length * (1 + (by.includes('&') ? found.length : 0)) * COST.scan);
    end = at + found.length;
    return by.replace(/\\\\&|\\&|&/g, (mark) => {
      if (mark === '&') return found;
      return mark === '\\&' ? '&' : `\\${found}`;
    });
  };
  const changed = patternOf(pattern).replace(text, replacer, isGlobal ? Infinity : 1);
  return { text: changed, count };
}

export function missingFunction(name: string): never {
  throw new AwkError(`function ${name} is not part of this lab`);
}
