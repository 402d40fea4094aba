/* Reads `<!-- skip: REASON -->`, which says that part of a section is skipped on purpose. */
import type { Element } from './elements.ts';
import type { SkipComment } from './markdown-lab.ts';
import type { Section } from './sections.ts';

const SKIP = /<!--\s*skip\b(:?)((?:(?!-->)[^])*)-->/i;
const PLACEHOLDER = /^\P{L}*(?:reason\P{L}*)?$/iu;
const NEEDS_REASON =
  'needs a colon and your own reason, as in `<!-- skip: The lab has no cloud account. -->`.';

export function findSkipComments(
  lines: readonly string[],
  elements: readonly Element[],
  sections: readonly Section[],
): SkipComment[] {
  const starts = sections.map(({ heading }) => heading?.line ?? 1);
  const findSection = (at: number): Pick<SkipComment, 'line' | 'endLine'> => ({
    line: starts.findLast((start) => start <= at)!,
    endLine: (starts.find((start) => start > at) ?? lines.length + 1) - 1,
  });
  return elements.flatMap((element): SkipComment[] => {
    if (element.kind !== 'comment') return [];
    const match = SKIP.exec(lines.slice(element.line - 1, element.endLine).join(' '));
    if (!match) return [];

    const reason = match[2]!.trim().replaceAll(/\s+/g, ' ');
    const subject = `The \`skip\` comment on line ${element.line}`;
    const section = findSection(element.line);
    const own =
      match[1] && !PLACEHOLDER.test(reason)
        ? { ...section, reason }
        : { ...section, mistake: `${subject} ${NEEDS_REASON}` };
    const isLast = lines.slice(element.endLine, section.endLine).every((text) => !text.trim());
    if (!isLast || section.endLine >= lines.length) return [own];

    const mistake = `${subject} is above this section’s heading. Move it below the heading.`;
    return [own, { ...findSection(section.endLine + 1), mistake }];
  });
}
