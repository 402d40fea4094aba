import { getBOMEncoding, legacyHookDecode } from '#encoding';
import { isBinary } from '../../labs/host/protocol/files.ts';

export interface DecodedUpload {
  readonly text: string;
  /** What was changed, for example "converted CRLF line endings to LF". */
  readonly changes: readonly string[];
}

/** Converts an uploaded file to what Linux tools expect: UTF-8 with LF and no byte order mark. */
export function decodeUpload(bytes: Uint8Array): DecodedUpload | 'binary' | 'unknown-encoding' {
  const text = legacyHookDecode(bytes);
  if (isBinary(text)) return 'binary';
  // Guessing a legacy code page could silently change the file's values.
  if (text.includes('\ufffd') && !isEncodedAs(text, bytes)) return 'unknown-encoding';
  const mark = getBOMEncoding(bytes);
  const changes: string[] = [];
  if (mark)
    changes.push(mark === 'utf-8' ? 'removed the byte order mark' : 'converted UTF-16 to UTF-8');
  if (text.includes('\r')) changes.push('converted line endings to LF');
  return { text: text.replace(/\r\r\n|\r\n?/g, '\n'), changes };
}

/** Whether the bytes, after any mark, are this text in UTF-8. A U+FFFD is then the file's own. */
function isEncodedAs(text: string, bytes: Uint8Array): boolean {
  const encoded = new TextEncoder().encode(text);
  return encoded.every((byte, at) => byte === bytes.at(at - encoded.length));
}
