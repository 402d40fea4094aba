import type { Task } from '../../cluster/kernel/index.ts';
import type { Shell } from './shell.ts';
import { unwind } from './unwind.ts';

/** Sets a variable. If it's read-only, prints an error and aborts the command line. */
export function* assign(shell: Shell, name: string, value: string): Task<void> {
  if (shell.variables.set(name, value)) return;
  yield* shell.printError(`${name}: readonly variable`);
  unwind('abort', 1);
}
