/**
 * less: a small pager. Like the real one, it copies its input when the output isn't a terminal.
 *
 * pager.ts has the scrolling and searching; this file connects it to the input and the terminal.
 * Only the keys in pager.ts work, multiple files are concatenated, and colours are stripped.
 *
 * Source: less 590
 */
import { Condition, wait, type Stream, type Task } from '../../cluster/kernel/index.ts';
import { eachInput, openInput } from '../coreutils/input.ts';
import { makeTool, type Tool } from '../coreutils/tool.ts';
import { FullScreen } from '../full-screen.ts';
import { chargeBufferedInput } from '../buffered-input.ts';
import { KeySource } from '../nano/key-source.ts';
import { loadRegexEngine } from '../regex/index.ts';
import { Pager } from './pager.ts';

export const less = makeTool(
  {
    usage: '[-iNRS] [FILE]...',
    options: { 'ignore-case': 'i', 'LINE-NUMBERS': 'N', R: '', 'chop-long-lines': 'S' },
    hint: 'This lab has only some of the options of less.\n',
  },
  function* (tool) {
    const { operands, process } = tool;
    const output = process.streams[1];
    if (operands.length === 0 && process.streams[0]?.terminal) {
      yield* process.warn('Missing filename ("less --help" for help)\n');
      return 1;
    }
    if (!output?.terminal) return yield* copyInput(tool);
    const inputs: Stream[] = [];
    for (const name of operands.length === 0 ? ['-'] : operands) {
      const input = name.startsWith('+')
        ? { error: 'not part of this lab' }
        : openInput(tool, name);
      if ('error' in input) yield* process.warn(`${name}: ${input.error}\n`);
      else inputs.push(input.stream);
    }
    process.hold({ release: () => inputs.forEach((stream) => stream.release()) });
    if (inputs.length === 0) return 1;
    // Keys come from the terminal, even when the text comes from a pipe.
    process.streams[0]?.release();
    process.streams[0] = output.retain();
    yield* loadRegexEngine();
    yield* page(tool, inputs);
    return 0;
  },
);

function copyInput(tool: Tool): Task<number> {
  return eachInput(tool, tool.operands, function* ({ stream }) {
    for (let text = yield* stream.read(); text !== ''; text = yield* stream.read()) {
      yield* tool.process.print(text);
    }
  });
}

function* page(tool: Tool, inputs: readonly Stream[]): Task<void> {
  const { process } = tool;
  const terminal = process.streams[1]!.terminal!;
  const screen = new FullScreen(process);
  const pager = new Pager(() => screen.size, {
    isChopped: tool.has('chop-long-lines'),
    isNumbered: tool.has('LINE-NUMBERS'),
    ignoresCase: tool.has('ignore-case'),
  });
  const moved = new Condition();
  // Read only as far as the user has scrolled, so a program with endless output blocks.
  function* readText(): Task<void> {
    let size = 0;
    for (const input of inputs) {
      for (let text = yield* input.read(); text !== ''; text = yield* input.read()) {
        yield* chargeBufferedInput(process, (size += text.length));
        pager.append(text);
        yield* screen.paint(pager.render());
        while (!pager.needsMore) yield* wait(moved.changed);
      }
    }
    pager.finish();
    yield* screen.paint(pager.render());
  }
  const keys = new KeySource(process, terminal);
  terminal.mode = 'raw';
  try {
    yield* screen.open();
    const reader = process.go(readText());
    for (let key = yield* keys.next(); key && pager.press(key); key = yield* keys.next()) {
      yield* screen.paint(pager.render());
      moved.notify();
    }
    reader.cancel();
  } finally {
    terminal.mode = 'cooked';
  }
  yield* screen.close();
}
