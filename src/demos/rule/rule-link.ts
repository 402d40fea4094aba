/*
 * An edited rule in a figure's link: `#demo-rule-quorum&edit=1.eJx…`, with the format's number and
 * the compressed text. It's in the fragment, which browsers never send to a server.
 */
import { compressText, expandText } from '../../../labs/host/protocol/compressed-text.ts';
import { URL_LENGTH_MAX } from '../../../labs/host/protocol/compressed-text.ts';
import { EDIT_MARK } from '../linked-edit.ts';

/** The sandbox's limit. Importing it would bring the compiler into the page. */
export const RULE_LENGTH_MAX = 20_000;
const FORMAT = 1;
/** Unlike `deflate-raw`, it has a checksum, so a changed letter can't yield another rule. */
const COMPRESSION = 'deflate';

const DAMAGED =
  'The edit in this link is damaged or too long, so it wasn’t applied. Ask the sender for a new link.';
const NEWER =
  'The edit in this link comes from a newer version of this site, so it wasn’t applied.';

export type Outcome = { readonly text: string } | { readonly error: string };

/** @param page the URL without a fragment */
export async function writeRuleLink(page: string, id: string, source: string): Promise<Outcome> {
  const text = `${page}#${id}${EDIT_MARK}${FORMAT}.${await compressText(source, COMPRESSION)}`;
  if (source.length <= RULE_LENGTH_MAX && text.length <= URL_LENGTH_MAX) return { text };
  return { error: 'Your edit is too long for a link. Shorten it, or copy it from the editor.' };
}

/** @param packed what follows the mark */
export async function readRuleLink(packed: string): Promise<Outcome> {
  const [, format, data = ''] = /^(\d+)\.(.*)$/.exec(packed) ?? [];
  if (Number(format) > FORMAT) return { error: NEWER };
  if (Number(format) !== FORMAT) return { error: DAMAGED };
  const text = await expandText(data, COMPRESSION, RULE_LENGTH_MAX);
  return text === undefined ? { error: DAMAGED } : { text };
}
