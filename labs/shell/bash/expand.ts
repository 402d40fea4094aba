import { WordList } from './word-list.ts';
import type { ArithmeticExpression, Script, Word, WordPart } from 'unbash';
import {
  exitStatus,
  limitLength,
  loadModule,
  makePipe,
  pace,
  wait,
  type Stream,
  type Task,
} from '../../cluster/kernel/index.ts';
import { expandBraces } from './brace.ts';
import { markResults } from './check-observer.ts';
import { Fields, type Field } from './fields.ts';
import { expandPathname } from './glob.ts';
import { addParameter } from './parameter.ts';
import { openSubstitution } from './process-substitution.ts';
import { spawnSubshell } from './spawn.ts';
import type { Shell } from './shell.ts';
import { runStatements } from './execute.ts';
import { addPositional, parameterValue } from './special.ts';
import { chargeBufferedInput } from '../buffered-input.ts';

/** Applies brace expansion, substitutions, word splitting, globbing and quote removal. */
export function* expandWords(
  shell: Shell,
  words: readonly Word[],
  into = new WordList(),
): Task<string[]> {
  for (const word of words) {
    for (const single of expandBraces(word)) {
      yield* pace(0.5);
      if (typeof single === 'string') {
        into.add(single);
        continue;
      }
      for (const field of yield* expandFields(shell, single, true)) {
        yield* pace(0.5);
        for (const text of expandPathname(shell, field)) into.add(text);
      }
    }
  }
  return into.all;
}

/** Expands a word without splitting or globbing, as for assignments, here-strings and `case`. */
export function* expandText(shell: Shell, word: Word): Task<string> {
  const fields = yield* expandFields(shell, word, false);
  return fields.map(({ text }) => text).join(' ');
}

/** Expands to a pattern, in which quoted characters are escaped. */
export function* expandPattern(shell: Shell, word: Word): Task<string> {
  const fields = yield* expandFields(shell, word, false);
  return fields.map(({ pattern }) => pattern).join(' ');
}

/** Expands the right side of `=~`. Quoted parts match literally. */
export function* expandRegex(shell: Shell, word: Word): Task<string> {
  let source = word.parts === undefined ? word.text : '';
  for (const part of word.parts ?? []) {
    if (part.type === 'Literal' || part.type === 'Glob' || part.type === 'ExtendedGlob') {
      source += part.text;
      continue;
    }
    const fields = new Fields('', false);
    yield* addPart(shell, fields, part, true);
    const { text } = fields.finish()[0]!;
    source += part.type.endsWith('Quoted') ? text.replace(/[\\^$.*+?()[\]{}|/]/g, '\\$&') : text;
  }
  return source;
}

/** Expands the value of an assignment, where `~` is also expanded after each colon. */
export function* expandAssigned(shell: Shell, word: Word): Task<string> {
  if (word.parts === undefined && word.text.includes('~')) {
    const home = (piece: string): string => expandTilde(shell, piece);
    return word.value.split(':').map(home).join(':');
  }
  return yield* expandText(shell, word);
}

function* expandFields(shell: Shell, word: Word, isSplitting: boolean): Task<Field[]> {
  const fields = new Fields(shell.variables.get('IFS') ?? ' \t\n', isSplitting);
  yield* addWord(shell, fields, word, false);
  return fields.finish();
}

/** @param isQuoted Whether the word is inside double quotes. */
export function* addWord(shell: Shell, fields: Fields, word: Word, isQuoted: boolean): Task<void> {
  const parts = word.parts ?? [];
  const isHome = word.text.startsWith('~') && !isQuoted;
  const assigned = isQuoted ? null : /^([A-Za-z_]\w*=)(~.*)$/.exec(word.text);
  if (assigned && parts.length === 0 && word.text === word.value) {
    fields.addQuoted(assigned[1]! + expandTilde(shell, assigned[2]!));
    return;
  }
  if (parts.length === 0) {
    fields.addQuoted(isHome ? expandTilde(shell, word.value) : word.value);
    return;
  }
  for (const part of parts) {
    const isFirst = part === parts[0] && isHome && part.type === 'Literal';
    if (isFirst) fields.addQuoted(expandTilde(shell, part.value));
    else yield* addPart(shell, fields, part, isQuoted);
  }
}

