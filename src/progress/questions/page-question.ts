import type { QuizQuestion } from '../outline.ts';

/** A quiz question or a prediction on a page. In text, `code` goes in backticks. */
export interface PageQuestion {
  readonly stored: QuizQuestion;
  readonly isPrediction: boolean;
  /** The id of the heading that teaches the answer. */
  readonly heading: string | undefined;
  readonly context: string | undefined;
  readonly ask: string;
  readonly options: readonly { readonly text: string; readonly why: string }[];
  /** The options' indexes as they're shown. Without it, they're shuffled. */
  readonly order: readonly number[] | undefined;
}

/** The questions that count towards a chapter's score. */
export function quizOf(questions: readonly PageQuestion[]): QuizQuestion[] {
  return questions.filter(({ isPrediction }) => !isPrediction).map(({ stored }) => stored);
}
