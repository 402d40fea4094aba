/* Finds the Markdown file for /page/, in its link or in the page itself, and shows it. */
import { h, render } from 'preact';
import { decodeLabFileLink } from '../../../labs/host/protocol/lab-file-link.ts';
import { linkTo } from '../../link-to.ts';
import { followPath } from '../../progress/path/current-path.ts';
import { showPath } from '../../progress/path/show-path.ts';
import { load } from '../../ui/loading/report.ts';
import { fileFromUrl } from '../markdown/lab-urls.ts';
import { scrollToHeading } from '../markdown/LabText.tsx';
import LinkNote from '../markdown/LinkNote.tsx';
import { followFragment, readSource, showTitle } from '../markdown/page-source.ts';
import { readPublishedLab } from '../markdown/published-lab.ts';
import NoPage from './NoPage.tsx';
import { showTextPage } from './TextPage.tsx';

export async function openTextPage(container: HTMLElement): Promise<void> {
  followFragment();
  const encoded = fileFromUrl();
  const own = encoded === undefined ? readPublishedLab() : undefined;
  const source = encoded === undefined ? own : await decodeLabFileLink(encoded);
  const page = typeof source === 'object' ? await readSource(source) : source;
  if (typeof page === 'object' && page.isLab) {
    return location.replace(linkTo('/lab/') + location.search + location.hash);
  }

  container.replaceChildren();
  if (typeof page !== 'object') {
    const readable = typeof source === 'object' ? source : undefined;
    return render(h(NoPage, { problem: page, source: readable }), container);
  }

  if (!own) {
    showTitle(page.words.title);
    render(h(LinkNote, { lab: page }), container.appendChild(document.createElement('div')));
  }
  const text = container.appendChild(document.createElement('div'));
  const items = (await load('This page', showTextPage(page, text, { urls: own?.urls }))) ?? [];
  if (items.length > 0) {
    showPath(text);
    const urls = items.map(({ href }) => new URL(href, location.href));
    const pages = urls.filter((url) => url.origin === location.origin).map((url) => url.pathname);
    followPath({ url: location.href, title: page.words.title, pages });
  }
  if (own) scrollToHeading(location.hash.slice(1));
}
