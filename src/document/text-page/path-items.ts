/* Turns the links of a Markdown path into the items that src/progress/path/ shows. */
import { decodeLabFileLink } from '../../../labs/host/protocol/lab-file-link.ts';
import type { LabDocument, TextNode } from '../../../labs/host/protocol/lab-file.ts';
import {
  findSiteUrl,
  listPathEntries,
  textOfItem,
  toSitePath,
  type Reference,
} from '../../../labs/host/protocol/page-links.ts';
import { findStatedMinutes } from '../../../labs/host/protocol/stated-time.ts';
import { linkTo } from '../../link-to.ts';
import { outlineLab } from '../../progress/lab-outline.ts';
import { nameVersion, saveVersionSteps } from '../../progress/linked-versions.ts';
import { listStartedLabs } from '../../progress/passed-steps.ts';
import type { PathItem } from '../../progress/path/path-item.ts';
import { loadSitePages, type SitePages } from '../../progress/path/site-pages.ts';
import { findPublishedUrl, isExternalLink } from '../markdown/lab-urls.ts';
import type { PublishedLab } from '../markdown/published-lab.ts';
import { readLabFile } from '../markdown/read-lab-file.ts';
import { listSavedFiles } from '../markdown/saved-files.ts';

/** By the list item that each comes from. An item whose link leads nowhere is only text. */
export async function findPathItems(
  page: LabDocument,
  urls: PublishedLab['urls'],
): Promise<Map<TextNode, PathItem>> {
  const entries = listPathEntries(page);
  const pages = entries.length > 0 ? await loadSitePages() : {};
  const items = new Map<TextNode, PathItem>();
  for (const { item, link } of entries) {
    const target = await findTarget(link, urls, pages);
    if (target === undefined) continue;

    const minutes = findStatedMinutes(textOfItem(item));
    const stated = minutes && { minutes, isTimeStated: true };
    // A bare URL is a poor title.
    const label = textOfItem(link).trim();
    const title = label === link.url || label === '' ? target.title : label;
    items.set(item, { ...target, ...stated, title });
  }
  return items;
}

async function findTarget(
  { url }: Reference,
  urls: PublishedLab['urls'],
  pages: SitePages,
): Promise<PathItem | undefined> {
  const published = findPublishedUrl(url, urls);
  if (published === undefined && !isExternalLink(url)) return undefined;

  const href = published ?? url;
  const home = location.origin + linkTo('/');
  const own = findSiteUrl(new URL(href, home).href, Object.keys(pages), home);
  if (own === undefined) return { key: url, href, title: url };

  const path = toSitePath(own)!;
  const [, encoded] = /#md=([^&]*)/.exec(own) ?? [];
  const carried = encoded === undefined ? undefined : await readCarried(encoded);
  return { ...pages[path]!, key: path, href, ...carried };
}

/** A lab that travels in its link is known only by reading it. */
async function readCarried(encoded: string): Promise<Partial<PathItem>> {
  const source = await decodeLabFileLink(encoded);
  const reply = typeof source === 'object' ? await readLabFile(source) : undefined;
  if (reply === undefined || 'mistake' in reply) return { key: encoded };

  await noteSavedVersions(reply.lab);
  const { file, words } = reply.lab;
  return {
    key: words.id,
    title: words.title,
    ...(words.steps.length > 0 && { labs: [outlineLab(words)], version: nameVersion(reply.lab) }),
    ...(file.isIncident && { isIncident: true }),
  };
}

/** Releases up to 0.5.0 stored a lab's steps only under its id, but kept its file. */
async function noteSavedVersions({ source, words }: LabDocument): Promise<void> {
  const started = listStartedLabs();
  for (const [id, saved] of listSavedFiles()) {
    const isRelated = saved.name === source.name || saved.title === words.title;
    const isNoted = started.some((lab) => lab.startsWith(`${id}/`));
    if (!isRelated || isNoted || !started.includes(id)) continue;

    const reply = await readLabFile(saved);
    if ('lab' in reply) saveVersionSteps(reply.lab);
  }
}
