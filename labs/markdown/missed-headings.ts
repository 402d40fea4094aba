/*
 * Warns about lines that look like headings, but aren't. They're never read as headings, because
 * a step's id comes from its heading, and readers' links and progress hold those ids.
 */
import type { Element } from './elements.ts';
import type { Warning } from './markdown-lab.ts';

const NO_SPACE = /^\s*#{2,6}[^\s#]/;
/** Further down, `#word` is more likely a chat channel or a ticket. */
const TITLE_WITHOUT_SPACE = /^#[^\s#!]/;
/** Escaped, indented, bold or full-width marks, HTML, and Confluence's markup. */
const OTHER_HEADING = /^\s*(?:\\#\\?#|(?:\*\*)?#{2,6}\s+\S|＃|<h[1-3][\s>]|h[1-3]\. )/i;
const BOLD_LINE = /^(?:\d+[.)] +)?(\*\*|__)(?!Tab: )[^*_].*\1:?\s*$/;
const NUMBERED_STEP = /^[*_]*step \d+\s*(?:[:.)*_–—-]|$)/i;

/** @param lines the whole file, with its frontmatter emptied */
export function findMissedHeadings(
  lines: readonly string[],
  elements: readonly Element[],
  isIncident: boolean,
): Warning[] {
  const prose = keepProse(lines, elements);
  const top = lines.findIndex((text) => text.trim() !== '');
  const malformed = prose.flatMap((text, at) => {
    const line = at + 1;
    if (NO_SPACE.test(text) || (at === top && TITLE_WITHOUT_SPACE.test(text))) {
      const marks = /#+/.exec(text)![0];
      return { line, message: `This isn’t a heading. Put a space after the \`${marks}\`.` };
    }
    if (!OTHER_HEADING.test(text)) return [];
    const message = 'This isn’t a heading. Start the line with `## `, below a blank line.';
    return { line, message };
  });

  // An incident is one step, whatever its headings.
  const labels = isIncident ? [] : findStepLabels(prose, elements);
  const message =
    'Only a `##` heading starts a step. If this line is meant to, start it with `## `.';
  const unreported = labels.filter((line) => !malformed.some((warning) => warning.line === line));
  return [...malformed, ...unreported.map((line) => ({ line, message }))];
}

function keepProse(lines: readonly string[], elements: readonly Element[]): string[] {
  const prose = [...lines];
  for (const element of elements) {
    // An indented heading is parsed as code, with no other line right below it.
    const isLoneLine =
      element.kind === 'code' && element.codeLine === element.line && !lines[element.line]?.trim();
    if (element.kind === 'label') continue;
    prose.fill('', isLoneLine ? element.line : element.line - 1, element.endLine);
  }
  return prose;
}

/** For each check, the line above it that reads like the title of a step of its own. */
function findStepLabels(prose: readonly string[], elements: readonly Element[]): number[] {
  const labels: number[] = [];
  let start = 0;
  let hasOwnHeading = false;
  for (const element of elements) {
    const isHeading = element.kind === 'heading' && element.depth === 2;
    const isCheck = element.kind === 'code' && /[\s.]check\b/.test(element.info);
    if (!isHeading && !isCheck) continue;

    if (isCheck) {
      const above = prose.slice(start, element.line - 1);
      const numbered = above.findIndex((text) => NUMBERED_STEP.test(text));
      // Below a step's own heading, bold text is only a caption.
      const bold = hasOwnHeading ? -1 : above.findIndex((text) => BOLD_LINE.test(text));
      const found = numbered === -1 ? bold : numbered;
      if (found !== -1) labels.push(start + found + 1);
    }
    start = element.endLine;
    hasOwnHeading = isHeading;
  }
  return labels;
}
