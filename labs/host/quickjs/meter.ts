/*
 * Rewrites a WebAssembly binary so that it burns fuel, and traps when there is none left.
 *
 * QuickJS's own interrupt counts only JavaScript jumps and calls. A loop around one slow built-in,
 * such as `JSON.stringify`, could then freeze the lab for minutes. Fuel counts every loop in the
 * engine itself, and is the same in every browser.
 *
 * Source: https://webassembly.github.io/spec/core/binary/
 */
const SECTION = { table: 4, global: 6, export: 7, code: 10 } as const;
const HEADER_BYTES = 8;

/** Copying or filling memory burns one unit per 2⁵ bytes. */
const BULK_SHIFT = 5;

class Reader {
  readonly bytes: Uint8Array;
  at = 0;

  constructor(bytes: Uint8Array) {
    this.bytes = bytes;
  }

  get isDone(): boolean {
    return this.at >= this.bytes.length;
  }

  byte(): number {
    return this.bytes[this.at++]!;
  }

  /** Reads a LEB128 number. The value is only right if it's unsigned and fits in 31 bits. */
  number(): number {
    let value = 0;
    for (let shift = 0; ; shift += 7) {
      const byte = this.byte();
      value |= (byte & 0x7f) << shift;
      if (byte < 0x80) return value;
    }
  }

  /** Reads a length-prefixed block, and returns a reader for its contents. */
  sized(): Reader {
    const length = this.number();
    return new Reader(this.bytes.subarray(this.at, (this.at += length)));
  }

  rest(): Uint8Array {
    return this.bytes.subarray(this.at);
  }
}

type Bytes = ArrayLike<number>;

/**
 * Returns a copy of the binary that counts fuel. The copy exports the counter as `fuel`, and its
 * function table, which is made growable, as `table`.
 */
export function addMeter(binary: Uint8Array): Uint8Array<ArrayBuffer> {
  const reader = new Reader(binary.subarray(HEADER_BYTES));
  const parts: Bytes[] = [binary.subarray(0, HEADER_BYTES)];
  let fuel = 0;
  while (!reader.isDone) {
    const id = reader.byte();
    const section = reader.sized();
    let content: Bytes[] = [section.bytes];
    const count = section.number();
    if (id === SECTION.table) {
      const [type] = [section.byte(), section.byte()];
      content = [[1, type, 0], encode(section.number())];
    } else if (id === SECTION.global) {
      // Add two globals: the fuel counter, which starts full, and a scratch value. They are
      // appended so that the existing globals keep their indexes.
      fuel = count;
      const mutableI32 = [0x7f, 1, 0x41, ...encode(0x7fffffff), 0x0b];
      content = [encode(count + 2), section.rest(), mutableI32, mutableI32];
    } else if (id === SECTION.export) {
      const added = [...name('fuel'), 3, ...encode(fuel), ...name('table'), 1, 0];
      content = [encode(count + 2), section.rest(), added];
    } else if (id === SECTION.code) {
      const bodies = Array.from({ length: count }, () => meterBody(section.sized(), fuel));
      content = [encode(count), ...bodies];
    }
    parts.push([id], withSize(content));
  }
  return join(parts);
}

function meterBody(body: Reader, fuel: number): Uint8Array {
  const [get, set] = [0x23, 0x24].map((op) => (index: number) => [op, ...encode(index)]);
  // fuel -= amount; if (fuel < 0) unreachable
  const burn = (amount: number[]): number[] => [
    ...[...get!(fuel), ...amount, 0x6b, ...set!(fuel)],
    ...[...get!(fuel), 0x41, 0, 0x48, 0x04, 0x40, 0x00, 0x0b],
  ];
  const length = get!(fuel + 1);
  const inLoop = burn([0x41, 1]);
  const beforeBulk = [...set!(fuel + 1), ...burn([...length, 0x41, BULK_SHIFT, 0x76]), ...length];

  for (let locals = body.number(); locals > 0; locals--) skipNumbers(body, 2);
  const parts: Bytes[] = [];
  let copied = 0;
  while (!body.isDone) {
    const start = body.at;
    const kind = readInstruction(body);
    if (kind === undefined) continue;
    const at = kind === 'loop' ? body.at : start;
    parts.push(body.bytes.subarray(copied, at), kind === 'loop' ? inLoop : beforeBulk);
    copied = at;
  }
  return withSize([...parts, body.bytes.subarray(copied)]);
}

/** Skips one instruction, and says whether it burns fuel. */
function readInstruction(body: Reader): 'loop' | 'bulk' | undefined {
  const op = body.byte();
  if (op === 0xfc) {
    const extended = body.number();
    if (extended < 8) return undefined;
    if (extended !== 10 && extended !== 11) throw new Error(`Unknown opcode 0xfc ${extended}.`);
    skipNumbers(body, extended === 10 ? 2 : 1);
    return 'bulk';
  }
  if (op === 0x0e) skipNumbers(body, body.number() + 1);
  else if (op === 0x43 || op === 0x44) body.at += op === 0x43 ? 4 : 8;
  else skipNumbers(body, operandsOf(op));
  return op === 0x03 ? 'loop' : undefined;
}

const BARE = new Set([0x00, 0x01, 0x05, 0x0b, 0x0f, 0x1a, 0x1b]);
const WITH_ONE = new Set([0x02, 0x03, 0x04, 0x0c, 0x0d, 0x10, 0x3f, 0x40, 0x41, 0x42]);

function operandsOf(op: number): number {
  if (BARE.has(op) || (op >= 0x45 && op <= 0xc4)) return 0;
  if (WITH_ONE.has(op) || (op >= 0x20 && op <= 0x26)) return 1;
  if (op === 0x11 || (op >= 0x28 && op <= 0x3e)) return 2;
  throw new Error(`Unknown opcode 0x${op.toString(16)}.`);
}

function skipNumbers(reader: Reader, count: number): void {
  for (let left = count; left > 0; left--) reader.number();
}

function encode(value: number): number[] {
  return value < 0x80 ? [value] : [(value & 0x7f) | 0x80, ...encode(value >>> 7)];
}

function name(text: string): number[] {
  return [text.length, ...new TextEncoder().encode(text)];
}

function withSize(parts: readonly Bytes[]): Uint8Array {
  const content = join(parts);
  return join([encode(content.length), content]);
}

function join(parts: readonly Bytes[]): Uint8Array<ArrayBuffer> {
  const joined = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
  let at = 0;
  for (const part of parts) {
    joined.set(part, at);
    at += part.length;
  }
  return joined;
}
