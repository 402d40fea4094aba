/* Reads `<!-- skip: REASON -->`, which says that part of a section is skipped on purpose. */
import type { Element } from './elements.ts';
import type { SkipComment } from './markdown-lab.ts';
import type { Section } from './sections.ts';

const SKIP = /<!--\s*skip:((?:(?!-->)[^])*)-->/i;

export function findSkipComments(
  lines: readonly string[],
  elements: readonly Element[],
  sections: readonly Section[],
): SkipComment[] {
  const starts = sections.map(({ heading }) => heading?.line ?? 1);
  return elements.flatMap((element) => {
    if (element.kind !== 'comment') return [];
    const text = lines.slice(element.line - 1, element.endLine).join(' ');
    const reason = SKIP.exec(text)?.[1]?.trim().replaceAll(/\s+/g, ' ');
    if (!reason) return [];

    const line = starts.findLast((start) => start <= element.line)!;
    const next = starts.find((start) => start > element.line) ?? lines.length + 1;
    return { line, endLine: next - 1, reason };
  });
}
