import type { Process, Task } from '../cluster/kernel/index.ts';

/** Reads a line from the terminal without echoing it, as for a password. */
export function* readHidden(process: Process): Task<string> {
  const terminal = process.streams[0]!.terminal!;
  const before = terminal.mode;
  terminal.mode = 'raw';
  let typed = '';
  for (;;) {
    const keys = yield* process.read();
    const end = keys.search(/[\r\n\u0004]/);
    typed = (typed + (end < 0 ? keys : keys.slice(0, end))).replace(/[^\u007f]?\u007f/g, '');
    if (keys === '' || end >= 0) break;
  }
  terminal.mode = before;
  return typed;
}
