import { readFileSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import { unsavedValues } from '../../../src/storage/stored.ts';
import { readAttempts } from '../../../src/progress/practice/checkpoint-attempts.ts';
import { checkpointQuestions } from '../../../src/practice/pool.ts';
import { readRuns } from '../../../src/progress/practice/on-call-run.ts';
import { readQueue, saveReview } from '../../../src/practice/review/queue.ts';
import { DAY_MS } from '../../../src/practice/review/schedule.ts';
import { formatProgressFile, readProgressFile } from '../../../src/progress/file/progress-file.ts';
import { exportProgress, importProgress } from '../../../src/progress/file/progress-store.ts';
import { useStorage } from '../progress/samples.ts';
import { chapterQuestions } from './built-course.ts';

afterEach(() => {
  vi.unstubAllGlobals();
  vi.unstubAllEnvs();
  unsavedValues.clear();
});

const day = (number: number): number => Date.UTC(2027, 2, 1, 9) + Math.round(number * DAY_MS);
const page = chapterQuestions.filter(({ stored }) => stored!.page === '/scheduler/');
const [known, missed, prediction] = [page.at(-1)!, page.at(-2)!, page[0]!];

function answersTo({ right, stored }: typeof known, ...tries: boolean[]) {
  return {
    [stored!.name]: tries.map((isRight) => stored!.options.at(isRight ? right : right - 1)!),
  };
}

const finishChapter = () =>
  useStorage({
    'quorate:answers:1:/scheduler': {
      ...answersTo(known, true),
      ...answersTo(missed, false, true),
    },
    'quorate:answer-time:1:/scheduler/': day(0),
  });

const dueOn = (number: number) => readQueue(page, day(number)).due;
const exportFile = (): string => formatProgressFile(exportProgress('').progress, '2027-03-01');
const importFile = async (text: string) =>
  importProgress(await readProgressFile(new Blob([text])), '', []);
const readSample = (name: string): string => readFileSync(`tests/host/stored/${name}`, 'utf8');

/** Reviews daily, at a slightly different hour and in another time zone. Returns the days asked. */
function reviewDaily(from: number, to: number, missedOn = -1): number[] {
  const asked = [];
  for (let number = from; number <= to; number++) {
    vi.stubEnv('TZ', ['Pacific/Kiritimati', 'America/New_York', 'Pacific/Pago_Pago'][number % 3]);
    const time = number + (number % 2) / 10;
    if (!dueOn(time).includes(known)) continue;
    asked.push(number);
    saveReview(known, number !== missedOn, day(time));
  }
  return asked;
}

test('a miss is due at once, and stays ahead of older material', () => {
  finishChapter();
  expect(readQueue(page, day(0))).toEqual({ due: [missed], missed: [missed], nextInDays: 3 });
  saveReview(missed, false, day(10));
  expect(dueOn(10)).toEqual([known]);
  expect(dueOn(11)).toEqual([missed, known]);
});

test('a prediction counts by its last guess, and only once its answer has been shown', () => {
  const answers = { 'quorate:answers:1:/scheduler': answersTo(prediction, true, false) };
  useStorage({ ...answers, 'quorate:pending-predictions:1:/scheduler': [prediction.stored!.name] });
  expect(dueOn(0)).toEqual([]);
  useStorage(answers);
  expect(readQueue(page, day(0)).missed).toEqual([prediction]);
});

test('intervals are 3, 7, 21 and 60 days in any time zone, and a miss starts them over', () => {
  finishChapter();
  expect(reviewDaily(0, 160)).toEqual([3, 10, 31, 91, 151]);
  expect(reviewDaily(161, 1_000).slice(-2)).toEqual([931, 991]);
  finishChapter();
  expect(reviewDaily(0, 45, 10)).toEqual([3, 10, 11, 14, 21, 42]);
});

test('a clock set backwards repeats nothing and hides no miss', () => {
  finishChapter();
  reviewDaily(0, 10);
  expect(dueOn(-20)).toEqual([missed]);
  expect(reviewDaily(0, 40)).toEqual([31]);
});

test('an answer given with the clock a year ahead comes back when the clock is corrected', () => {
  finishChapter();
  saveReview(known, false, day(365));
  expect(reviewDaily(1, 12)).toEqual([1, 4, 11]);
});

test.each([true, false])('a second tab’s answer to the same question is ignored: %s', (isRight) => {
  finishChapter();
  saveReview(known, true, day(3));
  saveReview(known, isRight, day(3.001));
  expect(reviewDaily(4, 11)).toEqual([10]);
});

test('with full storage, an answer still counts and can be exported', async () => {
  finishChapter().room = 0;
  saveReview(missed, true, day(0));
  expect(dueOn(0)).toEqual([]);
  const file = exportFile();
  unsavedValues.clear();
  await expect(importFile(file)).rejects.toThrow('storage for the site is full');
  useStorage();
  await importFile(file);
  expect([dueOn(0).length, dueOn(3).length]).toEqual([0, 2]);
});

test('an import keeps the other device’s miss, and counts the same review once', async () => {
  finishChapter();
  saveReview(known, true, day(3));
  saveReview(missed, false, day(5));
  const phone = exportFile();
  finishChapter();
  saveReview(known, true, day(4));
  saveReview(missed, true, day(4));
  expect(await importFile(phone)).toMatchObject({ practice: 2 });
  const merged = exportFile();
  expect(await importFile(phone)).not.toHaveProperty('practice');
  expect(exportFile()).toBe(merged);
  expect(dueOn(6)).toEqual([missed]);
  expect(reviewDaily(6, 31)).toEqual([10, 31]);
});

test('a progress file from before review imports whole, and seeds the queue', async () => {
  useStorage();
  const text = readSample('b6f1e498/progress-file-1.json');
  await importFile(text);
  const { checksum, pages } = JSON.parse(text);
  expect(JSON.parse(exportFile())).toMatchObject({ checksum, pages });
  expect(readQueue(chapterQuestions, day(0)).missed.map(({ key }) => key)).toEqual([
    '/quorum/choice-a-cluster-has-five-members-how-many-may-fail-',
  ]);
  const answers = { ...answersTo(known, true), ...answersTo(missed, false) };
  const older = {
    labs: {},
    pages: { '/scheduler/': { answers, pending: [], revealed: [] } },
    incidents: {},
  };
  await importFile(formatProgressFile(older, '2026-12-01'));
  expect(dueOn(0)).toEqual([missed, known]);
});

test('the sample of each practice format imports whole', async () => {
  useStorage();
  const text = readSample('progress-file-1-practice.json');
  await importFile(text);
  expect(exportProgress('').progress.practice).toEqual(JSON.parse(text).practice);
  expect(readAttempts('essentials')).toHaveLength(1);
  expect(readQueue(checkpointQuestions, day(0)).due).toHaveLength(8);
  expect(readRuns(day(0))).toMatchObject([{ isEnded: true }]);
});

test.each([
  ['"isRight": true', '"isRight": false', 'checksum'],
  ['"isRight": true', '"isRight": 1', 'in “practice” is invalid'],
  ['"practice":', '"other":', 'checksum'],
  ['"review:1:', '"review:2:', 'newer version'],
])('a file in which %s became %s is refused', async (from, to, message) => {
  const storage = useStorage();
  const text = readSample('progress-file-1-practice.json').replace(from, to);
  await expect(importFile(text)).rejects.toThrow(message);
  expect(storage.length).toBe(0);
});
