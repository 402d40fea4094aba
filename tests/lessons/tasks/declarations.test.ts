import { expect, test } from 'vitest';
import { labs } from '../../../labs/lessons/index.ts';
import { parseCases, readNumberedTasks } from './task-cases.ts';
import { condition, declareLab, goal } from '../../../labs/lessons/kit/tasks/index.ts';

const steps = labs.flatMap(({ declared = [], words }) =>
  declared.map((step) => ({ ...step, name: `${words.id} ${step.id}` })),
);

test('every task has an id that is unique in its step, and that is no number', () => {
  for (const { name, tasks } of steps) {
    const ids = tasks.map(({ id }) => id).filter((id) => /^[a-z][a-z\d-]*$/.test(id));
    expect(new Set(ids).size, name).toBe(tasks.length);
  }
});

test('every task that a case can name by its number still exists', () => {
  for (const [name, ids] of readNumberedTasks()) {
    const own = steps.find((step) => step.name === name)?.tasks.map(({ id }) => id);
    expect(own, name).toEqual(expect.arrayContaining(ids));
  }
});

test('everything that a step needs can be named to the reader', () => {
  const unnamed = steps.filter(({ needs = [] }) => needs.some(({ what }) => !what));
  expect(unnamed.map(({ name }) => name)).toEqual([]);
});

test('a lab’s text is plain data, which is all that its page gets', () => {
  for (const { words } of labs) expect(JSON.parse(JSON.stringify(words))).toEqual(words);
});

test('a page gets none of the fields that are for tests and the build', () => {
  const fields = /"(essentialAction|predictsReversal|printsMatch|repeats)":/g;
  expect(JSON.stringify(labs.map(({ words }) => words)).match(fields)).toBeNull();
});

test('only Essentials uses `printsMatch`, because only its test reads it', () => {
  const others = steps.filter(({ name }) => !/^essentials-[a-z-]+ /.test(name));
  const unread = others.filter(({ tasks }) => tasks.some(({ printsMatch }) => printsMatch));
  expect(
    unread.map(({ name }) => name),
    'Use `prints` instead.',
  ).toEqual([]);
});

test('a case file reads the same with a BOM and CRLF, and an incomplete case is named', () => {
  const text = '## one\n@ wish scheduler 2\n$ ls\n= open\n~ advice\n';
  expect(parseCases(`\uFEFF${text.replaceAll('\n', '\r\n')}`)).toEqual(parseCases(text));
  expect(parseCases(text)).toMatchObject([{ task: '2', lines: ['$ ls'], ticks: false }]);
  expect(() => parseCases('## two\n@ wish scheduler 2\n')).toThrow("'two' needs a line '= ticks'");
});

test('a check that throws is reported, and doesn’t stop the lab', () => {
  const fail = (): never => {
    throw new Error('no such host');
  };
  const task = { id: 'task', text: 'Do it.', hint: '', check: goal(fail) };
  const step = { title: '', done: '', tasks: [task] };
  const lab = declareLab({
    ...labs[0]!.words,
    steps: [
      { ...step, id: 'first' },
      { ...step, id: 'second', needs: [condition('a host', fail)] },
    ],
  });
  const scene = { atUs: 0, machines: [], links: [] };
  const view = { scene, commands: [], programs: [], progress: new Map<string, unknown>() };
  lab.observe!(view);
  expect(lab.checks['first']!(view)).toContain('has a bug: no such host');
  expect(lab.checks['second']!(view)).toBe('This step starts with a host.');
});
