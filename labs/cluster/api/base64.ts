/** Fast path: ASCII needs no UTF-8 conversion, and nearly all input is ASCII. */
const ASCII = /^[\0-\x7f]*$/;

/** Small enough to stay below the engine's limit on function arguments. */
const CHUNK_BYTES = 4_096;

/** Encodes the UTF-8 bytes of `text`. */
export function encodeBase64(text: string): string {
  if (ASCII.test(text)) return btoa(text);
  let bytes = '';
  const encoded = new TextEncoder().encode(text);
  for (let at = 0; at < encoded.length; at += CHUNK_BYTES) {
    bytes += Reflect.apply(String.fromCharCode, undefined, encoded.subarray(at, at + CHUNK_BYTES));
  }
  return btoa(bytes);
}

/** Decodes to UTF-8 text, ignoring whitespace. Returns undefined for invalid base64. */
export function decodeBase64(encoded: string): string | undefined {
  try {
    const bytes = atob(encoded.replace(/=*\s*$/, ''));
    if (ASCII.test(bytes)) return bytes;
    const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
    return decoder.decode(Uint8Array.from(bytes, (byte) => byte.charCodeAt(0)));
  } catch {
    return undefined;
  }
}

/** Returns the decoded size in bytes. */
export function sizeOfBase64(encoded: string): number {
  return Math.floor((encoded.replace(/[=\s]+$/, '').length * 3) / 4);
}

/** Returns the size in UTF-8 bytes, which is what Go's `len` gives for a string. */
export function sizeOfText(text: string): number {
  return ASCII.test(text) ? text.length : new TextEncoder().encode(text).length;
}
