import { expect, test } from 'vitest';
import { StepList } from '../../../labs/host/steps/step-list.ts';
import type { LabView, Lesson } from '../../../labs/lessons/kit/definition/lesson.ts';

const view: LabView = { scene: { atUs: 0, machines: [], links: [] }, commands: [], programs: [] };

/** Runs the checks of steps a to d. Those whose letters are in `done` succeed. */
function check(done: string, needs: Lesson['needs']) {
  const ids = ['a', 'b', 'c', 'd'];
  const checks = ids.map((id) => [id, () => (done.includes(id) ? undefined : `Do ${id}.`)]);
  const words = { steps: ids.map((id) => ({ id })) };
  const lesson = { words, checks: Object.fromEntries(checks), starts: {}, needs };
  return new StepList(lesson as unknown as Lesson, []).check(view);
}

test('a step waits for every earlier one by default', () => {
  expect(check('acd', undefined)).toEqual([
    { id: 'a', state: 'passed' },
    { id: 'b', state: 'current', why: 'Do b.' },
    { id: 'c', state: 'later', waitsFor: 'b' },
    { id: 'd', state: 'later', waitsFor: 'b' },
  ]);
});

test('a step waits only for the steps that it needs', () => {
  expect(check('bd', { b: [], c: ['b'], d: ['c'] })).toEqual([
    { id: 'a', state: 'current', why: 'Do a.' },
    { id: 'b', state: 'passed' },
    { id: 'c', state: 'later', why: 'Do c.' },
    { id: 'd', state: 'later', waitsFor: 'c' },
  ]);
});
