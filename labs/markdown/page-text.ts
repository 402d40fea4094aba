/*
 * Turns a lab's visible text into a tree for the page to display. The tree can express only the
 * elements listed in `TextNode`, so nothing in a file can add a script, a style or a request.
 */
import type { Nodes, Root } from 'mdast';
import { readCaption } from './code-blocks.ts';
import { splitBlock } from './command-parts.ts';
import { withoutAnchor } from './elements.ts';
import { findFold } from './folds.ts';
import type { CommandBlock, ManualStep, MarkdownLab } from './markdown-lab.ts';
import { labelNote } from './notes.ts';
import { parseText, plainTextOf, textOfHtml } from './plain-text.ts';
import type { PageText, Tag, TextNode } from './text-node.ts';

const TAGS: Partial<Record<Nodes['type'], Tag>> = {
  blockquote: 'blockquote',
  emphasis: 'em',
  strong: 'strong',
  delete: 'del',
  break: 'br',
  thematicBreak: 'hr',
  footnoteDefinition: 'blockquote',
};
/** The line that opens a note or a tab in MkDocs, whose contents are indented. */
const ADMONITION = /^(?:!!!|\?\?\?\+?|===) /;
const FENCE = /^\s*(?:```|~~~)/m;
/** Deeper inline markup is shown as plain text, so that it can't overflow the stack. */
const DEPTH_MAX = 60;

/** What is known about the text that is being converted. */
interface Context {
  /** The file's line number of the text's first line. */
  readonly firstLine: number;
  readonly lines: readonly string[];
  readonly blocks: readonly CommandBlock[];
  readonly manualSteps: readonly ManualStep[];
  /** The URLs of reference-style links. */
  readonly definitions: Map<string, string>;
  readonly depth: number;
  /** Where the parent starts. GFM gives no position to a bare URL that it finds in text. */
  readonly line: number;
}

export function readPageText(lab: MarkdownLab): PageText {
  const blocks = [...lab.steps.flatMap((step) => step.blocks), ...lab.closingBlocks];
  const { manualSteps, values } = lab;
  const root = parseText(lab.visibleText);
  const lines = lab.visibleText.split('\n');
  const definitions = findDefinitions(root);
  const context = { firstLine: 1, lines, blocks, manualSteps, definitions, depth: 0, line: 1 };
  const steps = lab.isIncident ? [] : [...lab.steps];
  const [body, debrief]: [TextNode[], TextNode[]] = [[], []];
  if (values.length > 0) body.push({ kind: 'values', values });
  const nodes = root.children;
  const convertAt = (at: number): TextNode[] => convert(nodes[at]!, nodes[at - 1], context);
  for (let at = 0; at < nodes.length; at++) {
    const { line } = nodes[at]!.position!.start;
    while (steps[0] && steps[0].line <= line) body.push({ kind: 'step', id: steps.shift()!.id });
    const part = line >= (lab.debriefLine ?? Infinity) ? debrief : body;
    const fold = findFold(nodes, at);
    if (fold === undefined) {
      part.push(...convertAt(at));
      continue;
    }
    const children: TextNode[] = [];
    while (++at < fold.end) children.push(...convertAt(at));
    part.push({ kind: 'fold', summary: fold.summary, isOpen: fold.isOpen, children });
  }
  return { body, debrief };
}

function findDefinitions({ children }: Root): Map<string, string> {
  const definitions = children.filter((node) => node.type === 'definition');
  return new Map(definitions.map(({ identifier, url }) => [identifier, url]));
}

function convert(node: Nodes, previous: Nodes | undefined, context: Context): TextNode[] {
  if (context.depth > DEPTH_MAX) return [sourceOf(node, context).join('\n')];
  const inner = (): TextNode[] => convertChildren(node, context);
  const line = lineOf(node, context);
  switch (node.type) {
    case 'text':
      return [node.value];
    case 'inlineCode':
      return [element('code', [node.value])];
    case 'html':
      return convertHtml(node.value);
    case 'code':
      return convertCode(node, previous, context);
    case 'heading':
      return [{ ...convertHeading(node, inner()), line }];
    case 'link':
      return [{ kind: 'link', url: node.url, line, children: inner() }];
    case 'linkReference':
      return [{ kind: 'link', url: urlOf(node, context), line, children: inner() }];
    case 'image':
      return [{ kind: 'image', url: node.url, line, alt: node.alt ?? '' }];
    case 'imageReference':
      return [{ kind: 'image', url: urlOf(node, context), line, alt: node.alt ?? '' }];
    case 'footnoteReference':
      return [`[${node.identifier}]`];
    case 'list': {
      const list = element(node.ordered ? 'ol' : 'ul', inner());
      return [typeof node.start === 'number' ? { ...list, start: node.start } : list];
    }
    case 'listItem':
      return [convertItem(node, inner())];
    case 'paragraph':
      return [element('p', labelNote(inner()))];
    case 'table':
      return [convertTable(node, context)];
    default: {
      const tag = TAGS[node.type];
      return tag === undefined ? inner() : [element(tag, inner())];
    }
  }
}

function convertChildren(node: Nodes, context: Context): TextNode[] {
  const children: Nodes[] = 'children' in node ? node.children : [];
  const below = { ...context, depth: context.depth + 1, line: lineOf(node, context) };
  return children.flatMap((child, at) => convert(child, children[at - 1], below));
}

type Element = Extract<TextNode, { kind: 'element' }>;
type NodeOf<Type> = Extract<Nodes, { type: Type }>;

function element(tag: Tag, children: readonly TextNode[]): Element {
  return { kind: 'element', tag, children };
}

function urlOf({ identifier }: { identifier: string }, { definitions }: Context): string {
  return definitions.get(identifier) ?? '';
}

function lineOf({ position }: Nodes, { firstLine, line }: Context): number {
  return position ? firstLine + position.start.line - 1 : line;
}

function sourceOf({ position }: Nodes, { lines }: Context): string[] {
  return lines.slice(position!.start.line - 1, position!.end.line);
}

function convertHtml(html: string): TextNode[] {
  if (/^<br\s*\/?>$/i.test(html)) return [element('br', [])];
  const text = textOfHtml(html);
  return text.includes('\n') && text.trim() !== '' ? [element('p', [text])] : [text];
}

/** The anchor is the one that GitHub gives the heading, unless the heading names its own. */
function convertHeading(node: NodeOf<'heading'>, children: TextNode[]): Element {
  const text = plainTextOf(node).toLowerCase();
  const slug = text.replaceAll(/[^\p{L}\p{N} _-]/gu, '').replaceAll(' ', '-');
  const anchor = /\{#([\w-]+)\}$/.exec(text)?.[1] ?? slug;
  const last = children.at(-1);
  const shown =
    typeof last === 'string' && last.endsWith('}')
      ? [...children.slice(0, -1), withoutAnchor(last)]
      : children;
  // The page's title is its only first-level heading.
  return { ...element(`h${Math.max(2, node.depth)}` as Tag, shown), anchor };
}

/** An item of a task list starts with its checkbox. */
function convertItem({ checked }: NodeOf<'listItem'>, [first, ...rest]: TextNode[]): Element {
  if (typeof first !== 'object' || first.kind !== 'element' || typeof checked !== 'boolean') {
    return element('li', first ? [first, ...rest] : []);
  }
  return element('li', [
    { ...first, children: [checked ? '☑ ' : '☐ ', ...first.children] },
    ...rest,
  ]);
}

function convertTable({ children }: NodeOf<'table'>, context: Context): Element {
  const [head, ...rows] = children.map((row, at) =>
    element(
      'tr',
      row.children.map((cell) => element(at === 0 ? 'th' : 'td', convertChildren(cell, context))),
    ),
  );
  return element('table', [element('thead', [head!]), element('tbody', rows)]);
}

function convertCode(
  node: NodeOf<'code'>,
  previous: Nodes | undefined,
  context: Context,
): TextNode[] {
  const line = lineOf(node, context);
  const lines = node.value.split('\n');
  const isIndented = sourceOf(node, context).length === lines.length;
  const block = splitBlock(lines, isIndented ? line : line + 1, context);
  const caption = readCaption(node.meta ?? '');
  const isInNote = previous?.type === 'paragraph' && ADMONITION.test(plainTextOf(previous));
  if (isIndented && (FENCE.test(node.value) || (isInNote && !block))) {
    const inner = { ...context, firstLine: line, lines };
    return [element('blockquote', convertChildren(parseText(node.value), inner))];
  }
  if (block === undefined) return [{ kind: 'code', text: node.value, caption }];
  return [{ kind: 'commands', ...block, caption }];
}
