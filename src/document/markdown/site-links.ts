/* Where the links of a file that travels in a link lead on this site. `--labs` resolves its own. */
import type { LabDocument } from '../../../labs/host/protocol/lab-file.ts';
import { findSiteUrl, listReferences, toSitePath } from '../../../labs/host/protocol/page-links.ts';
import { linkTo } from '../../link-to.ts';
import { loadSitePages } from '../../progress/path/site-pages.ts';
import type { PublishedLab } from './published-lab.ts';

/** Without the list of pages, such links are only text, and the rest of the file still works. */
export async function findSiteLinks({ body, debrief }: LabDocument): Promise<PublishedLab['urls']> {
  const links = listReferences([...body, ...debrief]).filter(
    ({ kind, url }) => kind === 'link' && toSitePath(url) !== undefined,
  );
  if (links.length === 0) return {};

  const pages = Object.keys(await loadSitePages().catch(() => ({})));
  const entries = links.flatMap(({ url }) => {
    const found = findSiteUrl(url, pages);
    return found === undefined ? [] : [[url, linkTo(found)]];
  });
  return Object.fromEntries(entries);
}
