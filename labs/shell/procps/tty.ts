import type { Program } from '../../cluster/kernel/index.ts';
import { Tty } from '../../cluster/machine/index.ts';

/** `tty`: prints the name of the terminal on stdin. */
export const tty: Program = function* (process, argv) {
  // The shell wraps its terminal in another stream, so check `terminal` rather than the stream.
  const input = process.streams[0]?.terminal;
  const isTerminal = input instanceof Tty;
  if (!argv.includes('-s')) {
    yield* process.print(isTerminal ? `/dev/${input.name}\n` : 'not a tty\n');
  }
  return isTerminal ? 0 : 1;
};
