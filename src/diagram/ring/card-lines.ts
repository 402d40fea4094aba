import type { Size } from './layout.ts';
import { TONE_MARKS, type HostView } from './ring-state.ts';

export interface CardLine {
  readonly kind: 'name' | 'status' | 'detail' | 'problem';
  readonly text: string;
}

export const LINE_PX = 17;
/** The average width of a letter of the detail line, rounded up. */
const LETTER_PX = 6.3;

/**
 * The lines of a host's state that fit on its card. A problem takes priority over other details.
 */
export function cardLines({ name, tone, status, raft, problem }: HostView, card: Size): CardLine[] {
  const title: CardLine = { kind: 'name', text: name };
  const state: CardLine = { kind: 'status', text: `${TONE_MARKS[tone] ?? ''}${status}` };
  const warning: CardLine | undefined =
    problem === undefined ? undefined : { kind: 'problem', text: `✕ ${problem}` };
  if (card.height < 3 * LINE_PX) {
    if (!warning || tone === 'fault') return [title, state];
    return [{ ...title, text: `${TONE_MARKS[tone] ?? ''}${name}` }, warning];
  }
  if (warning) return [title, state, warning];
  if (!raft) return [title, state];
  const full = `term ${raft.term} · rev ${raft.revision}`;
  const text = full.length * LETTER_PX <= card.width - 8 ? full : `term ${raft.term}`;
  return [title, state, { kind: 'detail', text }];
}
