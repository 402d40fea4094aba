import { afterEach, describe, expect, test, vi } from 'vitest';
import { readSeed, shuffle } from '../../../src/questions/option-order.ts';
import { releasedQuestions } from '../../../src/progress/questions/storage-keys.ts';
import { drawView } from '../../../src/diagram/index.ts';
import { FIGURE_SIZES, sceneName } from '../../../content/checkpoint-question.ts';
import { checkpointQuestions } from '../../../src/practice/pool.ts';
import { findChapter, slugOfStep } from '../../../src/progress/course.ts';
import { failures } from '../../../src/practice/diagnosis/failures.ts';
import type { Question } from '../../../src/practice/question.ts';
import { useStorage } from '../progress/samples.ts';
import { chapterQuestions, course, readBuilt } from './built-course.ts';

afterEach(() => vi.unstubAllGlobals());

const all = [...chapterQuestions, ...checkpointQuestions];
const readers = Array.from({ length: 50 }, (_, at) => String(at / 53));
const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);

/** The chance that a way of guessing gets a question right. */
type Strategy = (question: Question) => number;

const byPosition =
  (at: number): Strategy =>
  ({ key, options, order, right, stored }) => {
    const shown = readers.map(
      (seed) => order ?? shuffle([...options.keys()], seed + (stored?.name ?? key)),
    );
    return shown.filter((one) => (one[at] ?? one.at(-1)) === right).length / readers.length;
  };

const byLength =
  (pick: typeof Math.min): Strategy =>
  ({ options, right }) => {
    const lengths = options.map(({ text }) => text.replaceAll('`', '').length);
    const ties = lengths.filter((length) => length === pick(...lengths));
    return lengths[right] === ties[0] ? 1 / ties.length : 0;
  };

describe.each([
  ['quizzes', chapterQuestions.filter(({ stored }) => !stored!.isPrediction)],
  ['predictions', chapterQuestions.filter(({ stored }) => stored!.isPrediction)],
  ['checkpoints', checkpointQuestions],
])('in the %s', (_, questions) => {
  test.each([
    ['first', byPosition(0)],
    ['second', byPosition(1)],
    ['third', byPosition(2)],
    ['last', byPosition(3)],
    ['shortest', byLength(Math.min)],
    ['longest', byLength(Math.max)],
  ])('the %s option beats chance by at most a fifth', (_name, strategy) => {
    const chance = sum(questions.map(({ options }) => 1 / options.length));
    expect(sum(questions.map(strategy)) / chance).toBeLessThanOrEqual(1.2);
  });
});

test('a reader keeps one order, even without storage, and readers get every order', () => {
  useStorage();
  const seed = readSeed();
  expect(readSeed()).toBe(seed);
  useStorage();
  expect(readSeed()).not.toBe(seed);
  useStorage().room = 0;
  expect(readSeed()).toBe(readSeed());
  expect(new Set(readers.map((one) => shuffle([0, 1, 2], `${one}name`).join())).size).toBe(6);
});

test('review has every released question, under the keys of its stored answers', () => {
  for (const [id, { options, page, right }] of Object.entries(releasedQuestions)) {
    const question = chapterQuestions.find(({ key }) => key === `/${page}/choice-${id}`);
    expect(question?.right, id).toBe(right);
    expect(question!.stored!.options.slice(0, options.length), id).toEqual(options);
  }
});

test('every question and cause has its own id, and links to a heading', () => {
  const items = [...all, ...failures.map(({ cause }) => ({ ...cause, key: cause.id }))];
  expect(new Set(items.map(({ key }) => key)).size).toBe(items.length);
  const isHeading = (step: string) =>
    findChapter(course, slugOfStep(step))?.headings[step.split('#')[1]!];
  expect(items.map(({ step }) => step).filter((step) => !isHeading(step))).toEqual([]);
});

test('every option is shown and explained, and exactly one is right', () => {
  for (const { key, options, order = [...options.keys()] } of all) {
    expect(
      order.toSorted((a, b) => a - b),
      key,
    ).toEqual([...options.keys()]);
    expect(
      options.filter(({ why }) => !why),
      key,
    ).toEqual([]);
  }
  for (const { key, options } of checkpointQuestions) {
    expect(
      options.filter((option) => 'right' in option),
      key,
    ).toHaveLength(1);
  }
});

test('each diagram shows what its answer depends on, on a laptop and on a phone', () => {
  for (const figure of checkpointQuestions.flatMap((question) => question.figure ?? [])) {
    const scene = JSON.parse(readBuilt(`checkpoints/scenes/${sceneName(figure)}.json`));
    for (const size of Object.values(FIGURE_SIZES)) {
      const { boxes, lines } = drawView(figure.view, scene, size, []);
      const labels = [...boxes, ...lines].map(({ label }) => label).join('\n');
      for (const fact of figure.shows) expect(labels, sceneName(figure)).toContain(fact);
    }
  }
});
