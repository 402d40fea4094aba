// The in-depth chapters whose steps are checklists. docs/chapters.md has the rules tested here.
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { findLesson } from '../../labs/lessons/index.ts';
import { isThorough } from '../depth.ts';
import { readChapters } from './chapter-text.ts';
import { expectTasksInTurn } from './checklist-reader.ts';
import { isSelected } from './selected-lessons.ts';

const chapters = readChapters().filter(({ hasChecklists }) => hasChecklists);

test('the rewritten chapters are found', () => {
  expect(chapters.map(({ name }) => name)).toEqual(expect.arrayContaining(['kubelet', 'stacked']));
});

describe.each(chapters.filter(({ lab }) => isSelected(lab)))('$name', ({ lab, name }) => {
  const lesson = findLesson(lab)!;
  const { minutes, steps } = lesson.words;
  const text = readFileSync(`content/${name}.mdx`, 'utf8');
  const tasks = steps.flatMap((step) => step.tasks!);

  // lessons.test.ts plays the same solutions back to back.
  test.each(isThorough(lab) ? [0, 20, 180] : [20])(
    'ticks off each task when it is done and not before, with pauses of %i s',
    (pauseS) => expectTasksInTurn(lesson, pauseS),
  );

  test('has a page for each step, in order, and then the closing pages', () => {
    const pages = text.split('<StepperPage').slice(1);
    const headings = pages.map((page) => page.match(/^## .*/gm)?.join());
    const ids = pages.flatMap((page) => /^ lab={lab} step="(.+?)"/.exec(page)?.[1] ?? []);
    expect(ids).toEqual(steps.map(({ id }) => id));
    expect(steps.filter(({ isUnguided }) => isUnguided)).toEqual([steps.at(-1)]);
    expect(headings.slice(ids.length - 1)).toEqual(
      ['Your turn', 'In production', 'Quiz', 'Summary'].map((heading) => `## ${heading}`),
    );
    expect(headings.filter((heading) => !heading || heading.includes(',## '))).toEqual([]);
    expect(text).toContain(`\nminutes: ${minutes}\n`);
  });

  test('leaves the command to the reader in at least half of its tasks', () => {
    const shown = tasks.filter(({ command, text: goal }) => command && goal.includes(command));
    expect(shown.length).toBeLessThanOrEqual(tasks.length / 2);
  });

  test('has at most four tasks to a step, and no command that only waits', () => {
    expect(steps.filter((step) => step.tasks!.length > 4)).toEqual([]);
    const commands = tasks.flatMap(({ command }) => command ?? []);
    expect(commands.filter((command) => /(?<!-- )\bsleep\b|kubectl wait/.test(command))).toEqual(
      [],
    );
  });
});