export function* addPart(
  shell: Shell,
  fields: Fields,
  part: WordPart,
  isQuoted: boolean,
): Task<void> {
  const addValue = (value: string): void =>
    isQuoted ? fields.addQuoted(value) : fields.addValue(value);
  switch (part.type) {
    case 'Literal':
    case 'SingleQuoted':
    case 'AnsiCQuoted':
      return fields.addQuoted(part.value);
    case 'DoubleQuoted':
    case 'LocaleString':
      return yield* addDoubleQuoted(shell, fields, part.parts);
    case 'Glob':
      return yield* addGlob(shell, fields, part);
    case 'ExtendedGlob':
      return fields.addPattern(`${part.operator}(${part.pattern})`);
    case 'SimpleExpansion': {
      const name = part.text.slice(1);
      if (name === '@' || name === '*') return addPositional(shell, fields, name, isQuoted);
      return addValue(yield* parameterValue(shell, name));
    }
    case 'ParameterExpansion':
      return yield* addParameter(shell, fields, part, isQuoted);
    case 'CommandExpansion':
      return addValue(yield* substitute(shell, part.script));
    case 'ArithmeticExpansion':
      return addValue(yield* expandArithmetic(shell, part.expression));
    case 'BraceExpansion':
      return fields.addQuoted(part.text);
    case 'ProcessSubstitution':
      if (part.operator === '<')
        return fields.addQuoted(yield* openSubstitution(shell, part.script));
      yield* shell.printError('>(…) is not modelled in this lab');
      return fields.addQuoted(part.text);
  }
}

function* addDoubleQuoted(shell: Shell, fields: Fields, parts: readonly WordPart[]): Task<void> {
  // With no arguments, `"$@"` expands to no fields. Any other quoted string expands to at least one
  // field, even if it's empty.
  const isAllArguments =
    parts.length === 1 && /^\$(@|\{@(?!:?[-+=?])[^}]*\}|\{!?\w+\[@\][^}]*\})$/.test(parts[0]!.text);
  if (!isAllArguments) fields.addQuoted('');
  for (const part of parts) yield* addPart(shell, fields, part, true);
}

function* addGlob(
  shell: Shell,
  fields: Fields,
  part: Extract<WordPart, { type: 'Glob' }>,
): Task<void> {
  if (part.kind !== 'bracket') return fields.addPattern(part.text);
  fields.addPattern('[');
  for (const inner of part.parts) {
    if (inner.type === 'Literal') fields.addPattern(inner.text);
    else yield* addPart(shell, fields, inner, false);
  }
  fields.addPattern(']');
}

function* expandArithmetic(
  shell: Shell,
  expression: ArithmeticExpression | undefined,
): Task<string> {
  return expression
    ? String(yield* (yield* loadModule('bash-scripting')).evaluate(shell, expression))
    : '0';
}

/** Performs the substitutions in an operand of `$((…))`. */
export function* expandArithmeticWord(
  shell: Shell,
  node: { readonly value: string; readonly parts?: readonly WordPart[] | undefined },
): Task<string> {
  if (node.parts === undefined) {
    const simple = /^\$(\w+|[?#$!@*-])$/.exec(node.value);
    return simple ? yield* parameterValue(shell, simple[1]!) : node.value;
  }
  const fields = new Fields('', false);
  for (const part of node.parts) yield* addPart(shell, fields, part, true);
  return fields.finish()[0]!.text;
}

/** Expands a here-document's body as if it were double-quoted, except that quotes are literal. */
export function* expandHereDocument(shell: Shell, parts: readonly WordPart[]): Task<string> {
  const fields = new Fields('', false);
  for (const part of parts) yield* addPart(shell, fields, part, true);
  return fields.finish()[0]!.text;
}

/** Runs `$(…)` in a subshell and returns its output without trailing newlines. */
export function* substitute(shell: Shell, script: Script | undefined): Task<string> {
  if (script === undefined) return '';
  yield* shell.enter('command substitution');
  const { reader, writer } = makePipe();
  reader.retain();
  writer.retain();
  try {
    const results = markResults(shell.process);
    const streams = shell.process.streams.with(1, writer);
    const child = yield* spawnSubshell(shell, streams, shell.process.group, function* (inner) {
      inner.source = script.source ?? inner.source;
      inner.resumeAliases();
      return yield* runStatements(inner, script.commands);
    });
    writer.release();
    if (child === undefined) return '';
    const text = yield* readToEnd(shell, reader);
    shell.status = exitStatus(yield* wait(child.exited));
    shell.substitutionStatus = shell.status;
    let end = text.length;
    while (text[end - 1] === '\n') end--;
    const output = text.slice(0, end);
    results?.substituted((script.source ?? shell.source).slice(script.pos, script.end), output);
    return output;
  } finally {
    reader.release();
    shell.nesting--;
  }
}

function expandTilde(shell: Shell, text: string): string {
  const [name = '', ...rest] = text.split('/');
  const { variables } = shell;
  const home =
    name === '~'
      ? (variables.get('HOME') ?? '/root')
      : name === '~root'
        ? '/root'
        : name === '~+'
          ? variables.get('PWD')
          : name === '~-'
            ? variables.get('OLDPWD')
            : undefined;
  return home === undefined ? text : [home, ...rest].join('/');
}

export function* readToEnd(shell: Shell, stream: Stream): Task<string> {
  let text = '';
  for (;;) {
    const chunk = yield* stream.read();
    if (chunk === '') return text;
    text += chunk;
    // In an interactive shell, limit the length first. Running out of memory would kill the
    // learner's login shell.
    if (shell.terminal) limitLength(text.length);
    yield* chargeBufferedInput(shell.process, text.length);
  }
}
