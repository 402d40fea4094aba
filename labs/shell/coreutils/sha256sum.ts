import { utf8 } from '../../cluster/encoding/utf8.ts';
import { sha256Hex } from '../../cluster/encoding/public-key.ts';
import { COST, pace, type Stream, type Task } from '../../cluster/kernel/index.ts';
import { eachInput, readAll, splitLines } from './input.ts';
import { makeTool, type Tool } from './tool.ts';

export const sha256sum = makeTool(
  { usage: '[OPTION]... [FILE]...', options: { check: 'c', quiet: '' } },
  function* (tool) {
    let isIntact = true;
    const status = yield* eachInput(tool, tool.operands, function* ({ name, stream }) {
      if (!tool.has('check')) {
        yield* tool.process.print(`${yield* digest(tool, stream)}  ${name}\n`);
      } else if (!(yield* check(tool, name, yield* readAll(stream, tool.process)))) {
        isIntact = false;
      }
    });
    return isIntact ? status : 1;
  },
);

function* digest({ process }: Tool, stream: Stream): Task<string> {
  const text = yield* readAll(stream, process);
  yield* pace(text.length * COST.scan * 4);
  return sha256Hex(Uint8Array.from(utf8(text)));
}

/** Verifies each `DIGEST  FILE` line of a list. True if all of them match. */
function* check(tool: Tool, listName: string, list: string): Task<boolean> {
  const entries = splitLines(list)
    .map((line) => /^([\da-f]{64}) [ *]?(.+)$/i.exec(line))
    .filter((match) => match !== null);
  if (entries.length === 0) {
    const shown = listName === '-' ? "'standard input'" : listName;
    yield* tool.printError(`${shown}: no properly formatted checksum lines found`);
    return false;
  }
  let [unread, changed] = [0, 0];
  for (const [, expected = '', name = ''] of entries) {
    let result = 'FAILED open or read';
    unread += yield* eachInput(tool, [name], function* ({ stream }) {
      result = (yield* digest(tool, stream)) === expected.toLowerCase() ? 'OK' : 'FAILED';
    });
    if (result === 'FAILED') changed++;
    if (result !== 'OK' || !tool.has('quiet')) yield* tool.process.print(`${name}: ${result}\n`);
  }
  const warn = (count: number, noun: string, what: string): Task<number> =>
    tool.printError(`WARNING: ${count} ${noun}${count > 1 ? 's' : ''} ${what}`);
  if (unread > 0) yield* warn(unread, 'listed file', 'could not be read');
  if (changed > 0) yield* warn(changed, 'computed checksum', 'did NOT match');
  return unread + changed === 0;
}
