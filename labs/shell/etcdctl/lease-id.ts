import { quote } from './print-fields.ts';

/** Parses a lease ID. Returns undefined unless it is a hex number that fits in 63 bits. */
export function parseLeaseId(text: string): string | undefined {
  return /^0*(?:[0-9a-fA-F]{1,15}|[0-7][0-9a-fA-F]{15})$/.test(text)
    ? text.toLowerCase().replace(/^0+(?=.)/, '')
    : undefined;
}

/** The error that Go's `strconv.ParseInt` gives for invalid or out-of-range text. */
export function parseIntError(text: string, base: 10 | 16): string {
  const isNumber = (base === 16 ? /^[0-9a-fA-F]+$/ : /^[+-]?\d+$/).test(text);
  const why = isNumber ? 'value out of range' : 'invalid syntax';
  return `strconv.ParseInt: parsing ${quote(text)}: ${why}`;
}

/** Formats a lease ID like Go's `%016x`. */
export function formatLeaseId(id: string): string {
  return id.padStart(16, '0');
}
