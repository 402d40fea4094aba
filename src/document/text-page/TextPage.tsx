/* Draws a Markdown file that has nothing to run: a page of text, which may be a path. */
import { render } from 'preact';
import type { LabDocument } from '../../../labs/host/protocol/lab-file.ts';
import type { PathItem } from '../../progress/path/path-item.ts';
import { PathFoot, PathSummary } from '../../progress/path/PathParts.tsx';
import LabText from '../markdown/LabText.tsx';
import type { PublishedLab } from '../markdown/published-lab.ts';
import { findSiteLinks } from '../markdown/site-links.ts';
import { findPathItems } from './path-items.ts';

interface Options {
  /** Those that `--labs` has resolved. */
  readonly urls?: PublishedLab['urls'];
  /** Leaves out the controls for sending and comparing progress. */
  readonly isPreview?: boolean;
}

/** @returns The path's items, if it is one. Rejects if a download fails. */
export async function showTextPage(
  page: LabDocument,
  container: HTMLElement,
  { isPreview = false, urls: published }: Options = {},
): Promise<PathItem[]> {
  const urls = await findSiteLinks(page, published);
  const items = await findPathItems(page, urls);
  const isPath = items.size > 0;
  render(
    <>
      {isPath && <PathSummary items={[...items.values()]} />}
      <LabText nodes={page.body} urls={urls} pathItems={items} />
      {isPath && !isPreview && <PathFoot />}
    </>,
    container,
  );
  return [...items.values()];
}
