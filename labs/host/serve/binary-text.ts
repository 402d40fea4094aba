import { isUtf8 } from 'node:buffer';
import { hasRawBytes, RAW_BYTE_BASE, utf8 } from '../../cluster/encoding/utf8.ts';

/** Losslessly converts a byte stream to the strings that the lab uses. See `RAW_BYTE_BASE`. */
export class ByteDecoder {
  /** The start of a character whose other bytes haven't arrived. */
  #held: Buffer = Buffer.alloc(0);

  write(chunk: Buffer): string {
    const bytes = Buffer.concat([this.#held, chunk]);
    const end = bytes.length - unfinishedLength(bytes);
    this.#held = bytes.subarray(end);
    return decode(bytes.subarray(0, end));
  }

  end(): string {
    const text = decode(this.#held);
    this.#held = Buffer.alloc(0);
    return text;
  }
}

/** The reverse of `ByteDecoder`. */
export class ByteEncoder {
  /**
   * A high surrogate, held until its pair arrives. A lone low surrogate could be read as a raw
   * byte.
   */
  #held = '';

  write(chunk: string): Buffer {
    const text = this.#held + chunk;
    this.#held = /[\ud800-\udbff]/.test(text.slice(-1)) ? text.slice(-1) : '';
    const whole = text.slice(0, text.length - this.#held.length);
    return hasRawBytes(whole) ? Buffer.from(utf8(whole)) : Buffer.from(whole);
  }
}

function decode(bytes: Buffer): string {
  if (isUtf8(bytes)) return bytes.toString();
  let text = '';
  for (let at = 0; at < bytes.length;) {
    const first = bytes[at]!;
    const length = characterLength(first);
    const isValid = length === 1 ? first < 0x80 : isUtf8(bytes.subarray(at, at + length));
    text += isValid
      ? bytes.toString('utf8', at, at + length)
      : String.fromCharCode(RAW_BYTE_BASE + first);
    at += isValid ? length : 1;
  }
  return text;
}

function characterLength(first: number): number {
  return first < 0xc0 ? 1 : first < 0xe0 ? 2 : first < 0xf0 ? 3 : 4;
}

function unfinishedLength(bytes: Buffer): number {
  for (let back = 1; back <= Math.min(3, bytes.length); back++) {
    const byte = bytes[bytes.length - back]!;
    if ((byte & 0xc0) !== 0x80) return characterLength(byte) > back ? back : 0;
  }
  return 0;
}
