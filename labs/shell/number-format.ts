import { LimitError, limitLength } from '../cluster/kernel/index.ts';

/**
 * Formats a number as C's `printf` does, without the sign.
 * @param kind The conversion letter, one of `diuoxXeEfFgG`.
 * @param magnitude The number's absolute value.
 */
export function formatNumber(
  kind: string,
  magnitude: number,
  digits: number | undefined,
  hasPrefix = false,
): string {
  if (!Number.isFinite(magnitude)) return Number.isNaN(magnitude) ? 'nan' : 'inf';
  limitLength(digits ?? 0);
  const text = formatPlain(
    kind,
    magnitude,
    digits !== undefined && digits >= 0 ? Math.trunc(digits) : undefined,
    hasPrefix,
  );
  return /[EGX]/.test(kind) ? text.toUpperCase() : text;
}

function formatPlain(
  kind: string,
  magnitude: number,
  digits: number | undefined,
  hasPrefix: boolean,
): string {
  switch (kind.toLowerCase()) {
    case 'o':
      return padWhole((hasPrefix ? '0' : '') + Math.trunc(magnitude).toString(8), digits);
    case 'x':
      return (hasPrefix ? '0x' : '') + padWhole(Math.trunc(magnitude).toString(16), digits);
    case 'f':
      return fixed(magnitude, digits ?? 6);
    case 'e':
      return exponential(magnitude, digits ?? 6);
    case 'g':
      return general(magnitude, Math.max(1, digits ?? 6), hasPrefix);
    default:
      return padWhole(BigInt(Math.trunc(magnitude)).toString(), digits);
  }
}

function padWhole(text: string, digits = 0): string {
  return text.padStart(digits, '0');
}

/** Implements `%f`. C rounds exact halves to the even digit, whereas JavaScript rounds them up. */
function fixed(magnitude: number, digits: number): string {
  const scaled = magnitude * Number(`1e${digits}`);
  const isMiddle = digits < 29 && scaled % 1 === 0.5 && Number.isInteger(magnitude * (2 << digits));
  if (!isMiddle) return magnitude.toFixed(limitPrecision(digits));
  const even = Math.floor(scaled) + (Math.floor(scaled) % 2);
  return (even / Number(`1e${digits}`)).toFixed(digits);
}

function exponential(magnitude: number, digits: number): string {
  return magnitude.toExponential(limitPrecision(digits)).replace(/e([+-])(\d)$/, 'e$10$2');
}

/** Implements `%g`: fixed or exponent notation depending on magnitude, without trailing zeros. */
function general(magnitude: number, digits: number, keepsZeros: boolean): string {
  const whole = exponential(magnitude, digits - 1);
  const exponent = Number(whole.slice(whole.indexOf('e') + 1));
  if (exponent < -4 || exponent >= digits) {
    return keepsZeros ? whole : whole.replace(/\.?0*e/, 'e');
  }
  const text = fixed(magnitude, digits - 1 - exponent);
  return keepsZeros || !text.includes('.') ? text : text.replace(/\.?0+$/, '');
}

/** The maximum number of decimal places that JavaScript can format. */
export const PRECISION_MAX = 100;

export function limitPrecision(digits: number): number {
  if (digits > PRECISION_MAX) throw new LimitError('precision too large', PRECISION_MAX, 'digits');
  return digits;
}
