/* Splits a record's typing into keys that know their place in it. */
import type { RecordedInput } from '../../../../labs/host/protocol/protocol.ts';
import { KEY_MASK, type Mask } from '../../../../labs/host/protocol/scrub.ts';

export interface Key {
  /** The input's index. */
  readonly at: number;
  readonly offset: number;
  /** A character with its accents, a control key or an escape sequence. */
  readonly text: string;
  /** True if it's inserted as it is, as anything in a paste is. */
  readonly isText: boolean;
  readonly isAtPrompt: boolean;
}

// oxlint-disable-next-line no-control-regex
const KEY = /\x1b(?:\[[\d;]*[A-Za-z~]|O[A-Za-z])|\p{Cc}|[^]\p{M}*/gu;
const PASTE_START = '\x1b[200~';
const PASTE_END = '\x1b[201~';

/** One list for each terminal. */
export function listKeys(inputs: readonly RecordedInput[]): Key[][] {
  const keysByTerminal = new Map<string, Key[]>();
  const pasting = new Set<string>();
  for (const [at, { input, isAtPrompt = false }] of inputs.entries()) {
    if (input.type !== 'type') continue;
    const { terminal } = input;
    const keys = keysByTerminal.get(terminal) ?? [];
    keysByTerminal.set(terminal, keys);
    for (const { 0: text, index: offset } of input.text.matchAll(KEY)) {
      if (text === PASTE_START) {
        pasting.add(terminal);
      } else if (text === PASTE_END) {
        pasting.delete(terminal);
      } else {
        const isText = pasting.has(terminal) || !/^\p{Cc}/u.test(text);
        keys.push({ at, offset, text, isText, isAtPrompt });
      }
    }
  }
  return [...keysByTerminal.values()];
}

export function joinKeys(keys: readonly Key[]): string {
  return keys.map(({ text }) => text).join('');
}

/** A pasted line break stays, so that the screen keeps its shape, and so does an earlier mask. */
export function maskKeys(
  keys: readonly Key[],
  maskOf: (text: string) => string = () => KEY_MASK,
): Mask[] {
  return keys
    .filter(({ text }) => !/^\p{Cc}/u.test(text) && maskOf(text) !== text)
    .map(({ at, offset, text }) => ({ at, offset, length: text.length, text: maskOf(text) }));
}
