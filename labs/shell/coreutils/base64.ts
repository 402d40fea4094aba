import { limitCount } from '../../cluster/kernel/index.ts';
import { decodeBase64, encodeBase64 } from '../../cluster/api/base64.ts';
import { hasRawBytes, utf8 } from '../../cluster/encoding/utf8.ts';
import { eachInput, readAll } from './input.ts';
import { makeTool } from './tool.ts';

/** The default line width, which `-w` overrides. */
const WIDTH = 76;

export const base64 = makeTool(
  {
    usage: '[OPTION]... [FILE]',
    options: { decode: 'd', 'ignore-garbage': 'i', wrap: 'w:' },
  },
  function* (tool) {
    const { operands, process } = tool;
    if (operands.length > 1) return yield* tool.usageError(`extra operand ‘${operands[1]}’`);
    const wrap = tool.value('wrap') ?? String(WIDTH);
    if (!/^\d+$/.test(wrap)) return yield* tool.printError(`invalid wrap size: ‘${wrap}’`);
    let isWrong = false;
    const status = yield* eachInput(tool, operands, function* ({ stream }) {
      const text = yield* readAll(stream, tool.process);
      if (!tool.has('decode')) {
        yield* process.print(wrapLines(encode(text), Number(wrap)));
        return;
      }
      const letters = text.replace(tool.has('ignore-garbage') ? /[^\w+/=]|_/g : /\n/g, '');
      const good = /^[\w+/]*={0,2}/.exec(letters.replaceAll('_', '*'))![0];
      isWrong = good !== letters || good.length % 4 !== 0;
      yield* process.print(decodeBase64(good) ?? '');
    });
    return isWrong ? yield* tool.printError('invalid input') : status;
  },
);

/** A width of 0 disables wrapping and omits the trailing newline. */
function wrapLines(text: string, width: number): string {
  if (width === 0) return text;
  limitCount(text.length / width, 'lines');
  let wrapped = '';
  for (let at = 0; at < text.length; at += width) wrapped += `${text.slice(at, at + width)}\n`;
  return wrapped;
}

function encode(text: string): string {
  if (!hasRawBytes(text)) return encodeBase64(text);
  return btoa(Array.from(utf8(text), (byte) => String.fromCharCode(byte)).join(''));
}
