/* Text in a form that fits in a URL: compressed, then encoded as base64url. */

/** In characters. Chat and mail apps truncate longer URLs. */
export const URL_LENGTH_MAX = 8_000;
/** In characters. Some chats split a longer message, and the link with it. */
export const CHAT_LENGTH_MAX = 2_000;

const BATCH_BYTES = 8_192;

export async function compressText(text: string, format: CompressionFormat): Promise<string> {
  const stream = new Blob([text]).stream().pipeThrough(new CompressionStream(format));
  const bytes = new Uint8Array(await new Response(stream).arrayBuffer());
  let letters = '';
  for (let at = 0; at < bytes.length; at += BATCH_BYTES) {
    letters += String.fromCharCode(...bytes.subarray(at, at + BATCH_BYTES));
  }
  return btoa(letters).replaceAll('+', '-').replaceAll('/', '_').replace(/=+$/, '');
}

/** Returns undefined if the data is invalid or expands to more than `lengthMax` characters. */
export async function expandText(
  packed: string,
  format: CompressionFormat,
  lengthMax: number,
): Promise<string | undefined> {
  try {
    const letters = atob(packed.replaceAll('-', '+').replaceAll('_', '/'));
    const bytes = new Uint8Array(letters.length).map((_, at) => letters.charCodeAt(at));
    const stream = new Blob([bytes]).stream().pipeThrough(new DecompressionStream(format));
    const reader = stream.pipeThrough(new TextDecoderStream()).getReader();
    let text = '';
    for (let part = await reader.read(); !part.done; part = await reader.read()) {
      text += part.value;
      if (text.length > lengthMax) return void (await reader.cancel());
    }
    return text;
  } catch {
    return undefined;
  }
}
