import type { TextNode } from '../../../labs/host/protocol/lab-file.ts';
import type { LessonText } from '../../../labs/lessons/kit/definition/steps.ts';
import type { ChapterStep } from '../../chapter/model/chapter.ts';

/** Keeps a heading from taking the id of one of the page's own elements, such as `lab`. */
export const ANCHOR_PREFIX = 'md-';

/**
 * The frame's steps for a Markdown lab. A section without a check, such as "Before you start", is a
 * step too, unless it follows the last check and has no commands.
 */
export function outlineSections(body: readonly TextNode[], words: LessonText): ChapterStep[] {
  const lab = words.id;
  const checked = words.steps.map(({ id, title }) => ({ title, anchor: `step-${id}`, id, lab }));
  const nodes = body.filter((node) => typeof node !== 'string');
  const lastCheck = nodes.findLastIndex(({ kind }) => kind === 'step');
  if (lastCheck < 0 && checked.length > 0) return checked;
  return nodes.flatMap((node, at): ChapterStep[] => {
    if (node.kind === 'step') return checked.filter(({ id }) => id === node.id);
    if (!isHeading(node) || nodes[at - 1]?.kind === 'step') return [];
    const end = nodes.findIndex((later, index) => index > at && isHeading(later));
    const section = { title: textOf(node), anchor: ANCHOR_PREFIX + node.anchor };
    if (!nodes.slice(at, end < 0 ? undefined : end).some(hasCommands)) {
      return lastCheck >= 0 && at > lastCheck ? [] : [section];
    }
    const next = nodes[end];
    const lines = { from: node.line!, ...(next && isHeading(next) && { before: next.line! }) };
    return [{ ...section, lines }];
  });
}

function isHeading(node: TextNode): node is Extract<TextNode, { kind: 'element' }> {
  return typeof node !== 'string' && node.kind === 'element' && node.tag === 'h2';
}

function hasCommands(node: TextNode): boolean {
  if (typeof node === 'string') return false;
  return node.kind === 'commands' || ('children' in node && node.children.some(hasCommands));
}

function textOf(node: TextNode): string {
  if (typeof node === 'string') return node;
  return 'children' in node ? node.children.map(textOf).join('') : '';
}
