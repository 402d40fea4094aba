// Turns a built page into the documents that search finds.
import { parse, type HTMLElement } from 'node-html-parser';
import { articlePathOf } from '../../../src/curriculum/article-path.ts';
import type { Kind, SearchDocument } from '../../../src/search/documents.ts';
import { keywords } from '../../../src/search/keyword-table.ts';
import { readHtmlSections, readMarkdownSections, type PageSection } from './sections.ts';

/** The first match wins, and any other page is a chapter. */
const KINDS: readonly (readonly [address: RegExp, kind: Kind])[] = [
  [/^\/(?:(?:learn|practice|tools|reference|incidents|rehearse|progress)\/)?$/, 'Overview'],
  [/^\/team\//, 'Team'],
  [/^\/(?:start|rules|essentials|essentials\/finish)\/$/, 'Introduction'],
  [/^\/answers\//, 'Answer'],
  [/^\/(?:paths|cka)\//, 'Path'],
  [/^\/(?:checkpoints|review|diagnose|on-call-check)\//, 'Practice'],
  [/^\/incidents\//, 'Incident'],
  [/^\/rehearse\//, 'Rehearsal'],
  [/^\/reference\/troubleshooting\//, 'Troubleshooting'],
  [/^\/reference\/[\w-]*runbooks\//, 'Runbook'],
  [/^\/reference\//, 'Reference'],
  [/^\/glossary\//, 'Glossary'],
  [/^\/(?:playground|designer|your-manifests|create|hosting|presenting)\//, 'Tool'],
  [/^\/(?:accessibility|limits|not-modelled|print|webcontainer)\//, 'About'],
];

/** On these pages, each heading of this level starts an entry that's ranked on its own. */
const ENTRY_LEVELS: Partial<Record<Kind, number>> = { Glossary: 3, Troubleshooting: 3, Runbook: 2 };

/**
 * @param address without the base path, such as `/quorum/`
 * @param article the HTML of a chapter's article, whose text is indexed in place of the lab's
 */
export function readDocuments(address: string, html: string, article?: string): SearchDocument[] {
  const root = parsePage(html, article === undefined ? [] : ['main']);
  // Starlight leaves the attribute out for `pagefind: false`, and a forwarding page has no `main`.
  const own = root.querySelector('main[data-pagefind-body]');
  if (!own) return [];
  const main = parsePage(article ?? '').querySelector('main') ?? own;
  const kind = KINDS.find(([pattern]) => pattern.test(address))?.[1] ?? 'Chapter';
  const title = main.querySelector('h1')?.text.trim() ?? address;
  const meta = root.querySelector('meta[name=description]');
  // Every incident has the same description.
  const about = kind === 'Incident' ? '' : meta?.getAttribute('content');
  const shortTitles = kind === 'Answer' ? readShortTitles(root) : [];

  const page = { url: address, title, description: about ?? '', sections: [] as PageSection[] };
  const drafts = [page];
  const entryLevel = ENTRY_LEVELS[kind] ?? 0;
  for (const section of readSections(main, kind)) {
    if (section.level === entryLevel) {
      const url = `${address}#${section.anchor}`;
      const sections = [{ ...section, anchor: '', heading: '' }];
      drafts.push({ url, title: section.heading, description: '', sections });
    } else {
      (section.level > entryLevel ? drafts.at(-1)! : page).sections.push(section);
    }
  }
  return drafts.map((draft) => ({
    ...draft,
    kind,
    keywords: [...(keywords[draft.url]?.split(', ') ?? []), ...shortTitles],
    ...(article !== undefined && { articleUrl: articlePathOf(address.slice(1, -1)) }),
    sections: draft.sections.map(({ anchor, heading, text }) => ({ anchor, heading, text })),
  }));
}

/** The sidebar words a quick answer's question in a second way. */
function readShortTitles(root: HTMLElement): string[] {
  return [...new Set(root.querySelectorAll('a[aria-current=page]').map(({ text }) => text.trim()))];
}

/** Drawings are half of the markup, and search leaves them out, like the `skipped` tags. */
export function parsePage(html: string, skipped: readonly string[] = []): HTMLElement {
  const dropped = Object.fromEntries(['style', 'svg', ...skipped].map((tag) => [tag, false]));
  const blockTextElements = { script: true, ...dropped };
  return parse(html, { blockTextElements, parseNoneClosedTags: true });
}

function readSections(main: HTMLElement, kind: Kind): PageSection[] {
  const labFile = main.querySelector('#lab-file')?.rawText.trim();
  if (labFile) {
    const lab = JSON.parse(labFile) as { text: string };
    return readMarkdownSections(lab.text);
  }
  // An incident's ticket has its symptoms. Nothing else on the page is worth finding.
  const body = main.querySelector(kind === 'Incident' ? '.q-ticket' : '.sl-markdown-content');
  for (const element of main.querySelectorAll('.q-ticket-head, .incident-list')) element.remove();
  return body ? readHtmlSections(body) : [];
}
