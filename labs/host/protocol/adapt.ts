/* What /create/ exchanges with worker/adapt-worker.ts. */
import type { Guess } from '../../adapt/index.ts';
import type { LabFileMistake } from './lab-file.ts';

export type { Guess };

export interface AdaptRequest {
  /** The runbook as its author wrote it, not the result of an earlier request. */
  readonly text: string;
  readonly choices: Readonly<Record<string, string>>;
}

export type AdaptReply =
  | { readonly text: string; readonly guesses: readonly Guess[] }
  | { readonly mistake: LabFileMistake };
