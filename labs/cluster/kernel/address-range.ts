/** An IPv4 CIDR block. */
export interface AddressRange {
  readonly address: string;
  readonly prefixLength: number;
}

/** Parses CIDR notation such as `10.244.1.0/24`. Returns undefined if it is invalid. */
export function parseRange(text: string): AddressRange | undefined {
  const [, address = '', length = ''] = /^(\d+(?:\.\d+){3})\/(\d+)$/.exec(text) ?? [];
  const isRange = address !== '' && Number(length) <= 32;
  const areBytes = address.split('.').every((part) => Number(part) < 256);
  return isRange && areBytes ? { address, prefixLength: Number(length) } : undefined;
}

export function formatRange({ address, prefixLength }: AddressRange): string {
  return `${address}/${prefixLength}`;
}

export function isInRange(
  address: string,
  { address: start, prefixLength }: AddressRange,
): boolean {
  if (prefixLength === 0) return true;
  return (numberOf(address) ^ numberOf(start)) >>> (32 - prefixLength) === 0;
}

export function sizeOfRange({ prefixLength }: AddressRange): number {
  return prefixLength === 0 ? 4_294_967_296 : (1 << (32 - prefixLength)) >>> 0;
}

/** The IP address at `offset` from the start of the range. */
export function addressAt({ address }: AddressRange, offset: number): string {
  const number = numberOf(address) + offset;
  return [24, 16, 8, 0].map((bits) => (number >>> bits) & 255).join('.');
}

/** How far `address` is from the start of the range. The inverse of `addressAt`. */
export function offsetIn({ address: start }: AddressRange, address: string): number {
  return numberOf(address) - numberOf(start);
}

function numberOf(address: string): number {
  return address.split('.').reduce((sum, part) => (sum << 8) | Number(part), 0) >>> 0;
}
