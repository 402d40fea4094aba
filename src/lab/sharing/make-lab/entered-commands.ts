/*
 * Recovers the commands that a reader ran from a lab's record.
 *
 * The record has each command's exact line, host and exit code, but only the start of a long line,
 * and not its terminal or when it began. Those come from the keys that were typed.
 */
import type { CommandResult, RecordedInput } from '../../../../labs/host/protocol/protocol.ts';
import { TypedLine } from '../../session/records/typed-line.ts';
import { isUnfinished } from './shell-text.ts';

export interface EnteredCommand extends CommandResult {
  readonly terminal: string;
  /** The index of the input that entered it. */
  readonly at: number;
  /** True if `line` is only the start of the command. */
  readonly isCutOff: boolean;
}

interface Line {
  readonly terminal: string;
  readonly at: number;
  readonly text: string;
  isUsed?: true;
}

/** Ends a line that the record shortened, and stands for a Tab completion in a `TypedLine`. */
const ELLIPSIS = '…';
const PASTE_MARK = /\u001b\[20[01]~/g;

/** In the order in which they were entered. */
export function listEnteredCommands(inputs: readonly RecordedInput[]): EnteredCommand[] {
  const lines = listTypedLines(inputs);
  const commands = inputs.flatMap(({ results = [] }, at) =>
    results.map((result) => recover(result, at, lines)),
  );
  return commands.toSorted((one, other) => one.at - other.at);
}

function recover(result: CommandResult, at: number, lines: readonly Line[]): EnteredCommand {
  const isShortened = result.line.endsWith(ELLIPSIS);
  const known = (isShortened ? result.line.slice(0, -1) : result.line).trimStart();
  const earlier = lines.filter((line) => line.at <= at);
  const [firstLine = ''] = known.split('\n');
  const isStart = ({ isUsed, text }: Line): boolean =>
    !isUsed &&
    (isShortened && firstLine === known
      ? text.trimStart().startsWith(known)
      : text.trim() === firstLine.trim());
  const latest = earlier.findLast(isStart);
  // Lines that were pasted together run in order.
  const start = earlier.find((line) => line.at === latest?.at && isStart(line));
  if (start === undefined) {
    const terminal = earlier.at(-1)?.terminal ?? result.machine;
    return { ...result, line: result.line.trim(), terminal, at, isCutOff: isShortened };
  }
  const [, ...following] = earlier
    .slice(earlier.indexOf(start))
    .filter(({ terminal }) => terminal === start.terminal);
  start.isUsed = true;
  let typed = start.text.trimStart();
  for (const line of following) {
    if (!isUnfinished(typed)) break;
    typed += `\n${line.text}`;
    line.isUsed = true;
  }
  const isWhole = typed.startsWith(known) && !typed.includes(ELLIPSIS) && !isUnfinished(typed);
  const line = (isShortened && isWhole ? typed : result.line).trim();
  const { terminal } = start;
  return { ...result, line, terminal, at: start.at, isCutOff: isShortened && !isWhole };
}

function listTypedLines(inputs: readonly RecordedInput[]): Line[] {
  const lines: Line[] = [];
  const editors = new Map<string, { readonly typed: TypedLine; keys: string }>();
  for (const [at, { input, isAtPrompt }] of inputs.entries()) {
    if (input.type !== 'type' || (!isAtPrompt && !/[\r\n]/.test(input.text))) continue;
    const { terminal } = input;
    const editor = editors.get(terminal) ?? { typed: new TypedLine(), keys: '' };
    editors.set(terminal, editor);
    const entered = (editor.keys + input.text).replaceAll(PASTE_MARK, '').split(/\r\n?|\n/);
    editor.keys = entered.pop()!;
    for (const keys of entered) {
      const [edited = ''] = editor.typed.type(`${keys}\r`);
      // `TypedLine` trims a line, but the indentation in a here-document matters.
      const indent = /^ */.exec(keys)![0];
      lines.push({ terminal, at, text: /\p{Cc}/u.test(keys) ? indent + edited : keys });
    }
  }
  return lines;
}
