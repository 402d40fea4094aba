import { isBinary } from '../../labs/host/protocol/files.ts';

export interface DecodedUpload {
  readonly text: string;
  /** What was changed, for example "converted CRLF line endings to LF". */
  readonly changes: readonly string[];
}

/** Converts an uploaded file to what Linux tools expect: UTF-8 with LF and no byte order mark. */
export function decodeUpload(bytes: Uint8Array): DecodedUpload | 'binary' | 'unknown-encoding' {
  const encoding = detectEncoding(bytes);
  let text: string;
  try {
    text = new TextDecoder(encoding, { fatal: true, ignoreBOM: true }).decode(bytes);
  } catch {
    // Guessing a legacy code page could silently change the file's values.
    return isBinary(new TextDecoder().decode(bytes)) ? 'binary' : 'unknown-encoding';
  }
  if (isBinary(text)) return 'binary';
  const changes: string[] = [];
  if (encoding !== 'utf-8') changes.push('converted UTF-16 to UTF-8');
  else if (text.startsWith('\ufeff')) changes.push('removed the byte order mark');
  if (text.includes('\r')) changes.push('converted line endings to LF');
  return { text: text.replace(/^\ufeff/, '').replace(/\r\r\n|\r\n?/g, '\n'), changes };
}

function detectEncoding(bytes: Uint8Array): string {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return 'utf-16le';
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return 'utf-16be';
  // Detect UTF-16 without a byte order mark: in ASCII text, every other byte is zero.
  const hasZeros = (parity: number): boolean =>
    bytes.length > 1 &&
    bytes.subarray(0, 8).every((byte, at) => (byte === 0) === (at % 2 === parity));
  if (hasZeros(1)) return 'utf-16le';
  return hasZeros(0) ? 'utf-16be' : 'utf-8';
}
