/* What a presentation needs from a page, whether that's a chapter or a quick answer. */
import type { Screen, StepOutline } from './screens.ts';

/** What a task did: each command with its output, or a note about anything else. */
export type Outcome = readonly {
  readonly command?: string;
  readonly output?: string;
  readonly note?: string;
  readonly isRunning?: boolean;
}[];

/** The live cluster that a step's tasks act on. Its async methods never overlap. */
export interface Stage {
  /** Brings the cluster to the step's start. */
  prepare(): Promise<void>;
  /**
   * Calls `onProgress` with the outcome so far, whenever that changes. It may return early once
   * `isAbandoned` holds, because the task is about to be rewound.
   */
  run(
    task: number,
    onProgress: (outcome: Outcome) => void,
    isAbandoned?: () => boolean,
  ): Promise<Outcome>;
  /** Plays on if the presenter has paused a result. Each press calls it, even during `run`. */
  unpause?(): void;
  /** Returns to just before a task, or without one, to before `prepare`. */
  rewind(task?: number): Promise<void>;
  /** Adapts the view to how many tasks the room has seen, and to the screen that it's on. */
  show(tasksDone: number, kind: Screen['kind']): void;
  /** For a result that's a story told in steps: a function for each, which shows that step. */
  listPages?(task: number): readonly (() => void)[];
}

export interface Step extends StepOutline<readonly Element[], HTMLElement> {
  readonly title: string;
  /** Undefined for a step that's only text, which then has the whole window. */
  readonly stage?: Stage | undefined;
  /** The stage is a figure, which speaks for itself, so the text stays while a task runs. */
  readonly isFigure?: boolean;
}

export interface Deck {
  readonly steps: readonly Step[];
  readonly first: number;
  /** A link to a demo skips to the end of its introduction, so that the next key runs it. */
  readonly skipsIntroduction?: boolean;
  /** For a deck with a title screen before its first step. A link to a step skips it. */
  readonly title?: 'shown' | 'skipped';
  /** Records the step in the URL. Returns false if it needs another cluster's deck. */
  turnTo(step: number): boolean;
}

/** The cluster isn't in a state in which the step can go on. The message says why. */
export class StuckError extends Error {
  /** Set if the task ran, but didn't have its effect. */
  readonly outcome: Outcome | undefined;

  constructor(message: string, outcome?: Outcome) {
    super(message);
    this.outcome = outcome;
  }
}
