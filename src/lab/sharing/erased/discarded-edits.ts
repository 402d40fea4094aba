/*
 * Finds the text of edits that the reader left without saving. Each is a guess for a replay to
 * check.
 */
import type { Erasure } from '../../../../labs/host/protocol/scrub.ts';
import { maskKeys, type Key } from './keys.ts';

export function findDiscardedEdits(keys: readonly Key[]): Erasure[] {
  return [...findInVim(keys), ...findInNano(keys)]
    .map((discarded) => ({ masks: maskKeys(discarded), isDoubtful: true }))
    .filter(({ masks }) => masks.length > 0);
}

/** What was inserted between the last `:w` and a `:q!`. */
function findInVim(keys: readonly Key[]): Key[][] {
  const discarded: Key[][] = [];
  let inserted: Key[] = [];
  let isInserting = false;
  /** The `:` command or the search that's being typed. */
  let command = '';
  for (const key of keys) {
    const { isAtPrompt, isText, text } = key;
    if (isAtPrompt) inserted = [];
    if (isAtPrompt || text === '\x1b') {
      isInserting = false;
      command = '';
    } else if (isInserting) {
      if (isText) inserted.push(key);
    } else if (text === '\r') {
      if (/^:qa?!$/.test(command)) discarded.push(inserted);
      if (/^:[qwx]/.test(command)) inserted = [];
      command = '';
    } else if (command !== '' || text === ':' || text === '/') {
      command = text === '\x7f' ? command.slice(0, -1) : command + text;
    } else {
      isInserting = /^[aioAIO]$/.test(text);
    }
  }
  return discarded;
}

/** What was typed between the last save and a Ctrl-X that was answered with No. */
function findInNano(keys: readonly Key[]): Key[][] {
  const discarded: Key[][] = [];
  let typed: Key[] = [];
  for (const [at, key] of keys.entries()) {
    const isNo = keys[at - 1]?.text === '\x18' && /^n$/i.test(key.text);
    if (isNo && !key.isAtPrompt) discarded.push(typed);
    if (isNo || key.isAtPrompt || key.text === '\x0f' || key.text === '\x13') typed = [];
    else if (key.isText) typed.push(key);
  }
  return discarded;
}
