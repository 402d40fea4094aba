import { describe, expect, test } from 'vitest';
import { selectedLessons } from './selected-lessons.ts';

// What a lab declares. solutions/ plays it.
describe.each(selectedLessons)('the lab $words.id', (lesson) => {
  const { steps } = lesson.words;

  test('has exactly one check for each step', () => {
    expect(Object.keys(lesson.checks)).toEqual(steps.map(({ id }) => id));
  });

  test('defines starting states only for its own steps', () => {
    const ids = steps.map(({ id }) => id);
    expect(ids).toEqual(expect.arrayContaining(Object.keys(lesson.starts)));
  });

  test('has `done` texts that read as a sentence after “Done: ”', () => {
    const odd = steps.filter(({ done }) => !/^(?![A-Z][a-z])\S.*\.$/.test(done));
    const how = 'begins with a small letter and ends with a full stop';
    const faults = odd.map(({ id, done }) => `\`done\` of step '${id}' ${how}, not '${done}'`);
    expect(faults.join('\n')).toBe('');
  });

  test('has three hints for each step', () => {
    expect(steps.filter(({ hints }) => hints.length !== 3).map(({ id }) => id)).toEqual([]);
  });

  test('has no step title starting with “Your turn”, which the step card adds', () => {
    expect(steps.map(({ title }) => title).filter((one) => /^Your turn/i.test(one))).toEqual([]);
  });

  test('declares the same profile as its topology', () => {
    expect(lesson.words.profile).toBe(lesson.topology.profile);
  });
});
