import { describe, expect, test } from 'vitest';
import { lessons } from '../../labs/lessons/index.ts';
import { essentialActionOf, leaveOut } from './essential-action.ts';

const inDepth = lessons.filter(({ words }) => !words.id.startsWith('essentials'));

describe.each(inDepth)('the lab $words.id', (lesson) => {
  const { needs = {} } = lesson;
  const { steps } = lesson.words;
  const ids = steps.map(({ id }) => id);

  test('names an essential action in the solution of every step', () => {
    for (const { id, solution } of steps) {
      const advice = `\`essentialAction\` of '${id}' must be part of its solution`;
      expect(leaveOut(solution, essentialActionOf(lesson, id)), advice).not.toEqual(solution);
    }
  });

  test('says which earlier steps each step needs', () => {
    expect(Object.keys(needs)).toEqual(ids);
    for (const [at, id] of ids.entries()) {
      expect(ids.slice(0, at), id).toEqual(expect.arrayContaining([...needs[id]!]));
    }
  });
});

test('leaving out an action keeps the other commands on the same line', () => {
  const solution = [
    "ssh a 'stop; rm x'; sleep 5",
    'for n in 1 2; do rm $n; done',
    { kind: 'power-off', machine: 'cp-1' },
  ] as const;
  expect(leaveOut(solution, 'rm')).toEqual([
    'true; sleep 5',
    'for n in 1 2; do true; done',
    solution[2],
  ]);
  expect(leaveOut(solution, 'power-off cp-1')).toEqual(solution.slice(0, 2));
});
