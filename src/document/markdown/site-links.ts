/* Where a Markdown file's links to the course lead, below the site's base path. */
import type { LabDocument } from '../../../labs/host/protocol/lab-file.ts';
import { findSiteUrl, listReferences, toSitePath } from '../../../labs/host/protocol/page-links.ts';
import { linkTo } from '../../link-to.ts';
import { loadSitePages } from '../../progress/path/site-pages.ts';
import type { PublishedLab } from './published-lab.ts';

type Urls = PublishedLab['urls'];

/**
 * Without the list of pages, such links are only text, and the rest of the file still works.
 *
 * @param published What `--labs` has resolved, which is everything but whole URLs.
 */
export async function findSiteLinks(
  { body, debrief }: LabDocument,
  published?: Urls,
): Promise<Urls> {
  const home = location.origin + linkTo('/');
  const isOurs = (url: string): boolean =>
    url.startsWith(home) || (!published && toSitePath(url) !== undefined);
  const links = listReferences([...body, ...debrief]).filter(
    ({ kind, url }) => kind === 'link' && isOurs(url),
  );
  if (links.length === 0) return published;

  const pages = Object.keys(await loadSitePages().catch(() => ({})));
  const entries = links.flatMap(({ url }) => {
    const found = findSiteUrl(url, pages, home);
    return found === undefined ? [] : [[url, linkTo(found)]];
  });
  return { ...Object.fromEntries(entries), ...published };
}
