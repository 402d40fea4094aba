import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Chapter } from '../../../src/chapter/model/chapter.ts';
import { formatCompletion } from '../../../src/chapter/model/completion.ts';
import { takeCarried } from '../../../src/lab/first-frame/carry-input.ts';
import type { LabOutline } from '../../../src/progress/outline.ts';
import { saveAnswer } from '../../../src/questions/answers.ts';
import { Storage } from '../lab/timeline/storage.ts';
import { useStorage } from '../progress/samples.ts';

const question = { name: 'guess', options: ['yes', 'no'] };
const steps = [
  { anchor: 'first', lab: 'one', id: 'a' },
  { anchor: 'second', lab: 'one', id: 'b', original: ['essentials', 'b'] as const },
  { anchor: 'text' },
  { anchor: 'quiz', quiz: [{ name: 'quiz', options: ['yes'] }] },
  { anchor: 'turn', lab: 'two', id: 'a' },
].map((step) => ({ ...step, title: '' }));

function load(options: Parameters<Chapter['setSteps']>[1] = {}): Chapter {
  const chapter = new Chapter();
  chapter.addPrediction(question, { page: 0 });
  chapter.setSteps(steps, { keepsVisits: true, ...options });
  return chapter;
}

const bar = (chapter: Chapter): string =>
  steps.map((_, at) => (chapter.isDone(at) ? 'x' : '-')).join('');

beforeEach(() => {
  useStorage();
  vi.stubGlobal('sessionStorage', new Storage());
  vi.stubGlobal('location', { pathname: '/chapter/' });
});
afterEach(() => void vi.unstubAllGlobals());

test('Start over clears a lab’s ticks and explanations, but not those of the other labs', () => {
  const storage = useStorage({ 'quorate:progress:1:one': ['a'], 'quorate:progress:1:two': ['a'] });
  const chapter = load();
  expect([bar(chapter), chapter.isRevealed(0)]).toEqual(['x-x-x', true]);
  chapter.startOver('one');
  storage.setItem('quorate:reopened-steps:1:one', '["a"]');
  chapter.refresh();
  for (const one of [chapter, load()]) {
    expect([bar(one), one.isRevealed(0), one.isRevealed(4)]).toEqual(['--x-x', false, true]);
  }
});

test('the open run decides its ticks, and a rewind keeps the explanation', () => {
  useStorage({ 'quorate:progress:1:one': ['b'] });
  const chapter = load();
  const explain = vi.fn();
  chapter.onExplain.add(explain);
  chapter.setRun('one', ['a']);
  expect(bar(chapter)).toBe('x----');
  chapter.setRun('one', []);
  expect([bar(chapter), chapter.isRevealed(0)]).toEqual(['-----', true]);
  chapter.setRun('one', ['a']);
  expect(explain.mock.calls).toEqual([[0]]);
});

test('a closed lab from a link shows only its own run', () => {
  useStorage({ 'quorate:progress:1:one': ['b'], 'quorate:record:one#step-b': { passed: ['a'] } });
  expect(bar(load({ separate: { lab: 'one', name: 'one#step-b' } }))).toBe('x----');
  expect(bar(load({ separate: { lab: 'one', name: 'one#step-a' } }))).toBe('-----');
});

test('sections stay read through the reload that changes the cluster', () => {
  const chapter = load({ at: 2 });
  expect(bar(chapter)).toBe('-----');
  chapter.goForward();
  saveAnswer('quiz', 'yes');
  expect([bar(chapter), bar(load({ at: 4 }))]).toEqual(['--xx-', '--xx-']);
});

test('a guess waits for its step, across a reload, and can’t change after the verdict', () => {
  expect(load().isPuzzleOpen('a')).toBe(true);
  load().predictions[0]!.choose(1);
  const chapter = load();
  const [prediction] = chapter.predictions;
  expect([prediction!.state, chapter.isPuzzleOpen('a')]).toEqual(['guessed', false]);
  expect(chapter.awaitsVerdict('a')).toBe(true);
  chapter.setRun('one', ['a']);
  expect(chapter.awaitsVerdict('a')).toBe(false);
  prediction!.choose(0);
  expect(chapter.isPuzzleOpen('a')).toBe(false);
  expect(load().predictions[0]).toMatchObject({ state: 'shown', guess: 1 });
});

test('asking for the explanation leaves a prediction open, but offers Why?', () => {
  const chapter = load();
  chapter.reveal(0);
  expect([chapter.predictions[0]!.state, chapter.isPuzzleOpen('a')]).toEqual(['open', false]);
});

test('a document’s prediction withholds Why? in its own step, until it’s guessed', () => {
  const chapter = new Chapter();
  const prediction = chapter.addPrediction(question, { step: 'b' });
  const withheld = (): boolean[] => ['a', 'b'].map((step) => chapter.isPuzzleOpen(step));
  expect(withheld()).toEqual([false, true]);
  prediction.choose(0);
  expect(withheld()).toEqual([false, false]);
  prediction.show();
  expect(withheld()).toEqual([false, false]);
});

test('Next acts once when the steps arrive', () => {
  const chapter = new Chapter();
  chapter.goForward();
  chapter.goForward();
  chapter.setSteps(steps);
  expect(chapter.at).toBe(1);
});

test('the closing note agrees with the bar', () => {
  useStorage({ 'quorate:progress:1:one': ['a'], 'quorate:progress:1:essentials': ['b'] });
  const labs = [
    { id: 'one', guided: ['a', 'b'], unguided: [], originals: { b: ['essentials', 'b'] } },
    { id: 'two', guided: [], unguided: ['a'] },
  ] as unknown as LabOutline[];
  const chapter = load();
  expect(formatCompletion(chapter, labs)).toContain('The rest are optional');
  chapter.setRun('two', ['a']);
  expect(formatCompletion(chapter, labs)).toBe('You’ve completed this chapter.');
  chapter.setRun('one', []);
  expect(formatCompletion(chapter, labs)).toBeUndefined();
});

test('a tab’s stored visits are read, and its carried keys only once', () => {
  for (const name of ['visits-1', 'carried-input-1']) {
    const sample = JSON.parse(readFileSync(`tests/host/stored/${name}.json`, 'utf8'));
    for (const [key, text] of Object.entries<string>(sample)) sessionStorage.setItem(key, text);
  }
  vi.stubGlobal('location', new URL('https://example.com/chapter/'));
  expect(bar(load())).toBe('--x--');
  expect([takeCarried()?.keys, takeCarried()]).toEqual(['ls', undefined]);
});
