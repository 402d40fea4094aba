/*
 * Carries a Markdown lab in a URL's fragment, which browsers never send to a server:
 *
 *     /lab/#md=1.DATAz
 *
 * `1` is the format. DATA is a `LabSource` as JSON, compressed with zlib, whose checksum reveals
 * damage, and encoded as base64url. The final `z` is there because chat apps leave a trailing `-`
 * or `_` out of a link.
 */
import { compressText, expandText } from './compressed-text.ts';
import type { LabSource } from './lab-file.ts';

const LINK_FORMAT = 1;
/** In characters. JSON can double the size of the largest file. */
const JSON_LENGTH_MAX = 250_000;

const DAMAGED = 'This link is damaged and may have been truncated. Ask the sender for a new one.';
const NEWER = 'This link comes from a newer version of this site.';

/** Returns what follows `#md=`. */
export async function encodeLabFile({ name, text, version }: LabSource): Promise<string> {
  const data = await compressText(JSON.stringify({ name, text, version }), 'deflate');
  return `${LINK_FORMAT}.${data}z`;
}

/** Returns a message for the reader if the link can't be used. Never throws. */
export async function decodeLabFileLink(encoded: string): Promise<LabSource | string> {
  const [, format, data] =
    /^(\d{1,4})\.(.*)$/.exec(encoded.replaceAll(/\s|%20|%0[AD]/gi, '')) ?? [];
  if (Number(format) > LINK_FORMAT) return NEWER;
  // Punctuation that ended the sentence around the link may have been copied with it.
  const [, packed] = /^([\w-]+)z[.,;:!?)\]>'"]{0,3}$/.exec(data ?? '') ?? [];
  if (packed === undefined) return DAMAGED;
  try {
    const value: unknown = JSON.parse((await expandText(packed, 'deflate', JSON_LENGTH_MAX)) ?? '');
    return isLabSource(value) ? value : DAMAGED;
  } catch {
    return DAMAGED;
  }
}

export function isLabSource(value: unknown): value is LabSource {
  const { name, text, version = '' } = Object(value) as Record<string, unknown>;
  return [name, text, version].every((field) => typeof field === 'string');
}
