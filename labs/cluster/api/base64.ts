/** Texts that are the same bytes in UTF-8: nearly all that is encoded here. */
const ASCII = /^[\0-\x7f]*$/;

/** Few enough to pass as the arguments of one call. */
const CHUNK_BYTES = 4_096;

/** Encodes text, as UTF-8. */
export function encodeBase64(text: string): string {
  if (ASCII.test(text)) return btoa(text);
  let bytes = '';
  const encoded = new TextEncoder().encode(text);
  for (let at = 0; at < encoded.length; at += CHUNK_BYTES) {
    bytes += Reflect.apply(String.fromCharCode, undefined, encoded.subarray(at, at + CHUNK_BYTES));
  }
  return btoa(bytes);
}

/** Decodes to text; ignores spaces and line ends. Errors: undefined where it is no base64. */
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

/** How much is encoded. Units: bytes */
export function sizeOfBase64(encoded: string): number {
  return Math.floor((encoded.replace(/[=\s]+$/, '').length * 3) / 4);
}
