import { utf8 } from '../../cluster/encoding/utf8.ts';
import { pace } from '../../cluster/kernel/index.ts';
import { eachInput, readAll } from './input.ts';
import { makeTool } from './tool.ts';

const ROW_BYTES = 16;

export const hexdump = makeTool(
  { usage: '-C [-v] [FILE]...', options: { canonical: 'C', 'no-squeezing': 'v' } },
  function* (tool) {
    const { process } = tool;
    if (!tool.has('canonical')) return yield* tool.printError('this lab only supports hexdump -C');
    let text = '';
    const status = yield* eachInput(tool, tool.operands, function* ({ stream }) {
      text += yield* readAll(stream, process);
    });
    const bytes = utf8(text);
    let previous = '';
    let isSqueezing = false;
    for (let at = 0; at < bytes.length; at += ROW_BYTES) {
      yield* pace(ROW_BYTES);
      const row = formatRow(bytes.slice(at, at + ROW_BYTES));
      const isRepeated = row === previous && !tool.has('no-squeezing');
      if (!isRepeated) yield* process.print(`${toHex(at, 8)}  ${row}\n`);
      else if (!isSqueezing) yield* process.print('*\n');
      [previous, isSqueezing] = [row, isRepeated];
    }
    if (bytes.length > 0) yield* process.print(`${toHex(bytes.length, 8)}\n`);
    return status;
  },
);

function formatRow(bytes: readonly number[]): string {
  const hex = bytes.map((byte, at) => (at === 8 ? ' ' : '') + toHex(byte, 2)).join(' ');
  return `${hex.padEnd(48)}  |${String.fromCharCode(...bytes).replace(/[^ -~]/g, '.')}|`;
}

function toHex(value: number, digits: number): string {
  return value.toString(16).padStart(digits, '0');
}
