import { expect, test } from 'vitest';
import { findLesson, lessons } from '../../../labs/lessons/index.ts';
import { loadRepeats } from '../../../src/curriculum/load-steps.ts';
import { pageFiles } from '../../../src/curriculum/page-files.ts';
import { readChapters } from '../../lessons/chapter-text.ts';

const guidedSteps = (lab: string): string[] =>
  findLesson(lab)?.words.steps.flatMap(({ id, isUnguided }) => (isUnguided ? [] : id)) ?? [];

const repeats = lessons.flatMap(({ declared = [], words }) =>
  declared.flatMap(({ id, repeats: repeat }) => (repeat ? { chapter: words.id, id, repeat } : [])),
);

test.each(repeats)(
  '$chapter, $id repeats a step of Essentials',
  async ({ chapter, id, repeat }) => {
    expect(readChapters().find(({ lab }) => lab === chapter)?.hasChecklists).toBe(true);
    expect(pageFiles.has(chapter), 'only a chapter’s first lab can offer a skip').toBe(true);
    expect(guidedSteps(chapter)).toContain(id);
    expect(repeat.lab).toMatch(/^essentials-/);
    expect(guidedSteps(repeat.lab)).toContain(repeat.step);
    expect((await loadRepeats(chapter)).get(id)).toEqual(repeat);
  },
);

test.each(['quorum', 'playground', 'print', 'team/wish'])('%s has no repeats', async (page) => {
  expect(await loadRepeats(page)).toEqual(new Map());
});
