import { charge, COST, limitLength } from '../../cluster/kernel/index.ts';
import { backslashWord } from './quote.ts';
import { formatNumber } from '../number-format.ts';
import { unescape } from './escape.ts';

/** An error in the format or arguments of `printf`. */
export interface PrintfProblem {
  readonly kind: 'number' | 'format' | 'missing';
  readonly word: string;
}

/** Implements printf(1), which reuses the format until all arguments are consumed. */
export function formatPrintf(
  format: string,
  values: readonly string[],
): { text: string; problems: readonly PrintfProblem[] } {
  const problems: PrintfProblem[] = [];
  const rest = values.toReversed();
  let text = '';
  for (;;) {
    const before = rest.length;
    const piece = formatOnce(format, rest, problems);
    text += piece.text;
    limitLength(text.length);
    charge((format.length + piece.text.length) * COST.copy);
    if (piece.isStopped || rest.length === 0 || rest.length === before) break;
  }
  return { text, problems };
}

function formatOnce(
  format: string,
  rest: string[],
  problems: PrintfProblem[],
): { text: string; isStopped: boolean } {
  let text = '';
  let at = 0;
  while (at < format.length) {
    const next = format.indexOf('%', at);
    const literal = unescape(format.slice(at, next < 0 ? undefined : next), '');
    text += literal.text;
    if (literal.isStopped) return { text, isStopped: true };
    if (next < 0) break;
    const directive = /^%([-+ 0#]*)(\*|\d*)(?:\.(\*|\d*))?([a-zA-Z%])?/.exec(format.slice(next))!;
    at = next + directive[0].length;
    const [whole, flags = '', width = '', precision, kind = ''] = directive;
    if (!'diouxXcsbqfeEgG%'.includes(kind) || kind === '') {
      problems.push(
        kind === '' ? { kind: 'missing', word: whole } : { kind: 'format', word: kind },
      );
      return { text, isStopped: true };
    }
    if (kind === '%') {
      text += '%';
      continue;
    }
    const number = (word: string): number => Number(word === '*' ? (rest.pop() ?? '0') : word);
    const size = number(width);
    const digits = precision === undefined ? undefined : number(precision);
    limitLength(text.length + size);
    charge(1);
    const value = rest.pop() ?? '';
    if (kind === 'b') {
      const escaped = unescape(value, '0');
      text += pad(escaped.text, flags, size);
      if (escaped.isStopped) return { text, isStopped: true };
    } else text += formatValue(kind, flags, size, digits, value, problems);
  }
  return { text, isStopped: false };
}

function formatValue(
  kind: string,
  flags: string,
  width: number,
  digits: number | undefined,
  value: string,
  problems: PrintfProblem[],
): string {
  if (kind === 's') return pad(digits === undefined ? value : value.slice(0, digits), flags, width);
  if (kind === 'c') return pad(value.slice(0, 1), flags, width);
  if (kind === 'q') return pad(backslashWord(value), flags, width);
  const number = readNumber(value, problems);
  const sign = number < 0 ? '-' : flags.includes('+') ? '+' : flags.includes(' ') ? ' ' : '';
  const size = Math.abs(number);
  const text = formatNumber(kind, size, digits, flags.includes('#'));
  if (flags.includes('0') && !flags.includes('-')) {
    return sign + text.padStart(width - sign.length, '0');
  }
  return pad(sign + text, flags, width);
}

function readNumber(value: string, problems: PrintfProblem[]): number {
  if (/^["']/.test(value)) return value.codePointAt(1) ?? 0;
  const text = value.trim();
  if (text === '') return 0;
  const match = /^[-+]?(0x[0-9a-f]+|\d+(\.\d*)?(e[-+]?\d+)?|\.\d+)/i.exec(text);
  if (match === null || match[0] !== text) problems.push({ kind: 'number', word: value });
  if (match === null) return 0;
  if (/^[-+]?0[0-7]+$/.test(match[0])) return parseInt(match[0], 8);
  return match[0].startsWith('-') ? -Number(match[0].slice(1)) : Number(match[0]);
}

function pad(text: string, flags: string, width: number): string {
  return flags.includes('-') ? text.padEnd(width) : text.padStart(width);
}
