/* Marks the Run and Do it blocks that a lab's record contains, however they were started. */
import type { RecordedInput } from '../../../labs/host/protocol/protocol.ts';
import { actionsOf } from '../../lab/session/records/actions.ts';
import { parseRecord } from '../../lab/session/records/record-format.ts';
import { readStoredText } from '../../storage/stored.ts';

/**
 * When a command is repeated, a later block with that command is marked only if it's within this
 * many blocks of the reader's position.
 */
const REPEAT_REACH = 3;

/** The indexes of the blocks that have run. Both lists hold command lines and faults' names. */
export function findRunBlocks(blocks: readonly string[], done: readonly string[]): Set<number> {
  const marked = new Set<number>();
  let next = 0;
  for (const action of done) {
    const ahead = blocks.indexOf(action, next);
    const isRepeat = [...marked].some((at) => blocks[at] === action);
    const isAhead = ahead >= 0 && (!isRepeat || ahead < next + REPEAT_REACH);
    if (isAhead) next = ahead + 1;
    const at = isAhead ? ahead : blocks.indexOf(action);
    if (at >= 0 && (isAhead || !isRepeat)) marked.add(at);
  }
  return marked;
}

export function markRunBlocks(inputs: readonly RecordedInput[]): void {
  const blocks = [...document.querySelectorAll<HTMLElement>('.split-text q-run')];
  const marked = findRunBlocks(
    blocks.map(({ dataset }) => dataset['words'] ?? dataset['command']!.split('\n')[0]!.trim()),
    actionsOf(inputs).map(({ line, name }) => line ?? name),
  );
  for (const [at, block] of blocks.entries()) {
    const hasRun = marked.has(at);
    if (hasRun === block.hasAttribute('data-has-run')) continue;
    block.toggleAttribute('data-has-run', hasRun);
    const button = block.querySelector('[data-do=run]');
    if (hasRun) button?.setAttribute('title', 'Already run in this lab');
    else button?.removeAttribute('title');
  }
}

/** For a phone, where the lab doesn't open until it's needed. */
export function markSavedRunBlocks(lesson: string): void {
  // The contents of saved files don't matter here, so large ones needn't be loaded.
  const record = parseRecord(lesson, readStoredText, () => '');
  if (typeof record === 'object') markRunBlocks(record.inputs);
}
