import { expect, test } from 'vitest';
import { LATER_TASKS } from '../../../labs/host/records/later-tasks.ts';
import { findLesson } from '../../../labs/lessons/index.ts';

// A renamed task would silently be required of old records again.
test.each(Object.entries(LATER_TASKS))('%s has its later tasks, and others', (name, later) => {
  const [lesson, step] = name.split('/');
  const { tasks } = findLesson(lesson!)!.declared!.find(({ id }) => id === step)!;
  expect(tasks.map(({ id }) => id)).toEqual(expect.arrayContaining([...later]));
  expect(tasks.length).toBeGreaterThan(later.length);
});
