/* Marks the names in a page's HTML during the build, and leaves every other byte as it is. */
import { HTMLElement, type Node } from 'node-html-parser';
import { HtmlEditor } from '../../ui/edit-html.ts';
import { NameFinder, nameAttributes, type Vocabulary } from './find-names.ts';

const SKIPPED_TAGS =
  /^(?:h\d|pre|table|svg|figure|button|summary|label|script|style|template|noscript|\w+-[\w-]+)$/;
/** Tooltips, widgets, a step's point, and lines that aren't about the cluster on the screen. */
const SKIPPED = [
  '[role=tooltip]',
  '.not-content:not(.q-checklist):not(.try)',
  '.q-more-link',
  '.q-point',
  '.q-repeat',
  '.q-page:not([data-lab-choice])',
  '.q-section details',
].join();
const ARTICLE_PARTS = ['q-opening', 'q-section'];

type Edit = readonly [replaced: Node, html: string];

export function markNames(html: string, vocabulary: Vocabulary): string {
  const page = new HtmlEditor(html);
  const root = page.root.querySelector('.sl-markdown-content');
  if (root === null) return html;
  const skipped = new Set(root.querySelectorAll(SKIPPED));
  const isArticle = root.querySelector('.q-article') !== null;
  function startFinder(element: HTMLElement): NameFinder | undefined {
    if (ARTICLE_PARTS.some((name) => element.classList.contains(name)))
      return new NameFinder(vocabulary, findDrawn(element, vocabulary));
    if (isArticle || !['p', 'li'].includes(element.rawTagName)) return undefined;
    return new NameFinder(vocabulary);
  }
  const visit = (node: Node, finder: NameFinder | undefined): Edit[] => {
    if (!(node instanceof HTMLElement)) return finder ? markProse(node, finder) : [];
    const tag = node.rawTagName;
    if (SKIPPED_TAGS.test(tag) || skipped.has(node)) {
      const links = node.querySelectorAll('a');
      return links.flatMap((link) => markWhole(link, new NameFinder(undefined)));
    }
    if (tag === 'a' || tag === 'code') return markWhole(node, finder ?? new NameFinder(undefined));
    const own = startFinder(node) ?? finder;
    return node.childNodes.flatMap((child) => visit(child, own));
  };
  for (const edit of visit(root, undefined)) page.replace(...edit);
  return page.toString();
}

/** The subjects that the labels of a section's diagrams name. */
function findDrawn(section: HTMLElement, vocabulary: Vocabulary): Set<string> {
  const finder = new NameFinder(vocabulary);
  const labels = section.querySelectorAll('svg:not(noscript svg) text').map(({ text }) => text);
  // A workload is named by one word of its pod's label.
  const names = labels.flatMap((label) => [label, ...label.split(/[^\w-]+/)]);
  return new Set(names.flatMap((name) => finder.match(name) ?? []));
}

function markProse(text: Node, finder: NameFinder): Edit[] {
  const parts = finder.split(text.rawText);
  if (parts.length === 1) return [];
  const marked = parts.map((one) => (typeof one === 'string' ? one : wrap(one.text, one.subject)));
  return [[text, marked.join('')]];
}

function markWhole(element: HTMLElement, finder: NameFinder): Edit[] {
  const linked = finder.matchLink(element.getAttribute('href') ?? '');
  if (linked !== undefined) return [[element, wrap(element.innerHTML, linked)]];
  const subject = finder.match(element.text);
  if (subject === undefined) return [];
  // The innermost text, so that the icon stays on the same line as code.
  let inner: Node = element;
  while (inner.childNodes.length === 1) inner = inner.childNodes[0]!;
  return [[inner, wrap(inner.toString(), subject)]];
}

function wrap(html: string, subject: string): string {
  const attributes = Object.entries(nameAttributes(subject));
  if (attributes.length === 0) return html;
  return `<span ${attributes.map(([key, value]) => `${key}="${value}"`).join(' ')}>${html}</span>`;
}
