import {
  Listener,
  never,
  sleep,
  SECOND,
  wait,
  type Program,
} from '../../../labs/cluster/kernel/index.ts';
import { fileReaderOf } from '../../../labs/cluster/machine/index.ts';

/**
 * A test image that runs its arguments as steps, in order, and then sleeps forever:
 *
 *     task say:hello show:/etc/motd wait:3 listen:8080 exit:1
 */
export const taskImage: Program = function* (process, argv) {
  for (const word of argv.slice(1)) {
    const [verb, value = ''] = word.split(/:(.*)/s);
    if (verb === 'say') yield* process.print(`${value}\n`);
    if (verb === 'show') yield* process.print(`${fileReaderOf(process).files.read(value)}\n`);
    if (verb === 'wait') yield* sleep(Number(value) * SECOND);
    if (verb === 'listen') Listener.open(process, Number(value));
    if (verb === 'exit') return Number(value);
  }
  return yield* wait(never);
};
