import * as fc from 'fast-check';
import { afterEach, expect, test, vi } from 'vitest';
import { mergePage } from '../../../src/progress/file/merge-page.ts';
import { describeImport } from '../../../src/progress/file/messages.ts';
import type { PageProgress, Progress } from '../../../src/progress/progress-data.ts';
import { formatProgressFile, readProgressFile } from '../../../src/progress/file/progress-file.ts';
import { exportProgress, importProgress } from '../../../src/progress/file/progress-store.ts';
import { scoreQuiz } from '../../../src/progress/quiz-score.ts';
import { question, quorum, result, useStorage } from './samples.ts';

afterEach(() => vi.unstubAllGlobals());

const page = (fields: Partial<PageProgress>): PageProgress => ({
  answers: {},
  pending: [],
  revealed: [],
  ...fields,
});

const file: Progress = {
  labs: { quorum: ['leader', 'write'], 'team/unknown': ['one'] },
  pages: {
    '/quorum/': {
      answers: { [question.name]: ['Two'], a: ['x'] },
      pending: ['a'],
      revealed: ['b'],
    },
  },
  incidents: { 'node-not-ready': [result] },
};

const storedUnder = (base: string): Record<string, unknown> => ({
  'quorate:progress:1:quorum': ['leader', 'write'],
  'quorate:progress:1:team/unknown': ['one'],
  [`quorate:answers:1:${base}/quorum`]: { [question.name]: ['Two'], a: ['x'] },
  [`quorate:pending-predictions:1:${base}/quorum`]: ['a'],
  [`quorate:revealed-predictions:1:${base}/quorum`]: ['b'],
  'quorate:incidents:1:node-not-ready': [result],
});

test('an export has this site’s progress, without its base path or saved labs', () => {
  useStorage({
    ...storedUnder('/k8s'),
    'quorate:record:quorum': { format: 3 },
    'quorate:answers:1:/k8s-old/quorum': { a: ['y'] },
  });
  expect(exportProgress('/k8s')).toEqual({ progress: file, skipped: [] });
});

test.each(['', '/learn/k8s'])(
  'an import with base path “%s” writes only progress keys, and is idempotent',
  (base) => {
    const expected = useStorage(storedUnder(base)).texts;
    const { texts } = useStorage();
    expect(describeImport(importProgress(file, base, [quorum]))).toBe(
      'Added 3 lab steps, 3 answers and 1 incident result.',
    );
    expect(texts).toEqual(expected);
    expect(describeImport(importProgress(file, base, [quorum]))).toMatch(/^Nothing new was added/);
    expect(texts).toEqual(expected);
  },
);

test('an import keeps the progress already in the browser', () => {
  const other = { ...result, attempt: '3aaaaa' };
  useStorage({
    'quorate:progress:1:quorum': ['task', 'write'],
    'quorate:answers:1:/quorum': { [question.name]: ['One'], a: ['own'], c: ['z'] },
    'quorate:incidents:1:node-not-ready': [other],
  });
  importProgress(file, '', [quorum]);
  expect(exportProgress('').progress).toEqual({
    labs: { ...file.labs, quorum: ['task', 'write', 'leader'] },
    pages: {
      '/quorum/': page({
        answers: { [question.name]: ['Two'], a: ['own'], c: ['z'] },
        revealed: ['b'],
      }),
    },
    incidents: { 'node-not-ready': [other, result] },
  });
});

test('merged quiz scores are the better of both, and merging again changes nothing', () => {
  const answers = fc.uniqueArray(fc.constantFrom(...question.options, 'Removed'), {
    minLength: 1,
    maxLength: 2,
  });
  const pages = answers.map((given) => page({ answers: { [question.name]: given } }));
  fc.assert(
    fc.property(pages, pages, (own, imported) => {
      const merged = mergePage(own, imported, [question]);
      const scores = [merged, own, imported].map((one) =>
        scoreQuiz([question], (name) => one.answers[name]),
      );
      for (const field of ['answered', 'correct', 'correctFirstTry'] as const) {
        expect(scores[0]![field]).toBe(Math.max(scores[1]![field], scores[2]![field]));
      }
      expect(mergePage(merged, imported, [question])).toEqual(merged);
    }),
    { numRuns: 500 },
  );
});

test('a damaged or newer stored value is reported and left alone', () => {
  const storage = useStorage({
    'quorate:answers:1:/quorum': { format: 2 },
    'quorate:incidents:1:node-not-ready': [{ attempt: 1 }],
    'quorate:progress:2:etcd': ['put'],
  });
  storage.setItem('quorate:progress:1:quorum', '["lea');
  const before = [...storage.texts];
  expect(describeImport(importProgress(file, '', [quorum]))).toMatch(
    /^Added 1 lab step\. Skipped “quorum”, “node-not-ready” and “\/quorum\/”: .* damaged/,
  );
  expect([...storage.texts]).toEqual([...before, ['quorate:progress:1:team/unknown', '["one"]']]);
  expect(exportProgress('').skipped).toEqual(['/quorum/', 'node-not-ready', 'quorum', 'etcd']);
});

test('a full storage is reported, and the import is rolled back', () => {
  const storage = useStorage({ 'quorate:progress:1:quorum': ['task'] });
  const before = new Map(storage.texts);
  storage.room = 50;
  expect(() => importProgress(file, '', [quorum])).toThrow('storage for the site is full');
  expect(storage.texts).toEqual(before);
});

test('a blocked storage is reported', () => {
  vi.stubGlobal('localStorage', null);
  expect(() => importProgress(file, '', [])).toThrow('blocks storage');
  expect(() => exportProgress('')).toThrow('blocks storage');
});

test('the steps of Markdown labs survive an export and import', async () => {
  const stored = {
    'quorate:progress:1:labs/db/café': ['prüfen'],
    'quorate:progress:1:markdown/0123456789abcdef': ['fix-it'],
  };
  useStorage(stored);
  const { progress } = exportProgress('');
  useStorage({});
  const imported = await readProgressFile(new Blob([formatProgressFile(progress, '2026-01-01')]));
  expect(importProgress(imported, '/k8s', [])).toMatchObject({ steps: 2, skipped: [] });
  for (const [key, steps] of Object.entries(stored)) {
    expect(localStorage.getItem(key)).toBe(JSON.stringify(steps));
  }
});

test('an import counts a linked lab’s step once, and a checked-off page as a page', () => {
  const labs = {
    'checked-off-pages': ['https://wiki.example/on-call'],
    'markdown/5dbe': ['make-it'],
    'markdown/5dbe/1.e90d2f1e.c2214159.54d796e7.c697302f': ['1'],
  };
  useStorage();
  expect(describeImport(importProgress({ labs, pages: {}, incidents: {} }, '', []))).toBe(
    'Added 1 lab step and 1 checked-off page.',
  );
  expect(exportProgress('').progress.labs).toEqual(labs);
});
