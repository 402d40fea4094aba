/*
 * Answers are stored under the text of the question and of the option. A question that has been
 * reworded since its release names its original in `id`, and keeps the original's keys.
 */
import released from '../../../content/released-questions.json' with { type: 'json' };

export interface ReleasedQuestion {
  readonly page: string;
  /** The index of the right option. */
  readonly right: number;
  readonly options: readonly string[];
}

interface Question {
  readonly id?: string | undefined;
  readonly ask: string;
  /** The number of options. */
  readonly count: number;
  readonly right: number;
}

interface StorageKeys {
  readonly question: string;
  /** Empty if the options are stored under their own text. */
  readonly options: readonly string[];
}

const byLesson = import.meta.glob('../../../labs/lessons/*/released/questions.json', {
  eager: true,
  import: 'default',
});

/**
 * Every released question. Most come from the lessons' folders, and those on pages without a lesson
 * come from content/released-questions.json.
 */
export const releasedQuestions: Readonly<Record<string, ReleasedQuestion>> = Object.assign(
  {},
  released,
  ...Object.values(byLesson),
);

/** Throws if a reworded question would change the meaning of a stored answer. */
export function storageKeys({ id, ask, count, right }: Question): StorageKeys {
  const slug = id ?? ask.toLowerCase().replace(/[^a-z0-9]+/g, '-');
  const question = `choice-${slug}`.slice(0, 60);
  const original = id === undefined ? undefined : releasedQuestions[id];
  if (!original) return { question, options: [] };
  if (count < original.options.length || right !== original.right) {
    throw new Error(`Question '${id}' must keep its options in their released order.`);
  }
  return { question, options: original.options };
}
