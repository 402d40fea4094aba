/* Fills values into a command, each quoted so that the shell reads it as text. */
import { LabFileError, type Command, type Fill, type FilledValue } from '../markdown-lab.ts';

/** What opened the part of a command that is being read. `<<'` is a quoted here-document. */
type Context = '' | '(' | "'" | "$'" | '"' | '`' | '${' | '((' | '<<' | "<<'";

interface HereDocument {
  readonly delimiter: string;
  readonly context: Context;
}

const CLOSERS: Partial<Record<Context, string>> = {
  '(': ')',
  "'": "'",
  "$'": "'",
  '"': '"',
  '`': '`',
  '${': '}',
  '((': '))',
};
const HERE_DOCUMENT = /^<<-?[ \t]*((?:'[^'\n]*'|"[^"\n]*"|[^\s;&|<>()'"])+)/;
const BEFORE_ASSIGNMENT = /(?<=(?:^|[\n;&|(]|\b(?:export|local|readonly|env|sudo) )[ \t]*)/y;
const SECOND_SHELL =
  /(?:^|[\s|;&(/])(?:ssh|eval|watch|su|alias|trap|(?:[bd]?a|z)?sh)(?:\s|$)|\$\{?SHELL\b/;
const FILLS_MAX = 200;

/** Whether a value means the same in every context, and so never needs quotes. */
export function isPlain(value: string): boolean {
  return /^[\w@%+=:,./-]+$/.test(value);
}

/** Reads the command once, so a value that looks like a placeholder isn't replaced in turn. */
export function fillCommand(command: Command, values: readonly FilledValue[]): Command {
  const spellings = values
    .flatMap((value) => spell(value, command.text).map((text) => ({ text, value })))
    .filter(({ text }) => command.text.includes(text))
    .toSorted((one, other) => other.text.length - one.text.length);
  if (spellings.length === 0) return command;
  const fail = (message: string): never => {
    throw new LabFileError(command.line, message);
  };
  const scanner = new Scanner(command.text);
  const fills: Fill[] = [];
  let [text, previous] = ['', ''];
  while (scanner.at < command.text.length) {
    const found = spellings.find((one) => isPlaceholderAt(command.text, scanner.at, one.text));
    if (found === undefined) {
      previous = scanner.next();
      text += previous;
      continue;
    }
    const { lookup, placeholder, value } = found.value;
    const quoted =
      (lookup ? quoteLookup : quote)(value, scanner.contexts) ??
      fail(explainUnquotable(found.value));
    // The value mustn't become part of the name of a variable right before it.
    if (/^\$\w*$/.test(previous) && !scanner.isLiteral) {
      const closed = previous === '$' ? '\\$' : `\${${previous.slice(1)}}`;
      text = text.slice(0, -previous.length) + closed;
    }
    const place = { start: text.length, end: text.length + quoted.length };
    fills.push({ placeholder, value, ...(lookup && { lookup }), ...place });
    if (fills.length > FILLS_MAX) fail(`A command has at most ${FILLS_MAX} placeholders.`);
    text += quoted;
    previous = '';
    scanner.at += found.text.length;
  }
  const countEnds = (script: string): number =>
    script.split('\n').filter((line) => scanner.delimiters.has(line.trim())).length;
  if (countEnds(text) > countEnds(command.text)) {
    fail('A value would end this command’s here-document early. Choose another value.');
  }
  return fills.length === 0 ? command : { ...command, text, fills };
}

function explainUnquotable({ lookup, placeholder }: FilledValue): string {
  return lookup
    ? `\`${placeholder}\` can’t be looked up inside a here-document whose delimiter is quoted. Remove those quotes.`
    : `The value of \`${placeholder}\` can’t be quoted inside backticks, \`\${…}\` or arithmetic. Use only letters, digits and \`-_.:/\` in it.`;
}

/** A value is quoted only once, so a second shell would evaluate it. A lookup's is always plain. */
export function refuseSecondShell({ fills = [], line, text }: Command): void {
  const special = fills.filter(({ lookup, value }) => !lookup && !isPlain(value));
  const around = special.reduceRight(
    (rest, { end, start }) => rest.slice(0, start) + rest.slice(end),
    text,
  );
  if (special.length === 0 || !SECOND_SHELL.test(around)) return;
  const message =
    `This command may pass the value of \`${special[0]!.placeholder}\` to a second shell. ` +
    'Use a value without spaces or special characters.';
  throw new LabFileError(line, message);
}

/** The name in a placeholder such as `$NODE` or `${NODE}`. */
export function findVariable(placeholder: string): string | undefined {
  return /^\$(?:(\w+)|\{(\w+)\})$/.exec(placeholder)?.slice(1).join('');
}

/** A variable that has a value also stands for its forms with a default, such as `${NODE:-a}`. */
function spell({ placeholder, value }: FilledValue, text: string): string[] {
  const name = findVariable(placeholder);
  if (name === undefined) return [placeholder];
  const withDefault = new RegExp(String.raw`\$\{${name}:?[-?][^{}\n]*\}`, 'g');
  return [`$${name}`, `\${${name}}`, ...new Set(value === '' ? [] : text.match(withDefault))];
}

function isPlaceholderAt(text: string, at: number, placeholder: string): boolean {
  if (!text.startsWith(placeholder, at)) return false;
  const end = at + placeholder.length;
  const isInWord = (edge: number): boolean =>
    edge > 0 && /\w\w/.test(text.slice(edge - 1, edge + 1));
  if (isInWord(at) || isInWord(end)) return false;
  // In `export NODE=NODE`, the first one is the variable's name.
  const isName = text[end] === '=' && /^\w+$/.test(placeholder);
  BEFORE_ASSIGNMENT.lastIndex = at;
  return !(isName && BEFORE_ASSIGNMENT.test(text));
}

/** Returns undefined where the shell would evaluate the value however it's quoted. */
function quote(value: string, contexts: readonly Context[]): string | undefined {
  if (isPlain(value)) return value;
  if (contexts.some((context) => ['`', '${', '(('].includes(context))) return undefined;
  const inSingleQuotes = value.replaceAll("'", String.raw`'\''`);
  switch (contexts.at(-1)) {
    case "'":
      return inSingleQuotes;
    case "$'":
      return value.replaceAll(/['\\]/g, '\\$&');
    case '"':
      // Only single quotes stop history expansion without leaving a backslash behind.
      return value.replaceAll(/["$`\\]/g, '\\$&').replaceAll('!', `"'!'"`);
    case '<<':
      return value.replaceAll(/[$`\\]/g, '\\$&');
    case "<<'":
      return value;
    default:
      return `'${inSingleQuotes}'`;
  }
}

/** The quotes keep a failed lookup's argument, or `kubectl get pod NAME` would list every pod. */
function quoteLookup(substitution: string, contexts: readonly Context[]): string | undefined {
  const context = contexts.at(-1)!;
  if (context === "<<'") return undefined;
  if (context === "'" || context === "$'") return `'"${substitution}"${context}`;
  return ['', '(', '`'].includes(context) ? `"${substitution}"` : substitution;
}

/** Follows a command's quoting. The shell's own parser can't, since `<node>` is a syntax error. */
class Scanner {
  at = 0;
  readonly contexts: Context[] = [''];
  readonly delimiters = new Set<string>();
  readonly #text: string;
  /** The here-documents that start on the next line, and those that have started. */
  readonly #pending: HereDocument[] = [];
  readonly #open: HereDocument[] = [];

  constructor(text: string) {
    this.#text = text;
  }

  get isLiteral(): boolean {
    return this.contexts.at(-1)!.endsWith("'");
  }

  /** Takes the next character, or several that no placeholder can start within. */
  next(): string {
    const token = this.#read(this.#text.slice(this.at));
    this.at += token.length;
    return token;
  }

  #read(rest: string): string {
    const context = this.contexts.at(-1)!;
    const isBare = context === '' || context === '(';
    if (rest[0] === '\n') return this.#readNewline(rest, isBare);
    const closer = CLOSERS[context];
    if (closer !== undefined && rest.startsWith(closer)) {
      this.contexts.pop();
      return closer;
    }
    if (rest[0] === '\\' && (context === "$'" || !this.isLiteral)) {
      return /^\\(?:\$\{?\w+|[^]?)/.exec(rest)![0];
    }
    if (this.isLiteral) return /^\$\{?\w+/.exec(rest)?.[0] ?? rest[0]!;
    const special = isBare ? this.#readBare(rest) : undefined;
    if (special !== undefined) return special;
    const isQuoted = context === '"' || context === '<<';
    const opener =
      /^(?:\$\(\(?|\$\{[#!]?\w*|`)/.exec(rest)?.[0] ??
      (isQuoted ? undefined : /^(?:\$?'|"|\(\(?)/.exec(rest)?.[0]);
    if (opener === undefined) return /^\$(?:[a-zA-Z_]\w*|[$#])/.exec(rest)?.[0] ?? rest[0]!;
    this.contexts.push(opener.replace('$(', '(').slice(0, 2) as Context);
    return opener;
  }

  /** A comment, a here-string's operator or the start of a here-document. */
  #readBare(rest: string): string | undefined {
    if (rest[0] === '#' && /[\s;&|(]/.test(this.#text[this.at - 1] ?? ' ')) {
      return /^[^\n]*/.exec(rest)![0];
    }
    if (rest.startsWith('<<<')) return '<<<';
    const [operator, word] = HERE_DOCUMENT.exec(rest) ?? [];
    if (word === undefined) return undefined;
    const delimiter = word.replaceAll(/['"\\]/g, '');
    this.delimiters.add(delimiter);
    this.#pending.push({ delimiter, context: delimiter === word ? '<<' : "<<'" });
    return operator;
  }

  #readNewline(rest: string, isBare: boolean): string {
    const starting = isBare ? this.#pending.shift() : undefined;
    if (starting) {
      this.#open.push(starting);
      this.contexts.push(starting.context);
    }
    const [nextLine] = /^\n[^\n]*/.exec(rest)!;
    if (nextLine.replace(/^\n\t*/, '') !== this.#open.at(-1)?.delimiter) return '\n';
    this.contexts.length = this.contexts.lastIndexOf(this.#open.pop()!.context);
    return nextLine;
  }
}
