/**
 * Files and streams in the lab hold strings, not bytes. A byte that isn't valid UTF-8 is stored as
 * the code point `RAW_BYTE_BASE + byte`. That's a lone surrogate, which real text never contains.
 *
 * Source: PEP 383, `surrogateescape`
 */
export const RAW_BYTE_BASE = 0xdc00;

export function isRawByte(codePoint: number): boolean {
  return codePoint >= RAW_BYTE_BASE + 0x80 && codePoint <= RAW_BYTE_BASE + 0xff;
}

export function hasRawBytes(text: string): boolean {
  return /[\udc80-\udcff]/u.test(text);
}

/** Encodes text as UTF-8, restoring any raw bytes (see `RAW_BYTE_BASE`). */
export function utf8(text: string): number[] {
  const bytes: number[] = [];
  for (const character of text) {
    const code = character.codePointAt(0)!;
    if (code < 0x80) bytes.push(code);
    else if (isRawByte(code)) bytes.push(code - RAW_BYTE_BASE);
    else if (code < 0x800) bytes.push(0xc0 | (code >> 6), 0x80 | (code & 63));
    else if (code < 0x10000) {
      bytes.push(0xe0 | (code >> 12), 0x80 | ((code >> 6) & 63), 0x80 | (code & 63));
    } else {
      bytes.push(0xf0 | (code >> 18), 0x80 | ((code >> 12) & 63));
      bytes.push(0x80 | ((code >> 6) & 63), 0x80 | (code & 63));
    }
  }
  return bytes;
}
