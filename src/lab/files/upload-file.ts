import { DROP_SIZE_MAX, EDIT_SIZE_MAX } from '../../../labs/host/protocol/files.ts';
import type { FileProblem, FileResult, SaveRequest } from '../../../labs/host/protocol/files.ts';
import { decodeUpload, type DecodedUpload } from '../../ui/decode-upload.ts';
import type { FileClient } from './file-client.ts';
import type { Problem } from './file-messages.ts';

export function problemOf({ kind }: FileResult): FileProblem | undefined {
  return kind === 'file' || kind === 'directory' || kind === 'saved' ? undefined : kind;
}

/** Saves one of the reader's files in the lab. */
export async function uploadFile(
  request: FileClient,
  file: File,
  target: Pick<SaveRequest, 'machine' | 'path' | 'isManifest'>,
  overwrite: boolean,
): Promise<DecodedUpload | Problem> {
  // No character takes more than four bytes, so a larger file needn't be read at all.
  if (file.size > 4 * (target.isManifest ? DROP_SIZE_MAX : EDIT_SIZE_MAX)) return 'too-large';
  const bytes = await file.arrayBuffer().catch(() => undefined);
  if (bytes === undefined) return 'unreadable';
  const decoded = decodeUpload(new Uint8Array(bytes));
  if (typeof decoded === 'string') return decoded;
  const save = { ...target, text: decoded.text, ...(!overwrite && { expected: null }) };
  return problemOf(await request({ type: 'save-file', ...save })) ?? decoded;
}
