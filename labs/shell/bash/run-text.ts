import type { Task } from '../../cluster/kernel/index.ts';
import { runScript } from './execute.ts';
import type { Shell } from './shell.ts';
import { parseScript, type ParseOutcome } from './syntax.ts';
import { Unwind } from './unwind.ts';

/**
 * Parses and runs shell source. A syntax error prints a message and returns 2.
 * @param from The error message prefix: `-c: `, `eval: `, or '' for a file or the prompt.
 */
export function* runText(shell: Shell, text: string, from: string): Task<number> {
  const parsed = parseScript(text);
  if (parsed.kind === 'script') return yield* runScript(shell, text, parsed.script);
  yield* shell.process.warn(formatSyntaxError(shell, text, parsed, from));
  return 2;
}

export function formatSyntaxError(
  shell: Shell,
  text: string,
  parsed: Exclude<ParseOutcome, { kind: 'script' }>,
  from: string,
): string {
  if (parsed.kind === 'limit') return `${shell.name}: ${parsed.message}\n`;
  const where = (position: number): string =>
    shell.isInteractive && from === ''
      ? `${shell.name}: `
      : `${shell.name}: ${from}line ${text.slice(0, position).split('\n').length}: `;
  if (parsed.kind === 'error') {
    const { position, token } = parsed;
    const message = `${where(position)}syntax error near unexpected token \`${token}'\n`;
    if (shell.isInteractive && from === '') return message;
    const line = text.split('\n')[text.slice(0, position).split('\n').length - 1] ?? '';
    return `${message}${where(position)}\`${line}'\n`;
  }
  const isQuote = /matching `[^)]/.test(parsed.messages[0] ?? '');
  const end = isQuote
    ? where(parsed.position)
    : where(text.length).replace(/\d+/, (line) =>
        String(Number(line) + (text.endsWith('\n') ? 0 : 1)),
      );
  return parsed.messages.map((message) => `${end}${message}\n`).join('');
}

/** Runs a file's commands in the current shell rather than in a subshell. */
export function sourceFile(
  shell: Shell,
  path: string,
  words: readonly string[] = [],
): Task<number> {
  return sourceText(shell, shell.files.read(path) ?? '', words);
}

export function* sourceText(shell: Shell, text: string, words: readonly string[]): Task<number> {
  yield* shell.enter('source');
  const before = shell.positional;
  if (words.length > 0) shell.positional = words;
  shell.sourceDepth++;
  try {
    return yield* runText(shell, text, '');
  } catch (error) {
    if (error instanceof Unwind && error.kind === 'return') return error.value;
    throw error;
  } finally {
    shell.sourceDepth--;
    shell.nesting--;
    if (words.length > 0) shell.positional = before;
  }
}
