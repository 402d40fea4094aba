import { kindOf, shapeOf } from '../../cluster/api/index.ts';
import { protoFieldsOf } from './proto-fields.ts';

/** The prefix of every encoded object. Source: apimachinery runtime/serializer/protobuf */
const MAGIC = Buffer.from('k8s\0');

/** One field of a message: its number, and a varint or bytes. */
type Piece = readonly [number: number, value: bigint | Buffer];

type Fields = Record<string, unknown>;

/**
 * Decodes an object that a Go client sent as protobuf, as most kubectl commands that create objects
 * do.
 *
 * Sources: gogo/protobuf; k8s.io/api generated.proto
 *
 * @returns Undefined if the bytes aren't protobuf, or the kind is unknown.
 */
export function decodeProtobuf(bytes: Buffer): object | undefined {
  if (!bytes.subarray(0, MAGIC.length).equals(MAGIC)) return undefined;
  try {
    const unknown = new Map(readMessage(bytes.subarray(MAGIC.length)));
    const typeMeta = new Map(readMessage(asBytes(unknown.get(1))));
    const [apiVersion, kind] = [1, 2].map((number) => asBytes(typeMeta.get(number)).toString());
    const type = kindOf({ apiVersion: apiVersion!, kind: kind!, metadata: {} })?.typeName ?? kind!;
    if (!protoFieldsOf(type)) return undefined;
    return { apiVersion, kind, ...readStruct(type, asBytes(unknown.get(2))) };
  } catch {
    return undefined;
  }
}

/** Throws if the bytes aren't a valid message. */
export function* readMessage(bytes: Buffer): Generator<Piece> {
  let at = 0;
  const readVarint = (): bigint => {
    let value = 0n;
    for (let shift = 0n; ; shift += 7n) {
      const byte = bytes.readUInt8(at++);
      value |= BigInt(byte & 0x7f) << shift;
      if (byte < 0x80) return value;
    }
  };
  while (at < bytes.length) {
    const key = Number(readVarint());
    if ((key & 7) === 0) {
      yield [key >> 3, readVarint()];
      continue;
    }
    if ((key & 7) !== 2) throw new Error('no such field in Kubernetes');
    const length = Number(readVarint());
    yield [key >> 3, bytes.subarray(at, at + length)];
    at += length;
  }
}

/** For an inlined message, `type` supplies the field numbers and `shape` is the outer struct's. */
function readStruct(type: string, bytes: Buffer, shape = shapeOf(type)): Fields {
  const fields = protoFieldsOf(type);
  const result: Fields = {};
  for (const [number, value] of readMessage(bytes)) {
    const field = fields?.get(number);
    if (!field) continue;
    const { isPointer, name } = field;
    if (name.startsWith('.')) {
      Object.assign(result, readStruct(name.slice(1), asBytes(value), shape));
      continue;
    }
    const of = (shape.is === 'struct' && shape.fields.get(name)) || 'string';
    const read = readField(of, value, result[name]);
    if (isPointer || (read !== '' && read !== 0 && read !== false && read !== null)) {
      result[name] = read;
    }
  }
  return result;
}

/** Decodes one field. Lists and maps arrive an entry at a time, so each is added to `before`. */
function readField(type: string, value: Piece[1], before: unknown): unknown {
  const shape = shapeOf(type);
  if (type === 'ExtraValue') return readItems(asBytes(value));
  if (shape.is === 'list') return [...((before as unknown[]) ?? []), readValue(shape.of, value)];
  if (shape.is !== 'map') return readValue(type, value);
  const entry = new Map(readMessage(asBytes(value)));
  const key = asBytes(entry.get(1)).toString();
  const inner = entry.get(2) ?? Buffer.alloc(0);
  return { ...(before as Fields), [key]: readField(shape.of, inner, undefined) };
}

function readValue(type: string, value: Piece[1]): unknown {
  switch (shapeOf(type).is) {
    case 'bool':
      return value !== 0n;
    case 'int32':
    case 'int64':
      return Number(BigInt.asIntN(64, value as bigint));
    case 'bytes':
      return asBytes(value).toString('base64');
    case 'struct':
      return readStruct(type, asBytes(value));
    case 'own':
      return readOwn(type, asBytes(value));
    default:
      return asBytes(value).toString();
  }
}

/** Decodes types that have a custom JSON marshaller in Go. */
function readOwn(type: string, bytes: Buffer): unknown {
  const parts = new Map(readMessage(bytes));
  const name = type.replace(/^\W|.*\./g, '');
  if (name.endsWith('Time')) {
    if (parts.size === 0) return null;
    const seconds = Number(parts.get(1) ?? 0n);
    const micros = Math.floor(Number(parts.get(2) ?? 0n) / 1_000);
    const text = new Date(seconds * 1_000).toISOString().slice(0, 19);
    return name === 'Time' ? `${text}Z` : `${text}.${String(micros).padStart(6, '0')}Z`;
  }
  if (name === 'IntOrString') {
    const isText = parts.get(1) === 1n;
    return isText
      ? asBytes(parts.get(3)).toString()
      : Number(BigInt.asIntN(64, asNumber(parts.get(2))));
  }
  const text = asBytes(parts.get(1)).toString();
  return name === 'Quantity' ? text : (JSON.parse(text || 'null') as unknown);
}

function readItems(bytes: Buffer): string[] {
  return [...readMessage(bytes)].map(([, item]) => asBytes(item).toString());
}

function asBytes(value: Piece[1] | undefined): Buffer {
  return Buffer.isBuffer(value) ? value : Buffer.alloc(0);
}

function asNumber(value: Piece[1] | undefined): bigint {
  return typeof value === 'bigint' ? value : 0n;
}
