import type { QuestionFigure } from '../../content/checkpoint-question.ts';

/** A question as review and checkpoints show it. In text, `code` goes in backticks. */
export interface Question {
  /** The name of its history. */
  readonly key: string;
  /** Where it's taught: `/scheduler/#resource-requests`. */
  readonly step: string;
  readonly context?: string | undefined;
  readonly ask: string;
  readonly figure?: QuestionFigure | undefined;
  readonly options: readonly { readonly text: string; readonly why: string }[];
  readonly right: number;
  /** The options' indexes as they're shown. Without it, they're shuffled. */
  readonly order?: readonly number[] | undefined;
  /** For a chapter's quiz question or prediction: what its answers there are stored under. */
  readonly stored?: {
    readonly page: string;
    readonly name: string;
    readonly options: readonly string[];
    readonly isPrediction: boolean;
  };
}
