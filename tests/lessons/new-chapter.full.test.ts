// Tests the files that `npm run new -- --course` generates, and what `npm run record` would add for
// them.
import { existsSync } from 'node:fs';
import { posix } from 'node:path';
import { expect, test } from 'vitest';
import { checkCourseName, courseFilesOf, pagePathOf } from '../../scripts/generate/new/course.ts';
import { lesson } from '../../scripts/generate/new/course/lesson.ts';
// Runs the tests that a new chapter starts with.
import '../../scripts/generate/new/course/lesson.full.test.ts';
import { fileOfAddress } from '../../scripts/release/released/files.ts';
import { compareWithReleased } from '../../scripts/release/released/lab-lines.ts';
import { findNewQuestions } from '../../scripts/release/released/questions.ts';
import { compareLabs } from '../../labs/lessons/index.ts';
import { expectTasksInTurn } from './checklist-reader.ts';

const files = courseFilesOf('node-health');

test('a new chapter has no placeholder left, and its imports resolve', () => {
  for (const [path, text] of files) {
    expect(text, path).not.toMatch(/%[A-Z]+%/);
    const missing = [...text.matchAll(/ from '(.*)';/g)]
      .map(([, specifier = '']) =>
        specifier.startsWith('#src/')
          ? specifier.slice(1)
          : posix.join(posix.dirname(path), specifier),
      )
      .filter((target) => !files.has(target) && !existsSync(target));
    expect(missing, path).toEqual([]);
  }
});

test('a new chapter has a page for each step, whose tasks are ticked off in turn', async () => {
  const text = files.get(pagePathOf('node-health'))!;
  const pages = [...text.matchAll(/<StepperPage\s+lab={lab}\s+step="(.+?)"/g)].map(([, id]) => id);
  expect(pages).toEqual(lesson.words.steps.map(({ id }) => id));
  await expectTasksInTurn(lesson, 20);
});

test('a new chapter can’t reuse the name of a page or a lab', () => {
  for (const name of ['quorum', 'glossary', 'reference', 'balancer-pair', 'team']) {
    expect(checkCourseName(name), name).toContain('Choose another name');
  }
  expect(checkCourseName('not-a-chapter')).toBeUndefined();
});

test('labs are in the order of their chapters, and one without a chapter is last', () => {
  const order = ['essentials-stacked', 'wish', 'balancer', 'balancer-pair', 'stacked', 'draft'];
  expect(order.toReversed().sort(compareLabs)).toEqual(order);
});

test.each([
  ['/storage/', 'labs/lessons/storage/released'],
  ['/storage/#quiz', 'labs/lessons/storage/released'],
  ['/storage/read/', 'labs/lessons/storage/released'],
  ['/print/#storage', 'labs/lessons/storage/released'],
  ['/essentials/high-availability/', 'labs/lessons/essentials-single-node/released'],
  ['/reference/etcd/', 'tests/tidy'],
  ['/#storage', 'tests/tidy'],
])('the address %s is recorded under %s', (address, folder) => {
  expect(fileOfAddress(address, 'addresses.txt')).toBe(`${folder}/addresses.txt`);
});

test('recording adds a new edition, and reports a changed or missing one', () => {
  const released = ['a 1 x', 'b 1 x', 'c 1 x'];
  expect(compareWithReleased(released, ['a 1 x', 'a 2 y', 'b 1 x y'])).toEqual({
    added: ['a 2 y'],
    broken: ['b 1 x', 'c 1 x'],
  });
});

test('recording adds a question once, and never replaces a released one', () => {
  const choice = (id: string): string =>
    `<q-choice data-right="0"><fieldset><legend><span>Why?</span></legend>
    <label><input name="choice-${id}">Yes</label></fieldset></q-choice>`;
  const question = { page: 'a', right: 0, options: ['Yes'] };
  const pages = ['/print/', '/team/b/', '/a/read/', '/a/'].map((address) => ({
    address,
    html: choice('old') + choice('new'),
  }));
  expect(findNewQuestions(pages, { old: question })).toEqual({ new: question });
  const html = choice('old').replace('Yes</label>', 'Reworded</label><label><input>No</label>');
  expect(findNewQuestions([{ address: '/a/', html }], { old: question })).toEqual({
    old: { ...question, options: ['Yes', 'No'] },
  });
});
