/* The questions that the reader has met, and which of them are due. */
import { hash } from '../../questions/option-order.ts';
import { readStoredJson } from '../../storage/stored.ts';
import { linkTo } from '../../link-to.ts';
import { addTry, answerTimeFormat, reviewFormat } from '../../progress/practice/history.ts';
import type { Question } from '../question.ts';
import { readValue } from '../../progress/practice/stored-format.ts';
import { DAY_MS, firstSchedule, isDue, replay, type Schedule } from './schedule.ts';

export interface Queue {
  /** Misses first, then what has waited longest. */
  readonly due: readonly Question[];
  /** Those whose last answer was wrong, due or not. */
  readonly missed: readonly Question[];
  /** Days until the next of the others is due, if there are any. */
  readonly nextInDays: number | undefined;
}

export function readQueue(questions: readonly Question[], nowMs: number): Queue {
  const met = questions
    .flatMap((question) => {
      const schedule = readSchedule(question);
      if (schedule === undefined) return [];
      const dueMs = schedule.answeredMs + schedule.waitMs;
      return [{ question, dueMs, isMissed: schedule.level === 0, isDue: isDue(schedule, nowMs) }];
    })
    // The hash mixes the chapters of answers that have no time.
    .toSorted(
      (a, b) =>
        +b.isMissed - +a.isMissed ||
        a.dueMs - b.dueMs ||
        hash(a.question.key) - hash(b.question.key),
    );
  const waits = met.filter((one) => !one.isDue).map(({ dueMs }) => (dueMs - nowMs) / DAY_MS);
  return {
    due: met.filter((one) => one.isDue).map(({ question }) => question),
    missed: met.filter(({ isMissed }) => isMissed).map(({ question }) => question),
    nextInDays: waits.length > 0 ? Math.ceil(Math.min(...waits)) : undefined,
  };
}

export function describeNextDue({ nextInDays }: Queue): string {
  if (nextInDays === undefined) return '';
  return `The next question is due ${nextInDays === 1 ? 'within a day' : `in ${nextInDays} days`}.`;
}

/** Ignores the answer if another tab has just reviewed the question. */
export function saveReview(question: Question, isRight: boolean, atMs: number): void {
  if (readQueue([question], atMs).due.length > 0)
    addTry(reviewFormat, question.key, { atMs, isRight });
}

function readSchedule(question: Question): Schedule | undefined {
  return replay(readChapterAnswer(question), readValue(reviewFormat, question.key) ?? []);
}

/** Answers from before review existed have no time, so they're all due. */
function readChapterAnswer({ right, stored }: Question): Schedule | undefined {
  if (stored === undefined) return undefined;
  const { name, options, page } = stored;
  const read = (kind: string): unknown =>
    readStoredJson(`quorate:${kind}:1:${linkTo(page).slice(0, -1)}`);
  const isIn = (kind: string): boolean => [read(kind)].flat().includes(name);
  // Review would give away an experiment that the reader hasn't run.
  if (isIn('pending-predictions')) return undefined;
  const answers = [Object(read('answers'))[name]].flat().filter((text) => options.includes(text));
  if (answers.length === 0) return undefined;
  // A guess can be changed until its answer is shown, but a quiz shows that after the first try.
  const answer = answers.at(stored.isPrediction ? -1 : 0);
  return firstSchedule(answer === options[right], readValue(answerTimeFormat, page) ?? 0);
}
