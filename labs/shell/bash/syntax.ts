import { charge, limitMessage } from '../../cluster/kernel/index.ts';
import { parse, type ParseError, type Script, type Statement, type Word } from 'unbash';

export type CommandNode = Statement['command'];

export type ParseOutcome =
  | { readonly kind: 'script'; readonly script: Script }
  /** More input is needed, so an interactive shell prompts with `> `. */
  | { readonly kind: 'incomplete'; readonly messages: readonly string[]; readonly position: number }
  | { readonly kind: 'limit'; readonly message: string }
  | { readonly kind: 'error'; readonly token: string; readonly position: number };

/** Parses one or more complete lines of shell source. */
export function parseScript(text: string): ParseOutcome {
  try {
    charge(10 + text.length);
    return parseWhole(text);
  } catch (error) {
    const message = limitMessage(error);
    if (message === undefined) throw error;
    return { kind: 'limit', message };
  }
}

function parseWhole(text: string): ParseOutcome {
  if (/(^|[^\\])(\\\\)*\\$/.test(text)) {
    return {
      kind: 'incomplete',
      messages: ['syntax error: unexpected end of file'],
      position: text.length,
    };
  }
  const script = parse(text);
  const error = script.errors?.[0] ?? nestedError(script);
  if (error === undefined) {
    return hasOpenHereDocument(script, text)
      ? { kind: 'incomplete', messages: [], position: text.length }
      : { kind: 'script', script };
  }
  const open = openEnd(error, text);
  if (open !== undefined) {
    const position = open.endsWith("`)'") ? text.length : error.pos;
    return { kind: 'incomplete', messages: [open], position };
  }
  return { kind: 'error', token: tokenAt(text, error.pos), position: error.pos };
}

/** If the error only means that the input ended too early, returns bash's message for it. */
function openEnd(error: ParseError, text: string): string | undefined {
  const quote = /^unterminated (single|double|backtick|command|param|arith|.*sub)/.exec(
    error.message,
  );
  if (quote) {
    const closing: Record<string, string> = { single: "'", double: '"', backtick: '`', param: '}' };
    return `unexpected EOF while looking for matching \`${closing[quote[1] ?? ''] ?? ')'}'`;
  }
  const isAtEnd = /^\s*[{(]?\s*$/.test(text.slice(error.pos));
  if (!isAtEnd || /redirect target|operator/.test(error.message)) return undefined;
  return 'syntax error: unexpected end of file';
}

function tokenAt(text: string, position: number): string {
  const rest = text.slice(position).replace(/^[ \t]+/, '');
  const token = /^(;;&|;;|;&|&&|\|\||\|&|[;&|()<>]|[^\s;&|()<>]+)/.exec(rest)?.[0];
  return token ?? 'newline';
}

/** Finds a syntax error inside a `$(…)` that the outer parse didn't report. */
function nestedError(script: Script): ParseError | undefined {
  let found: ParseError | undefined;
  forEachNode(script, (node) => {
    if (node.type === 'Script' && node['source'] === undefined) {
      found ??= (node as { errors?: readonly ParseError[] }).errors?.[0];
    }
  });
  return found;
}

function hasOpenHereDocument(script: Script, text: string): boolean {
  let isOpen = false;
  if (!text.includes('<<')) return false;
  forEachNode(script, (node) => {
    if (node.type === 'HereDoc' && node['closing'] === undefined) isOpen = true;
  });
  return isOpen;
}

/** Visits every node. `JSON.stringify` does the walk because it resolves unbash's lazy fields. */
function forEachNode(
  script: Script,
  visit: (node: { type: string; [key: string]: unknown }) => void,
): void {
  JSON.stringify(script, (_, value) => {
    charge(0.25);
    if (typeof value?.type === 'string') visit(value);
    return value;
  });
}

/** Parses a single word, such as one produced by brace expansion. */
export function parseWord(text: string): Word | undefined {
  charge(3 + text.length / 4);
  const command = parse(`: ${text}`).commands[0]?.command;
  const word = command?.type === 'Command' ? command.suffix[0] : undefined;
  return word?.type === 'Word' ? word : undefined;
}
