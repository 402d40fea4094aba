import { charge, COST, limitLength } from '../../cluster/kernel/index.ts';
import { formatNumber } from '../number-format.ts';
import { AwkError } from './token.ts';
import { toNumber, type Value } from './value.ts';

/**
 * Implements `printf` and `sprintf`.
 * @throws AwkError for a missing argument or an unknown conversion.
 */
export function formatAwk(
  format: string,
  values: readonly Value[],
  asText: (value: Value) => string,
  caller = 'printf',
): string {
  const rest = [...values];
  const take = (): Value => {
    if (rest.length > 0) return rest.shift();
    throw new AwkError(`run time error: not enough arguments passed to ${caller}("${format}")`);
  };
  return format.replace(
    /%([-+ 0#]*)(\*|\d*)(?:\.(\*|\d*))?[hlL]*([a-zA-Z%])/g,
    (_whole, flags: string, width: string, precision: string | undefined, kind: string) => {
      if (kind === '%') return '%';
      const size = width === '*' ? toNumber(take()) : Number(width);
      limitLength(size);
      charge(1 + size * COST.copy);
      const digits =
        precision === undefined
          ? undefined
          : Number(precision === '*' ? toNumber(take()) : precision);
      if (kind === 's') return pad(asText(take()).slice(0, digits), flags, size);
      if (kind === 'c') return pad(characterOf(take(), asText), flags, size);
      if (!/[diouxXeEfFgG]/.test(kind)) {
        throw new AwkError(`run time error: bad conversion in ${caller}("${format}")`);
      }
      const number = toNumber(take());
      return signed(kind, number, { flags, size, digits });
    },
  );
}

function characterOf(value: Value, asText: (value: Value) => string): string {
  return typeof value === 'number' ? String.fromCodePoint(value & 0xff) : asText(value).slice(0, 1);
}

interface Width {
  readonly flags: string;
  readonly size: number;
  readonly digits: number | undefined;
}

function signed(kind: string, number: number, { flags, size, digits }: Width): string {
  const isNegative = number < 0 && (!/[diu]/.test(kind) || number <= -1);
  const sign = isNegative ? '-' : flags.includes('+') ? '+' : flags.includes(' ') ? ' ' : '';
  const text = formatNumber(kind, Math.abs(number), digits, flags.includes('#'));
  if (flags.includes('0') && !flags.includes('-')) {
    return sign + text.padStart(size - sign.length, '0');
  }
  return pad(sign + text, flags, size);
}

function pad(text: string, flags: string, width: number): string {
  return flags.includes('-') ? text.padEnd(width) : text.padStart(width);
}
