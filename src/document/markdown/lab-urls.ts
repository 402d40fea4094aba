/* The link that carries a Markdown lab, and the URLs that a lab's text may link to or load. */
import { encodeLabFile } from '../../../labs/host/protocol/lab-file-link.ts';
import type { LabSource } from '../../../labs/host/protocol/lab-file.ts';
import { linkTo } from '../../link-to.ts';
import { parseUrl } from '../../ui/parse-url.ts';
import type { PublishedLab } from './published-lab.ts';

/** The encoded file in this page's URL, if there is one. */
export function fileFromUrl(): string | undefined {
  return /^#md=([^&]*)/.exec(location.hash)?.[1];
}

/** The absolute link to a lab, however long. Compare it with `URL_LENGTH_MAX` before sharing it. */
export async function linkToLab(source: LabSource, route = 'lab'): Promise<string> {
  return `${location.origin}${linkTo(`/${route}/`)}#md=${await encodeLabFile(source)}`;
}

/** Where the site publishes a file that the lab refers to. Only these are loaded as images. */
export function findPublishedUrl(url: string, urls: PublishedLab['urls'] = {}): string | undefined {
  return Object.hasOwn(urls, url) ? urls[url] : undefined;
}

/** Any other scheme, such as `javascript:` or `data:`, could run a script when it's followed. */
export function isExternalLink(url: string): boolean {
  return /^(?:https?:\/\/|mailto:)/i.test(url) && parseUrl(url) !== undefined;
}
