/**
 * The nano text editor.
 *
 * buffer.ts holds the text, view.ts computes the visible part, bars.ts renders the title, status
 * and help bars, key-source.ts reads keys from the terminal and editor.ts handles them. Only
 * changed lines are redrawn (../full-screen.ts). Nothing sleeps, so editing takes no virtual time.
 *
 * Not modelled: undo, replace, justify, execute, help pages, syntax highlighting, the mouse, backup
 * files and multiple open buffers. Long lines scroll horizontally instead of wrapping.
 *
 * Source: the layout and messages of GNU nano 7.2
 */
import type { Program } from '../../cluster/kernel/index.ts';
import { FullScreen } from '../full-screen.ts';
import { notSimulated, realOptionsOf, warnOfRcFile } from '../real-options.ts';
import { NanoEditor } from './editor.ts';
import { KeySource } from './key-source.ts';

export const nano: Program = function* (process, argv) {
  yield* warnOfRcFile(process, 'nano');
  let line = 1;
  const names: string[] = [];
  for (const word of argv.slice(1)) {
    const start = /^\+(\d+)/.exec(word);
    if (start) line = Number(start[1]);
    else if (word === '--version' || word === '-V') {
      yield* process.print(' GNU nano, version 7.2\n');
      return 0;
    } else if (word.startsWith('-') && word !== '-') {
      const [name] = argv;
      const isLong = word.startsWith('--');
      const option = isLong ? word.split('=')[0]! : word.slice(0, 2);
      const typo = isLong ? `unrecognized option '${word}'` : `invalid option -- '${word[1]}'`;
      const help = `Type '${name} -h' for a list of available options.`;
      const why = realOptionsOf('nano').includes(option)
        ? notSimulated(option)
        : `${typo}\n${help}`;
      yield* process.warn(`${name}: ${why}\n`);
      return 1;
    } else names.push(word);
  }
  const terminal = process.streams[0]?.terminal;
  if (!terminal || !process.streams[1]?.terminal) {
    yield* process.warn('Standard input is not a terminal\n');
    return 1;
  }
  const screen = new FullScreen(process);
  const keys = new KeySource(process, terminal);
  terminal.mode = 'raw';
  yield* screen.open();
  try {
    for (const name of names.length === 0 ? [''] : names) {
      yield* new NanoEditor(process, keys, screen, name).run(line);
    }
  } catch (error) {
    yield* screen.close();
    throw error;
  } finally {
    terminal.mode = 'cooked';
  }
  yield* screen.close();
  return 0;
};

export const nanoPrograms: ReadonlyMap<string, Program> = new Map([
  ['/usr/bin/nano', nano],
  ['/usr/bin/editor', nano],
]);
