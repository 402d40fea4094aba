import { describe, expect, test } from 'vitest';
import { findLesson } from '../../labs/lessons/index.ts';
import { readChapters } from './chapter-text.ts';
import { findPageFaults } from './follow-page.ts';
import { isSelected } from './selected-lessons.ts';

/* checklists.full.test.ts does the same for the chapters that have checklists. */
const chapters = readChapters().filter(
  ({ hasChecklists, lab }) => isSelected(lab) && !hasChecklists,
);

describe.each(chapters)('the chapter $name', (chapter) => {
  const title = `${chapter.file} behaves as its text says, with pauses of %i s`;
  test.each([0, 20])(title, async (pauseS) => {
    expect((await findPageFaults(chapter, pauseS)).join('\n')).toBe('');
  });
});

test('every chapter refers to a lab that exists', () => {
  expect(chapters.filter(({ lab }) => findLesson(lab) === undefined)).toEqual([]);
});
