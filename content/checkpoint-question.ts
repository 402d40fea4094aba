import type { ViewName } from '../labs/lessons/kit/definition/steps.ts';

/** A lesson's cluster after one of its steps. The build has these scenes already. */
export interface QuestionFigure {
  /** A folder of labs/lessons with a Kubernetes cluster. */
  readonly lesson: string;
  readonly after: string;
  readonly view: ViewName;
  /** What the answer depends on. A test looks for each in the labels of the diagram's shapes. */
  readonly shows: readonly string[];
}

/** A question in a chapter's `N-NAME.questions.ts`. In text, `code` goes in backticks. */
export interface CheckpointQuestion {
  /** Permanent, and unique in the course. Answers are stored under it. */
  readonly id: string;
  /** The heading that teaches the answer: `/scheduler/#resource-requests`. */
  readonly step: string;
  /** What a right answer shows that the reader knows: `How requests decide where a pod fits`. */
  readonly topic: string;
  readonly ask: string;
  readonly figure?: QuestionFigure;
  /** Answers are stored by position, so never reorder these. */
  readonly options: readonly {
    readonly text: string;
    readonly why: string;
    readonly right?: true;
  }[];
  /** True if the options have a natural order, such as numbers, and aren't shuffled. */
  readonly ordered?: true;
  /** The upstream page that confirms the answer. */
  readonly source: string;
}

export const sceneName = ({ after, lesson }: QuestionFigure): string => `${lesson}-${after}`;

/** A diagram leaves things out to fit, so it's drawn only at the sizes that the test checks. */
export const FIGURE_SIZES = {
  wide: { width: 680, height: 330 },
  narrow: { width: 340, height: 480 },
};
