/* A reader's attempts at one checkpoint. Stored format: checkpoint 1. */
import { STEPS_PREFIX } from '../passed-steps.ts';
import { writeStoredJson } from '../../storage/stored.ts';
import { isRecord, isStrings } from '../progress-data.ts';
import { addTry, diagnosisFormat, reviewFormat } from './history.ts';
import { isCount, nextOrder, readValue, writeValue, type StoredFormat } from './stored-format.ts';

export interface Answer {
  /** The index of the option, or of the cause among its symptom's. -1 for "I don't know". */
  readonly option: number;
  readonly isRight: boolean;
}

export interface Attempt {
  /** Identifies the attempt, and sorts it: see `nextOrder`. */
  readonly order: number;
  readonly questions: readonly string[];
  /** The id of the hidden cause. */
  readonly cause: string;
  /** By the id of a question or of the cause. */
  readonly answers: Readonly<Record<string, Answer>>;
}

function isAttempt(value: unknown): value is Attempt {
  const { order, questions, cause, answers } = Object(value);
  const isAnswer = (answer: unknown): boolean =>
    Number.isInteger(Object(answer).option) && typeof Object(answer).isRight === 'boolean';
  return (
    isCount(order) &&
    isStrings(questions) &&
    typeof cause === 'string' &&
    isRecord(answers) &&
    Object.values(answers).every(isAnswer)
  );
}

export const checkpointFormat: StoredFormat<readonly Attempt[]> = {
  id: 'checkpoint:1',
  isValid: (value): value is Attempt[] => Array.isArray(value) && value.every(isAttempt),
  merge(local, imported) {
    const all = new Map(local.map((attempt) => [attempt.order, attempt]));
    for (const attempt of imported) {
      const known = all.get(attempt.order) ?? attempt;
      const added = Object.entries(attempt.answers).filter(([id]) => !(id in known.answers));
      all.set(known.order, {
        ...known,
        answers: { ...known.answers, ...Object.fromEntries(added) },
      });
    }
    return [...all.values()].toSorted((a, b) => a.order - b.order);
  },
};

/** Oldest first. */
export function readAttempts(checkpoint: string): readonly Attempt[] {
  return readValue(checkpointFormat, checkpoint) ?? [];
}

/** The diagnosis comes last. */
export const isFinished = ({ answers, cause }: Attempt): boolean => cause in answers;

export function scoreOf({ answers, questions }: Attempt): { right: number; total: number } {
  const right = Object.values(answers).filter(({ isRight }) => isRight).length;
  return { right, total: questions.length + 1 };
}

/** Of nine. With this many right, the part's chapters count as studied. */
export const PASS_COUNT = 7;

export const isPassed = (attempt: Attempt): boolean =>
  isFinished(attempt) && scoreOf(attempt).right >= PASS_COUNT;

export function addAttempt(
  checkpoint: string,
  drawn: Pick<Attempt, 'questions' | 'cause'>,
  nowMs: number,
): void {
  const attempts = readAttempts(checkpoint);
  const attempt = { order: nextOrder(attempts, nowMs), ...drawn, answers: {} };
  writeValue(checkpointFormat, checkpoint, [...attempts, attempt]);
}

/** Only the first answer counts, whichever tab gave it. It also goes to review or the drill. */
export function saveAnswer(
  checkpoint: string,
  attempt: Attempt,
  id: string,
  answer: Answer,
  atMs: number,
): void {
  const attempts = readAttempts(checkpoint);
  if (attempts.some(({ answers, order }) => order === attempt.order && id in answers)) return;
  const format = id === attempt.cause ? diagnosisFormat : reviewFormat;
  addTry(format, id, { atMs, isRight: answer.isRight, isCheckpoint: true });
  // The sidebar ticks a checkpoint as it does a lab: see route-data.ts.
  if (id === attempt.cause) writeStoredJson(`${STEPS_PREFIX}checkpoints/${checkpoint}`, ['taken']);
  const answered = { ...attempt, answers: { [id]: answer } };
  writeValue(checkpointFormat, checkpoint, checkpointFormat.merge(attempts, [answered]));
}
