import { utf8 } from '../encoding/utf8.ts';

/** Encodes a string field in protobuf's wire format. As in proto3, empty values are omitted. */
export function textField(field: number, text: string): number[] {
  return bytesField(field, utf8(text));
}

export function bytesField(field: number, bytes: readonly number[]): number[] {
  return [...lengthPrefix(field, bytes.length), ...bytes];
}

/** The tag and length that precede a field's bytes. */
export function lengthPrefix(field: number, length: number): number[] {
  return length === 0 ? [] : [(field << 3) | 2, ...varint(BigInt(length))];
}

export function numberField(field: number, value: number): number[] {
  return value === 0 ? [] : [field << 3, ...varint(BigInt(value))];
}

/** Encodes a 64-bit integer that is given as a hex string. */
export function idField(field: number, id: string | undefined): number[] {
  return id === undefined ? [] : [field << 3, ...varint(BigInt(`0x${id}`))];
}

function varint(value: bigint): number[] {
  const bytes: number[] = [];
  let rest = value;
  for (; rest > 127n; rest >>= 7n) bytes.push(Number(rest & 127n) | 128);
  return [...bytes, Number(rest)];
}

/** Eight bytes, big-endian. */
export function uint64(value: number): number[] {
  const high = Math.floor(value / 4_294_967_296);
  return [high, value].flatMap((half) => [24, 16, 8, 0].map((shift) => (half >>> shift) & 0xff));
}
