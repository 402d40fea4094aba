// Splits a page's text at its headings, leaving out controls, answers and hints.
import type { Nodes } from 'mdast';
import { HTMLElement, TextNode, type Node } from 'node-html-parser';
import { parseText } from '../../../labs/markdown/plain-text.ts';
import type { Section } from '../../../src/search/documents.ts';

export interface PageSection extends Section {
  /** 2 for an `h2`, and 1 for the text before the first heading. */
  readonly level: number;
}

const LEFT_OUT = [
  '[data-pagefind-ignore], [aria-hidden="true"], .sr-only, p[hidden], span[hidden]',
  'script, style, template, noscript, svg, nav, footer, form, button, select',
  '.q-byline, .q-section-links',
  // Predictions, tasks, and the answers that a reader has to unfold.
  'q-choice, .q-checklist, .try, .question details',
].join(', ');
/** Folded text that's a solution, or a note on testing that many pages share. */
const SKIPPED_SUMMARY = /^(?:Show the solution|Catch up|Tested on a)/;
/** Paragraphs that only lead to another page. */
const LINK_ONLY = /^(?:Rehearse this|In depth:) /;
const INLINE = /^(?:a|abbr|b|code|dfn|em|i|kbd|mark|small|span|strong|sub|sup|time)$/;
/** Sections that hold an exercise or links, rather than an answer. */
const SKIPPED_HEADING = /^(?:Your turn.*|Quiz|Further reading|Sources|What this was tested on)$/;

type Draft = { -readonly [Key in keyof PageSection]: PageSection[Key] };

export function readHtmlSections(root: HTMLElement): PageSection[] {
  for (const element of root.querySelectorAll(LEFT_OUT)) element.remove();
  for (const summary of root.querySelectorAll('summary')) {
    if (SKIPPED_SUMMARY.test(summary.text.trim())) summary.parentNode.remove();
  }
  for (const paragraph of root.querySelectorAll('p')) {
    if (LINK_ONLY.test(paragraph.text.trim())) paragraph.remove();
  }
  const sections: Draft[] = [{ level: 1, anchor: '', heading: '', text: '' }];
  const write = (text: string): void => void (sections.at(-1)!.text += text);
  const visit = (node: Node, isInCode = false): void => {
    if (node instanceof TextNode) return write(node.text.replace(/\s+/g, ' '));
    if (!(node instanceof HTMLElement)) return;
    const tag = node.localName;
    if (/^h[23]$/.test(tag) && node.id) {
      sections.push({ level: Number(tag[1]), anchor: node.id, heading: node.text, text: '' });
      return;
    }
    // A tangent is a result of its own, so that its link opens the fold.
    if (node.classNames === 'q-tangent') {
      const [question, answer] = node.childNodes.filter((one) => one instanceof HTMLElement);
      const around = sections.pop()!;
      if (!SKIPPED_HEADING.test(around.heading)) {
        sections.push({ level: 4, anchor: answer!.id, heading: question!.text, text: '' });
        visit(answer!);
      }
      sections.push(around);
      return;
    }
    const edge = INLINE.test(tag) ? '' : '\n';
    const isCode = isInCode || tag === 'code';
    write(edge);
    node.childNodes.forEach((child, at) => {
      // Outside code, elements with nothing between them are laid out apart, as on a card.
      const isApart =
        child instanceof HTMLElement && node.childNodes[at - 1] instanceof HTMLElement;
      if (isApart && !isCode) write('\n');
      visit(child, isCode);
    });
    write(edge);
  };
  visit(root);
  return tidy(sections);
}

/**
 * A Markdown lab's prose. Its code blocks include checks and solutions, and its tips are hints.
 * The sections have no anchors, because a procedure should be opened at its start.
 */
export function readMarkdownSections(markdown: string): PageSection[] {
  const sections: Draft[] = [{ level: 1, anchor: '', heading: '', text: '' }];
  for (const node of parseText(markdown.replace(/^---\n.*?\n---\n/s, '')).children) {
    const text = textOf(node);
    if (node.type !== 'heading') sections.at(-1)!.text += text;
    else if (/^(?:Debrief|Root cause)\b/i.test(text)) break;
    else sections.push({ level: node.depth, anchor: '', heading: text, text: '' });
  }
  return tidy(sections);
}

function textOf(node: Nodes): string {
  if (node.type === 'text' || node.type === 'inlineCode') return node.value.replace(/\s+/g, ' ');
  if (!('children' in node)) return '';
  const text = node.children.map(textOf).join('');
  if (node.type === 'blockquote')
    return text.startsWith('[!TIP]') ? '' : text.replace(/^\[!\w+]/, '');
  return node.type === 'paragraph' || node.type === 'tableCell' ? `${text}\n` : text;
}

function tidy(sections: readonly PageSection[]): PageSection[] {
  return sections
    .map(({ heading, text, ...rest }) => ({
      ...rest,
      heading: heading.replace(/\s+/g, ' ').trim(),
      text: text
        .replace(/ +/g, ' ')
        .replace(/\s*\n\s*/g, '\n')
        .trim(),
    }))
    .filter(({ heading, text }) => (heading || text) && !SKIPPED_HEADING.test(heading));
}
