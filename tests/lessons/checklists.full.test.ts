// The in-depth chapters whose steps are checklists. docs/chapters.md has the rules tested here.
import { describe, expect, test } from 'vitest';
import { findLesson } from '../../labs/lessons/index.ts';
import { labsOf } from '../../src/curriculum/chapters.ts';
import { sampled } from '../sampling.ts';
import { readChapters } from './chapter-text.ts';
import { expectTasksInTurn } from './checklist-reader.ts';
import { isSelected } from './selected-lessons.ts';
import { pageFiles, readPageSource } from '../../src/curriculum/page-files.ts';

const chapters = readChapters().filter(({ hasChecklists }) => hasChecklists);

test('the rewritten chapters are found', () => {
  expect(chapters.map(({ name }) => name)).toEqual(expect.arrayContaining(['kubelet', 'stacked']));
});

const selected = chapters.filter(({ lab }) => isSelected(lab));

// solutions/ plays every solution back to back, and tasks/variants plays more labs task by task.
const atOnePace = sampled(chapters, {
  ci: ['quorum', 'kubelet'],
  name: ({ lab }) => lab,
});
const atOtherPaces = sampled(chapters, { deep: 7, name: ({ lab }) => lab });
const plays = [
  ...atOnePace.map((chapter) => ({ ...chapter, pauseS: 20 })),
  ...atOtherPaces.flatMap((chapter) => [0, 180].map((pauseS) => ({ ...chapter, pauseS }))),
];

describe.each(plays.filter(({ lab }) => isSelected(lab)))('$name', ({ lab, pauseS }) => {
  test(`ticks off each task when it is done and not before, with pauses of ${pauseS} s`, () =>
    expectTasksInTurn(findLesson(lab)!, pauseS));
});

describe.each(selected.filter(({ name }) => pageFiles.has(name)))('$name', ({ name }) => {
  const labs = labsOf(name).map((lab) => findLesson(lab)!.words);
  const minutes = labs.reduce((sum, lab) => sum + lab.minutes, 0);
  const steps = labs.flatMap((lab) => lab.steps);
  const text = readPageSource(name);
  const tasks = steps.flatMap((step) => step.tasks!);

  test('has a page for each step, in order, and then the closing pages', () => {
    const pages = text.split('<StepperPage').slice(1);
    const headings = pages.map((page) => page.match(/^## .*/gm)?.join());
    const ids = pages.map((page) => /^\s+lab=\S+\s+step="(.+?)"/.exec(page)?.[1]);
    expect(ids.filter((id) => id !== undefined)).toEqual(steps.map(({ id }) => id));
    expect(steps.filter(({ isUnguided }) => isUnguided)).toEqual([steps.at(-1)]);
    expect(headings.slice(ids.indexOf(steps.at(-1)!.id))).toEqual(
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
