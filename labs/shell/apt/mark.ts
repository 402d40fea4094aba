import type { Task } from '../../cluster/kernel/index.ts';
import { fileErrorTexts } from '../../cluster/machine/index.ts';
import { writeStatus } from './database.ts';
import { fail, select, type Invocation } from './front-end.ts';

/** `apt-mark hold` and `apt-mark unhold`. */
export function* mark({ machine, operands, packages, process, verb }: Invocation): Task<number> {
  const isHold = verb === 'hold';
  const found = operands.flatMap((name) => select(packages, name));
  const errors = operands
    .filter((name) => select(packages, name).length === 0)
    .map((name) => `Unable to locate package ${name}`);
  if (found.length === 0) return yield* fail(process, ...errors, 'No packages found');
  const lines = found.map((one) => {
    const { isHeld, name } = one;
    one.isHeld = isHold;
    if (isHeld === isHold) return `${name} was already ${isHold ? 'set' : 'not'} on hold.\n`;
    return isHold ? `${name} set on hold.\n` : `Canceled hold on ${name}.\n`;
  });
  const error = yield* writeStatus(machine, packages);
  if (error) errors.push(`Executing dpkg failed: ${fileErrorTexts[error]}`);
  else yield* process.print(lines.join(''));
  return errors.length > 0 ? yield* fail(process, ...errors) : 0;
}

export function* showHold({ operands, packages, process }: Invocation): Task<number> {
  const held = packages.filter(
    ({ isHeld, name }) => isHeld && (operands.length === 0 || operands.includes(name)),
  );
  yield* process.print(held.map(({ name }) => `${name}\n`).join(''));
  return 0;
}
