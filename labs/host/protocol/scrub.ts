/* The messages that take erased text out of a record's copy. See ../scrub/index.ts. */
import type { OpenRequest, RecordedInput, Replay } from './protocol.ts';

/** Stands for one erased character. Nobody types it, so the review can tell it from their text. */
export const KEY_MASK = '∙';
/** The same, where a key that moves by words has to find a letter. */
export const LETTER_MASK = 'ᵒ';

const FILE_MASK = '# This version was left out when the lab was shared. ';

/** It keeps the file's size, on which a disk's free space and a listing depend. */
export function maskFile(text: string): string {
  return FILE_MASK.slice(0, text.length).padEnd(text.length, '#');
}

/** Replaces `length` UTF-16 code units of one input's text. */
export interface Mask {
  /** The input's index. */
  readonly at: number;
  readonly offset: number;
  readonly length: number;
  readonly text: string;
}

/** Text that seems to have had no effect: what was erased from one line, or a file's version. */
export interface Erasure {
  /** In the order of the record. There's at least one. */
  readonly masks: readonly Mask[];
  /** Set if it takes a guess to say so, such as for keys that a program may have read. */
  readonly isDoubtful: boolean;
}

export interface ScrubRequest extends Pick<OpenRequest, 'file' | 'lesson' | 'seed'> {
  readonly type: 'scrub';
  readonly replay: Replay;
  readonly erasures: readonly Erasure[];
}

export interface Scrubbed {
  readonly inputs: readonly RecordedInput[];
  /** The indexes of the erasures that are still in it. */
  readonly kept: readonly number[];
}

export type ScrubReply =
  | ({ readonly type: 'scrubbed' } & Scrubbed)
  | { readonly type: 'scrub-crashed'; readonly message: string };
