/* Reduces Markdown to the plain text, with `code` in backticks, that a step's card can show. */
import type { Nodes, Paragraph, Root } from 'mdast';
import { fromMarkdown } from 'mdast-util-from-markdown';
import { gfmFromMarkdown } from 'mdast-util-gfm';
import { gfm } from 'micromark-extension-gfm';

/** About three lines of the card. The whole text is on the page beside it. */
const SUMMARY_LENGTH_MAX = 200;

/** Tags that only format text. Anything else, such as the placeholder `<node>`, stays as text. */
const FORMATTING_TAGS = new RegExp(
  '</?(?:a|b|br|center|code|details|div|em|i|img|kbd|li|ol|p|pre|small|span|strong|sub|summary|' +
    String.raw`sup|table|tbody|td|th|thead|tr|tt|u|ul)(?:\s[^<>]*)?/?>`,
  'gi',
);

/** Parses GitHub's dialect, including the inline syntax that elements.ts skips. */
export function parseText(markdown: string): Root {
  return fromMarkdown(markdown, { extensions: [gfm()], mdastExtensions: [gfmFromMarkdown()] });
}

export function textOfHtml(html: string): string {
  return html.replaceAll(/<!--[^]*?(?:-->|$)/g, '').replaceAll(FORMATTING_TAGS, '');
}

export function plainTextOf(node: Nodes): string {
  if (node.type === 'inlineCode' || node.type === 'code') {
    // A backtick inside the code would end the span.
    return `\`${node.value.replaceAll('`', '\ue000')}\``;
  }
  if (node.type === 'html') return textOfHtml(node.value);
  if (node.type === 'text') return node.value.replaceAll('\n', ' ');
  if (!('children' in node)) return node.type === 'break' ? ' ' : '';
  const isBlock = ['root', 'list', 'listItem', 'blockquote', 'table', 'tableRow'];
  return node.children.map(plainTextOf).join(isBlock.includes(node.type) ? ' ' : '');
}

/** A bold line without a period, such as "5. Save a snapshot", stands for a heading. */
function isLabel(paragraph: Paragraph): boolean {
  const { children } = paragraph;
  const isBold = children.length === 1 && children[0]!.type === 'strong';
  return isBold && !/[.?!]$/.test(plainTextOf(paragraph));
}

/**
 * The opening paragraphs, cut short at the end of a sentence if they're long. One that ends in a
 * colon introduces a block, so it's used only if there's no other.
 */
export function summarize(markdown: string): string {
  const paragraphs = parseText(markdown)
    .children.filter((node) => node.type === 'paragraph' && !isLabel(node))
    .map((paragraph) => plainTextOf(paragraph).trim());
  const complete = paragraphs.filter((paragraph) => !paragraph.endsWith(':'));
  const text = complete.join(' ') || (paragraphs[0] ?? '').replace(/:$/, '.');
  if (text.length <= SUMMARY_LENGTH_MAX) return text;
  const start = text.slice(0, SUMMARY_LENGTH_MAX);
  const cut = /^.*[.?!](?= )/.exec(start)?.[0] ?? `${start.replace(/ \S*$/, '')}…`;
  return cut.split('`').length % 2 === 0 ? `${cut}\`` : cut;
}
