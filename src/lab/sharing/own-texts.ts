/*
 * Lists what the reader supplied in a record. That includes whatever they overwrote, erased or
 * never entered, unless it has been masked.
 */
import type { Input, RecordedInput } from '../../../labs/host/protocol/protocol.ts';
import { KEY_MASK, LETTER_MASK, maskFile } from '../../../labs/host/protocol/scrub.ts';
import { codeSpan } from '../../ui/code-span.ts';
import type { OwnText } from '../../ui/review/review-outgoing.ts';
import { TypedLine } from '../session/records/typed-line.ts';

/** Escape sequences, such as arrow keys and paste markers, and other keys that add no text. */
// oxlint-disable-next-line no-control-regex
const CONTROL_KEYS = /\x1b(?:\[[\d;]{0,12}|O)[A-Za-z~]|\p{Cc}/gu;
const MASKS = new RegExp(`[${KEY_MASK}${LETTER_MASK}]`, 'g');

interface Line {
  /** The index of the input that ended it. Lines that were pasted together share one. */
  readonly at: number;
  readonly keys: string;
}

/** @param courseLines the trimmed lines of the commands that the page itself suggests */
export function listOwnTexts(
  inputs: readonly RecordedInput[],
  courseLines: ReadonlySet<string>,
): OwnText[] {
  const texts = listFiles(inputs);
  for (const [terminal, lines] of listLinesByTerminal(inputs)) {
    const text = formatOwnLines(lines, courseLines);
    if (text !== '') texts.push({ title: `Typed or pasted on ${terminal}`, text });
  }
  const requests = inputs.flatMap(({ input }) => formatRequest(input) ?? []);
  if (requests.length > 0) {
    texts.push({ title: 'API requests from outside the lab', text: requests.join('\n\n') });
  }
  return texts;
}

function listFiles(inputs: readonly RecordedInput[]): OwnText[] {
  const versionsByFile = new Map<string, Set<string>>();
  for (const { input } of inputs) {
    if (input.type !== 'write-file') continue;
    if (input.text !== '' && input.text === maskFile(input.text)) continue;
    const file = `${codeSpan(input.path)} on ${input.machine}`;
    versionsByFile.set(file, (versionsByFile.get(file) ?? new Set<string>()).add(input.text));
  }
  return [...versionsByFile].flatMap(([file, versions]) =>
    [...versions].map((text, at) => ({
      title: versions.size > 1 ? `${file}, version ${at + 1} of ${versions.size}` : file,
      text,
    })),
  );
}

function listLinesByTerminal(inputs: readonly RecordedInput[]): Map<string, Line[]> {
  const linesByTerminal = new Map<string, Line[]>();
  for (const [at, { input }] of inputs.entries()) {
    if (input.type !== 'type') continue;
    const lines = linesByTerminal.get(input.terminal) ?? [];
    linesByTerminal.set(input.terminal, lines);
    // The last line is always the one that hasn't been entered yet.
    const keys = (lines.pop()?.keys ?? '') + input.text;
    for (const line of keys.split(/\r\n?|\n/)) lines.push({ at, keys: line });
  }
  return linesByTerminal;
}

/** It judges the keys and not the edited line, which lacks whatever was erased. */
function formatOwnLines(lines: readonly Line[], courseLines: ReadonlySet<string>): string {
  const isOwn = ({ keys }: Line): boolean => {
    const typed = textOf(keys).trim();
    return typed !== '' && !courseLines.has(typed);
  };
  // A pasted manifest stays whole, even if the course has some of its lines too.
  const ownInputs = new Set(lines.filter(isOwn).map(({ at }) => at));
  const editor = new TypedLine();
  const shown: string[] = [];
  for (const { at, keys } of lines) {
    const [edited = ''] = editor.type(`${keys}\r`);
    if (ownInputs.has(at)) shown.push(formatLine(textOf(keys), edited.replace(MASKS, '')));
  }
  return shown.join('\n').trim();
}

function textOf(keys: string): string {
  return keys.replace(CONTROL_KEYS, '').replace(MASKS, '');
}

function formatLine(typed: string, edited: string): string {
  // `TypedLine` trims a line, and marks each Tab completion.
  if (edited === typed.trim()) return typed;
  // Erased spaces may be left between masks.
  if (edited.replaceAll(/[… ]/g, '').includes(typed.replaceAll(' ', ''))) return edited;
  return `${edited}\n    (all keys, including erased ones: ${typed})`;
}

/** A new kind of input fails to compile here, until someone decides what it reveals. */
function formatRequest(input: Input): string | undefined {
  switch (input.type) {
    case 'http': {
      const headers = Object.entries(input.headers).map(([name, value]) => `${name}: ${value}`);
      const lines = [
        `${input.method} ${input.path}`,
        ...headers,
        input.to?.certificate,
        input.body,
      ];
      return lines.filter(Boolean).join('\n');
    }
    case 'http-word':
      return JSON.stringify(input);
    case 'http-cancel':
    case 'fault':
    case 'resize':
    case 'type':
    case 'write-file':
      return undefined;
    default:
      return input satisfies never;
  }
}
