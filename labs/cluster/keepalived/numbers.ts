import { SECOND } from '../kernel/index.ts';
import type { Diagnostics } from './diagnostics.ts';

const UNSIGNED_MAX = 4_294_967_295;

/**
 * Parses numbers as keepalived does. A malformed number such as `10x` is reported, but its leading
 * digits are still used. Under `--config-test`, or if `isLenient` is false, it's rejected instead.
 *
 * @see keepalived 2.2.7 lib/parser.c `read_int_func`, `read_unsigned_func`,
 * `read_decimal_unsigned_long_func`
 */
export class NumberParser {
  readonly #diagnostics: Diagnostics;

  constructor(diagnostics: Diagnostics) {
    this.#diagnostics = diagnostics;
  }

  /** Parses a non-negative integer. Returns undefined if it's invalid or out of range. */
  unsigned(text: string, min: number, max: number, isLenient = true): number | undefined {
    const warning = isLenient && !this.#diagnostics.isTest ? 'WARNING - ' : '';
    if (text.startsWith('-')) {
      this.#diagnostics.report(`${warning}negative number '${text}'`);
      return undefined;
    }
    const value = Number.parseInt(text, 10);
    const isWhole = /^\d+$/.test(text);
    if (!isWhole) this.#diagnostics.report(`${warning}invalid number '${text}'`);
    else if (value > UNSIGNED_MAX) {
      this.#diagnostics.report(`${warning}number '${text}' outside unsigned integer range`);
    } else if (value < min || value > max) this.#outside(text, min, max);
    return isWhole || warning !== '' ? within(value, min, max) : undefined;
  }

  /** Parses an integer. Returns undefined if it's invalid or out of range. */
  signed(text: string, min: number, max: number): number | undefined {
    const warning = this.#diagnostics.isTest ? '' : 'WARNING - ';
    const value = Number.parseInt(text, 10);
    const isWhole = /^[-+]?\d+$/.test(text);
    if (!isWhole) this.#diagnostics.report(`${warning}invalid number '${text}'`);
    else if (value < min || value > max) this.#outside(text, min, max);
    return isWhole || warning !== '' ? within(value, min, max) : undefined;
  }

  /**
   * Parses seconds with up to six decimal places. `min` and `max` are in microseconds.
   *
   * @returns microseconds, or undefined if the value is out of range
   */
  time(text: string, min: number, max: number): number | undefined {
    const warning = this.#diagnostics.isTest ? '' : 'WARNING - ';
    if (text.startsWith('-')) {
      this.#diagnostics.report(`${warning}negative number '${text}'`);
      return undefined;
    }
    const [whole = '', decimals = ''] = text.split('.');
    if (decimals.length > 6) {
      this.#diagnostics.report(`${warning}number '${text}' has too many decimal places`);
    }
    const digits = whole + decimals.slice(0, 6).padEnd(6, '0');
    const value = Number.parseInt(digits, 10) || 0;
    if (!/^\d+$/.test(digits)) this.#diagnostics.report(`${warning}invalid number '${text}'`);
    else if (value < min || value > max) {
      const range = `[${formatDecimal(min)}, ${formatDecimal(max)}]`;
      this.#diagnostics.report(`${warning}number '${text}' outside range ${range}`);
    }
    return within(value, min, max);
  }

  #outside(text: string, min: number, max: number): void {
    this.#diagnostics.report(`number '${text}' outside range [${min}, ${max}]`);
  }
}

function within(value: number, min: number, max: number): number | undefined {
  return value >= min && value <= max ? value : undefined;
}

/** Formats microseconds as seconds: 10,000 becomes `0.010000`. */
export function formatDecimal(us: number): string {
  return `${Math.floor(us / SECOND)}.${String(us % SECOND).padStart(6, '0')}`;
}
