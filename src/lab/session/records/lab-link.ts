/*
 * Encodes a lab in a URL: `/quorum/#lab=eNq…`. The fragment holds the compressed record (see
 * record-format.ts), and browsers never send it to a server.
 *
 * Opening such a link asks for confirmation first. The shared lab is stored separately, so the
 * reader's own lab doesn't change.
 */
import { compressText, expandText } from '../../../../labs/host/protocol/compressed-text.ts';
import { SAVED_SIZE_MAX } from '../../../../labs/host/protocol/files.ts';
import { isLarge, withDatabase } from './file-texts.ts';
import { LARGE_FORMAT, readRecord, RECORD_FORMAT } from './record-format.ts';
import type { LabRecord } from './record-format.ts';
import { isObject } from './record-input.ts';

export { URL_LENGTH_MAX } from '../../../../labs/host/protocol/compressed-text.ts';

/** A Markdown lab's record follows its file: `#md=…&lab=…`. */
const MARK = /#(?:md=[^&#]*&)?lab=/;

/** The limit on decompressed characters. JSON's escapes can double the size of the saved files. */
export const TEXT_MAX = 8_000_000 + 2 * SAVED_SIZE_MAX;

/** Starts the fragment for a file that's too large for a URL. The end of its text follows. */
export const OPENED_FILE_MARK = 'file.';

const problems = {
  damaged: 'This link is damaged and may have been truncated. Ask the sender for a new one.',
  newer: 'This link comes from a newer version of this site.',
  notHere: 'This lab is too large for a link. Get its file, and load it with “Open a file”.',
  other: 'This link is for a lab on a different page.',
};

/** Extracts the encoded lab from a URL, or from the text of a file that contains one. */
export function readMark(text: string): string | undefined {
  const mark = MARK.exec(text);
  return mark ? text.slice(mark.index + mark[0].length).replace(/\s/g, '') : undefined;
}

/** Returns the page's URL with the record encoded in its fragment. */
export async function writeLink(page: string, lesson: string, record: LabRecord): Promise<string> {
  const { build, endUs, passed, passedAt, seed } = record.head;
  const format = isLarge(record.inputs) ? LARGE_FORMAT : RECORD_FORMAT;
  const head = { format, build, endUs, passed, passedAt, seed };
  const json = JSON.stringify({ lesson, head, inputs: record.inputs });
  // A record needs the very file that it was made with, and a published one may be edited later.
  const file = globalThis.document?.documentElement.dataset['labFile'];
  const start = file === undefined ? `${page}#` : `${page.replace(/#.*/, '')}#md=${file}&`;
  return `${start}lab=${await compressText(json, 'deflate-raw')}`;
}

/** Returns an error message for the reader if the link can't be used. */
export async function readLink(lesson: string, packed: string): Promise<LabRecord | string> {
  if (packed.startsWith(OPENED_FILE_MARK)) {
    const text = await withDatabase(({ loadOpenedFile }) => loadOpenedFile());
    const isHere = typeof text === 'string' && text.endsWith(packed.slice(OPENED_FILE_MARK.length));
    if (!isHere) return problems.notHere;
    packed = text;
  }
  const value = await unpack(packed);
  if (value === undefined) return problems.damaged;
  const { head, inputs = [] } = value;
  if (!isObject(head)) return problems.damaged;
  if (typeof head['format'] === 'number' && head['format'] > LARGE_FORMAT) return problems.newer;
  if (value.lesson !== lesson) return problems.other;
  const count = Array.isArray(inputs) ? inputs.length : 0;
  const record = readRecord({ ...head, count, stamp: '' }, () => inputs);
  return typeof record === 'object' && count > 0 ? record : problems.damaged;
}

interface Packed {
  readonly lesson?: unknown;
  readonly head?: unknown;
  readonly inputs?: unknown;
}

/** Returns undefined if the data is invalid or decompresses to more than `TEXT_MAX`. */
async function unpack(packed: string): Promise<Packed | undefined> {
  try {
    const value: unknown = JSON.parse((await expandText(packed, 'deflate-raw', TEXT_MAX)) ?? '');
    return typeof value === 'object' && value !== null ? value : undefined;
  } catch {
    return undefined;
  }
}
