/*
 * Marks what a browser's translator has to leave alone in a page's HTML. A script would be too
 * late, because nothing tells a page that it's about to be translated.
 */
import { HTMLElement, type Node } from 'node-html-parser';
import type { HtmlEditor } from '../ui/edit-html.ts';
import { splitAtNames, VERBATIM_TAGS } from '../ui/translation/verbatim.ts';

/** Their text is never marked. */
const OPAQUE = ['script', 'style', 'title', 'textarea', 'select', 'code', 'svg', ...VERBATIM_TAGS];
/** Where text flows as a sentence. A label elsewhere may have styles for any `<span>` in it. */
const SENTENCE = /^(?:p|li|td|th|dd|h\d|q-choice)$/;

export function markVerbatim(page: HtmlEditor): void {
  const visit = (node: Node, isInSentence: boolean): void => {
    if (!(node instanceof HTMLElement)) return isInSentence ? markText(page, node) : undefined;
    const tag = node.rawTagName;
    if (!OPAQUE.includes(tag)) {
      for (const child of node.childNodes) visit(child, isInSentence || SENTENCE.test(tag));
    } else if (tag === 'svg' ? node.querySelector('text') : VERBATIM_TAGS.includes(tag)) {
      page.setAttribute(node, 'translate', 'no');
    }
  };
  visit(page.root, false);
}

function markText(page: HtmlEditor, text: Node): void {
  const parts = splitAtNames(text.rawText);
  const parent = text.parentNode;
  if (parts.length === 1 || !isTranslated(parent)) return;
  const marked = parts
    .map((part, at) => (at % 2 ? `<span translate="no">${part}</span>` : part))
    .join('');
  // In a flex box, such as a card's title, each part would become an item of its own.
  const isStyled = parent.rawTagName !== 'p' && parent.hasAttribute('class');
  page.replace(text, isStyled && text.rawText !== parts[1] ? `<span>${marked}</span>` : marked);
}

/** Whether it's in the page's main text, and not marked already. */
function isTranslated(element: HTMLElement | null): boolean {
  if (!element || element.rawTagName === 'nav') return false;
  if (element.rawAttributes['translate'] === 'no') return false;
  return element.rawTagName === 'main' || isTranslated(element.parentNode);
}
