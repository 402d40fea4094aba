/**
 * vi: the editor that is on every machine, and that `kubectl edit` opens.
 *
 * It has two modes. In the first, keys are commands: `i` begins to insert, `dd` deletes a line,
 * `:wq` saves and ends. Esc leads back to it. keys.ts turns what a terminal sends into keys,
 * text.ts is the text with its past, motions.ts goes about in it, commands.ts is what keys do, and
 * command-line.ts what stands behind a colon. editor.ts ties them together and draws.
 *
 * What it leaves out: visual mode, registers with names, macros, marks, windows, several files,
 * settings but `number`, colours, swap files.
 *
 * Source: Vim 9.0, as Debian 12 has it: its keys and its messages
 */
import type { Program } from '../../cluster/kernel/index.ts';
import { FullScreen } from '../full-screen.ts';
import { loadRegexEngine } from '../regex/index.ts';
import { VimEditor } from './editor.ts';
import { VimKeys } from './keys.ts';

const vim: Program = function* (process, argv) {
  let line = 0;
  let name = '';
  for (const word of argv.slice(1)) {
    const start = /^\+(\d*)$/.exec(word);
    if (start) line = start[1] === '' ? Infinity : Number(start[1]) - 1;
    else if (word === '--version') {
      yield* process.print('VIM - Vi IMproved 9.0 (2022 Jun 28, compiled May 04 2023)\n');
      return 0;
    } else if (!word.startsWith('-') && name === '') name = word;
  }
  const terminal = process.streams[0]?.terminal;
  if (!terminal || !process.streams[1]?.terminal) {
    yield* process.warn('Vim: Warning: Input is not from a terminal\n');
    return 1;
  }
  yield* loadRegexEngine();
  const screen = new FullScreen(process);
  terminal.mode = 'raw';
  yield* screen.open();
  let status = 0;
  try {
    const keys = new VimKeys(process, terminal);
    status = yield* new VimEditor(process, keys, screen, name).run(line);
  } catch (error) {
    yield* screen.close();
    throw error;
  } finally {
    terminal.mode = 'cooked';
  }
  yield* screen.close();
  return status;
};

export const vimPrograms: ReadonlyMap<string, Program> = new Map([
  ['/usr/bin/vi', vim],
  ['/usr/bin/vim', vim],
]);
