/**
 * vi, which is installed on every host and is the editor that `kubectl edit` opens.
 *
 * It has normal mode and insert mode. keys.ts decodes terminal input, text.ts holds the buffer and
 * undo history, motions.ts moves the cursor, commands.ts has the normal-mode commands and
 * command-line.ts has the `:` commands. editor.ts runs the main loop and draws the screen.
 *
 * Not modelled: visual mode, named registers, macros, marks, windows, multiple files, options other
 * than `number`, colours and swap files.
 *
 * Source: the keys and messages of Vim 9.0 on Debian 12
 */
import type { Program } from '../../cluster/kernel/index.ts';
import { FullScreen } from '../full-screen.ts';
import { warnOfRcFile } from '../real-options.ts';
import { loadRegexEngine } from '../regex/index.ts';
import { VimEditor } from './editor.ts';
import { VimKeys } from './keys.ts';

const vim: Program = function* (process, argv) {
  yield* warnOfRcFile(process, 'vim');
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
