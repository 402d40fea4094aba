/*
 * Carries a finished run in a URL's fragment, which browsers never send to a server. Format:
 * on-call-result 1, `#result=1.DATAz`, packed like a Markdown lab's link.
 */
import { compressText, expandText } from '../../../labs/host/protocol/compressed-text.ts';
import { isRun, type Run } from '../../progress/practice/on-call-run.ts';

export const RESULT_PREFIX = '#result=';
const FORMAT = 1;
const JSON_CHARACTERS_MAX = 2_000_000;
const DAMAGED = 'This result’s link is damaged and may have been cut short.';

export async function formatResultLink(run: Run): Promise<string> {
  return `${RESULT_PREFIX}${FORMAT}.${await compressText(JSON.stringify(run), 'deflate')}z`;
}

/** Returns a message for the reader if the link can't be used. */
export async function parseResultLink(fragment: string): Promise<Run | string> {
  const text = fragment.slice(RESULT_PREFIX.length).replace(/\s|%20|%0[AD]/gi, '');
  const [, format, packed = ''] = /^(\d+)\.([\w-]+)z\W{0,3}$/.exec(text) ?? [];
  if (Number(format) > FORMAT) return 'This result comes from a newer version of this site.';
  try {
    const run: unknown = JSON.parse(
      (await expandText(packed, 'deflate', JSON_CHARACTERS_MAX)) ?? '',
    );
    return isRun(run) ? run : DAMAGED;
  } catch {
    return DAMAGED;
  }
}
