/* An article has no editor, so it prints the files that a programming chapter opens. */
import { readFileSync } from 'node:fs';
import { diffArrays } from 'diff';
import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import type { LessonText, StepText } from '../../../labs/lessons/kit/definition/steps.ts';
import { editHtml } from '../../ui/edit-html.ts';

const UNFOLDED_LINES_MAX = 40;
const SOLUTION = /solutions\/[\w-]+\.ts/g;
/** Comments that tell the lab's reader what to edit. */
const SCAFFOLDING =
  /^ *\/\/ (?:Part \d+:|What else should).*\n| You don't need to change this file\./gm;

interface Line {
  readonly text: string;
  readonly isNew: boolean;
}

const GAP: Line = { text: '…', isNew: false };

/** Replaces each `OpenFile`. That of *Your turn* is the reader's own file, so it's left out. */
export function showFiles(html: string, lesson: LessonText, step: StepText): string {
  if (!html.includes('data-listing')) return html;
  return editHtml(html, (page) => {
    for (const button of page.select('div[data-listing]')) {
      const path = button.getAttribute('data-listing')!;
      page.replace(button, step.isUnguided ? '' : formatListing(path, lesson, step));
    }
  });
}

/** The solution files that an explanation names. */
export function listSolutions(html: string, lesson: LessonText, step: StepText): string {
  const paths = [...new Set(html.match(SOLUTION))];
  return paths.map((path) => formatListing(path, lesson, step)).join('');
}

function formatListing(path: string, { id, steps }: LessonText, step: StepText): string {
  const read = (file: string): string[] =>
    readFileSync(`labs/lessons/${id}/files/${file}`, 'utf8')
      .replaceAll('\r\n', '\n')
      .replace(SCAFFOLDING, '')
      .replace(/\n\n(?=\}$)/gm, '\n')
      .trimEnd()
      .split('\n');
  const versions = [...new Set(JSON.stringify(steps.map((one) => one.solution)).match(SOLUTION))];
  const previous = versions[versions.indexOf(path) - 1];
  const whole = compare(read(previous ?? path), read(path));
  const isExcerpt = previous !== undefined && !step.isUnguided;
  const lines = isExcerpt ? selectChanges(whole) : whole;
  const code = lines.map(({ isNew, text }) => {
    const indent = text.search(/\S/);
    return h(
      'span',
      { class: 'q-listing-line', style: indent > 0 ? `--indent:${indent}ch` : undefined },
      isNew ? h('mark', null, `${text}\n`) : `${text}\n`,
    );
  });
  // `solutions/operator-own.ts` is a version of `operator.ts`.
  const name = path.replace(/^solutions\/(\w+)[\w-]*/, '$1');
  const note = isExcerpt ? ', changes only' : previous && ', with its changes marked';
  const open = lines.length <= UNFOLDED_LINES_MAX || step.isUnguided;
  return renderToString(
    h('details', { class: 'q-listing not-content', open }, [
      h('summary', null, h('code', null, name), note),
      h('pre', { role: 'group', 'aria-label': name, tabIndex: 0 }, h('code', null, code)),
    ]),
  );
}

/** Finds the new lines. A comment is new only along with the code below it. */
function compare(before: readonly string[], after: readonly string[]): Line[] {
  const added = diffArrays([...before], [...after]).flatMap((change) =>
    change.removed ? [] : change.value.map((text) => change.added && text !== ''),
  );
  const isNew = (at: number): boolean =>
    added[at] === true && (!/^ *\/\//.test(after[at]!) || isNew(at + 1));
  return after.map((text, at) => ({ text, isNew: isNew(at) }));
}

/** Each run of new lines, after the line of code that shows where it goes. */
function selectChanges(all: readonly Line[]): Line[] {
  const lines = all.filter(({ text }) => text !== '');
  const isShown = (at: number): boolean => Boolean(lines[at]?.isNew || lines[at + 1]?.isNew);
  return lines.flatMap((line, at) => {
    if (isShown(at)) return line;
    return at === 0 || isShown(at - 1) ? GAP : [];
  });
}
