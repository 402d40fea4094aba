import { afterEach, expect, test, vi } from 'vitest';
import { findNextChapter, readChapterStatus } from '../../../src/progress/chapter-status.ts';
import { findDestination } from '../../../src/progress/destination.ts';
import { parseHtmlQuestions } from '../../../src/progress/questions/from-html.ts';
import { quizOf } from '../../../src/progress/questions/page-question.ts';
import { describeResults } from '../../../src/progress/status.ts';
import { question, quorum, result, useStorage } from './samples.ts';

afterEach(() => vi.unstubAllGlobals());

test('a chapter counts each lab, Your turn and both quiz scores separately', () => {
  useStorage({
    'quorate:progress:1:quorum': ['leader', 'write', 'removed'],
    'quorate:progress:1:second': ['task'],
    'quorate:answers:1:/k8s/quorum': { [question.name]: ['One', 'Two'], prediction: ['Two'] },
  });
  const labs = [...quorum.labs, { id: 'second', guided: ['a'], unguided: ['task'] }];
  expect(readChapterStatus({ ...quorum, labs }, '/k8s')).toEqual({
    labs: [
      { done: 2, total: 2 },
      { done: 0, total: 1 },
    ],
    yourTurn: { done: 1, total: 2 },
    quiz: { questions: 1, answered: 1, correct: 1, correctFirstTry: 0 },
  });
});

test('a chapter’s joined labs count as one, finished only when all of them are', () => {
  useStorage({ 'quorate:progress:1:quorum': ['leader', 'write'] });
  const labs = [...quorum.labs, { id: 'second', guided: ['a'], unguided: [], joinsFirst: true }];
  const status = readChapterStatus({ ...quorum, labs }, '');
  expect(status.labs).toEqual([{ done: 2, total: 3 }]);
  expect(findNextChapter([status, readChapterStatus({ ...quorum, labs: [] }, '')])).toBe(0);
});

test.each([
  ['the first chapter', ['', '', ''], 0],
  ['a lab in progress', ['', 'a', ''], 1],
  ['the chapter after the furthest lab', ['', 'ab', ''], 2],
  ['a skipped chapter', ['ab', '', 'ab'], 1],
  ['a skipped task', ['abt', 'abt', 'ab'], 2],
  ['nothing', ['abt', 'abt', 'abt'], -1],
])('the reader continues with %s', (_, passed, next) => {
  useStorage(Object.fromEntries(passed.map((ids, at) => [`quorate:progress:1:${at}`, [...ids]])));
  const chapters = passed.map((__, at) => ({
    page: `/${at}/`,
    labs: [{ id: `${at}`, guided: ['a', 'b'], unguided: ['t'] }],
    questions: [],
  }));
  expect(findNextChapter(chapters.map((one) => readChapterStatus(one, '')))).toBe(next);
});

test.each([
  [['', ''], undefined],
  [['a', ''], 'first'],
  [['ab', ''], 'second'],
  [['abt', 'abt'], 'summary'],
])('after the steps %j, the start button continues with %s', (passed, next) => {
  useStorage(Object.fromEntries(passed.map((ids, at) => [`quorate:progress:1:${at}`, [...ids]])));
  const chapters = ['first', 'second'].map((name, at) => ({
    name,
    href: `/${name}/`,
    labs: [{ id: `${at}`, guided: ['a', 'b'], unguided: ['t'] }],
  }));
  const summary = { name: 'summary', href: '/summary/', labs: [] };
  expect(findDestination([...chapters, summary])?.name).toBe(next);
});

test('an incident shows the attempt that needed the least help', () => {
  const shown = { ...result, hints: 0, isSolutionShown: true };
  expect(describeResults([])).toBe('');
  expect(describeResults([shown])).toBe('Resolved with the solution');
  expect(describeResults([shown, { ...result, hints: 3 }, result])).toBe('Resolved with 1 hint');
  expect(describeResults([{ ...result, hints: 0 }])).toBe('Resolved without hints');
});

test('quiz options are read as they are stored, and predictions are left out', () => {
  const choice = (kind: string): string => `<q-choice class="${kind}" data-right="1"><fieldset>
    <legend><span>Why?</span></legend>
    <label><input name="q" data-stored="a > &#34;b&#34;"><span>Reworded</span></label>
    <label> <input name="q"> <span><code>&lt;none&gt;</code> &amp;lt;</span></label>
    </fieldset></q-choice>`;
  const html = `${choice('predict')}<q-quiz>${choice('quiz')}</q-quiz>`;
  expect(quizOf(parseHtmlQuestions(html))).toEqual([
    { name: 'q', options: ['a > "b"', '<none> &lt;'], right: 1 },
  ]);
});
