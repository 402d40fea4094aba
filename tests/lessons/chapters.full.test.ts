import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { openSession } from '../../labs/host/open-session.ts';
import { findLesson } from '../../labs/lessons/index.ts';
import { isThorough } from '../depth.ts';
import { followText } from './chapter-reader.ts';
import { readChapter, readChapters } from './chapter-text.ts';
import { isSelected } from './selected-lessons.ts';
import { attempt } from './your-turn.ts';

/*
 * Following a page's `Run` tags must produce the output it describes, with or without pauses. It
 * must also pass every step except the unguided task, which only its own solution may pass.
 * checklists.full.test.ts does the same for the chapters that have checklists.
 */
const chapters = readChapters()
  .map((chapter, at) => ({
    ...chapter,
    pauses: isThorough(chapter.lab) ? [0, 20] : [(at % 2) * 20],
  }))
  .filter(({ hasChecklists, lab }) => isSelected(lab) && !hasChecklists);

describe.each(chapters)('the chapter $name', ({ lab, actions, pauses }) => {
  test.each(pauses)('behaves as its text says, with pauses of %i s', async (pauseS) => {
    const session = await openSession({ lesson: findLesson(lab)! });
    expect(followText(session, actions, pauseS).join('\n')).toBe('');
    const task = session.lesson.words.steps.find(({ isUnguided }) => isUnguided);
    const undone = session
      .checkSteps()
      .filter(({ id, state }) => state !== 'passed' && id !== task?.id);
    expect(undone.map(({ id }) => `Step '${id}' is not done by then.`).join('\n')).toBe('');
    if (task === undefined) return;
    expect(attempt(session, task.id, []), 'the text gives the task away').toBeDefined();
    expect(attempt(session, task.id, task.solution)).toBeUndefined();
  });
});

test('every chapter refers to a lab that exists', () => {
  expect(chapters.filter(({ lab }) => findLesson(lab) === undefined)).toEqual([]);
});

const KEPT = 'tests/team/kept/on-course-labs';
const keptPages = readdirSync(KEPT)
  .map((file) => readChapter(file, readFileSync(`${KEPT}/${file}`, 'utf8')))
  .filter(({ name }) => isSelected(name));

test.each(keptPages)('a team’s page on the lab $name prints what it says', async (page) => {
  const session = await openSession({ lesson: findLesson(page.name)! });
  expect(followText(session, page.actions, 0)).toEqual([]);
});
