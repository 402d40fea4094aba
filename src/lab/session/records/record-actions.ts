import type { RecordedInput } from '../../../../labs/host/protocol/protocol.ts';
import { TypedLine } from './typed-line.ts';
import { codeSpan } from '../../../ui/code-span.ts';
import { describeInput } from './describe-input.ts';

/** Something the reader did: a whole command line, a fault, a file save or an API request. */
export interface Action {
  /** The index of its first input. */
  readonly index: number;
  readonly name: string;
}

interface OpenLine {
  readonly line: TypedLine;
  index: number;
}

/** Unlike the timeline's marks, this includes lines that were typed while a program ran. */
export function listActions(inputs: readonly RecordedInput[]): Action[] {
  const actions: Action[] = [];
  const terminals = new Map<string, OpenLine>();
  for (const [index, { input, isAtPrompt }] of inputs.entries()) {
    if (input.type === 'fault' || input.type === 'http' || input.type === 'write-file') {
      actions.push({ index, name: describeInput(input) });
    }
    if (input.type !== 'type') continue;
    const { terminal, text } = input;
    const open = terminals.get(terminal) ?? { line: new TypedLine(), index };
    terminals.set(terminal, open);
    if (open.line.isEmpty) open.index = index;
    for (const line of open.line.type(text)) {
      const when = isAtPrompt ? '' : ' (typed while a program ran)';
      const name = `${codeSpan(line)} on ${terminal}${when}`;
      actions.push({ index: open.index, name });
      open.index = index;
    }
    if (text.includes('\x03') && !isAtPrompt) {
      actions.push({ index, name: `Ctrl-C on ${terminal}` });
    }
  }
  for (const [terminal, { index, line }] of terminals) {
    const [text] = line.type('\r');
    if (text === undefined) continue;
    const name = `${codeSpan(text)} on ${terminal} (not entered)`;
    const next = actions.findIndex((action) => action.index > index);
    actions.splice(next < 0 ? actions.length : next, 0, { index, name });
  }
  return actions;
}

/** One line per action for a link's preview, with repeats counted instead of listed. */
export function previewActions(inputs: readonly RecordedInput[]): string[] {
  const runs: { readonly name: string; count: number }[] = [];
  for (const { name } of listActions(inputs)) {
    const last = runs.at(-1);
    if (last?.name === name) last.count++;
    else runs.push({ name, count: 1 });
  }
  return runs.map(({ count, name }) => (count === 1 ? name : `${name} (${count} times)`));
}
