/** One stage of a pipeline: a value, or a function and its arguments. */
export interface Call {
  readonly terms: readonly Term[];
}

export type Term =
  | { readonly kind: 'value'; readonly value: unknown }
  | { readonly kind: 'path'; readonly root: string; readonly fields: readonly string[] }
  | { readonly kind: 'function'; readonly name: string }
  | { readonly kind: 'inner'; readonly pipeline: Pipeline; readonly fields: readonly string[] };

export interface Pipeline {
  /** The variables assigned by `$x := …`. In `range $i, $x := …`, the first one is the index. */
  readonly names: readonly string[];
  readonly calls: readonly Call[];
}

export type TemplatePart =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'print'; readonly pipeline: Pipeline }
  | {
      readonly kind: 'if' | 'range' | 'with';
      readonly pipeline: Pipeline;
      readonly body: readonly TemplatePart[];
      readonly otherwise: readonly TemplatePart[];
    };

/** A template parse or execution error. */
export class TemplateError extends Error {}

const ACTION = /\{\{(-\s)?\s*((?:"(?:[^"\\]|\\.)*"|`[^`]*`|[^"`])*?)\s*(\s-)?\}\}/;
const TERM =
  /^\s*(?:("(?:[^"\\]|\\.)*"|`[^`]*`)|(-?\d+(?:\.\d+)?)|([A-Za-z]\w*)|(\$\w*)?((?:\.[\w-]+)+|\.)?)/;

/** @throws TemplateError on a syntax error */
export function parseTemplate(source: string): readonly TemplatePart[] {
  const actions = cut(source);
  const parts = readParts(actions, []);
  if (actions.length > 0) throw new TemplateError(`unexpected {{${actions[0]!.text}}}`);
  return parts;
}

interface Piece {
  readonly isAction: boolean;
  readonly text: string;
}

function cut(source: string): Piece[] {
  const pieces: Piece[] = [];
  let rest = source;
  let isTrimmed = false;
  for (;;) {
    const found = ACTION.exec(rest);
    let text = found ? rest.slice(0, found.index) : rest;
    if (isTrimmed) text = text.trimStart();
    if (found?.[1]) text = text.trimEnd();
    if (text.includes('{{')) throw new TemplateError('unclosed action');
    if (text !== '') pieces.push({ isAction: false, text });
    if (found === null) return pieces;
    if (!found[2]!.startsWith('/*')) pieces.push({ isAction: true, text: found[2]! });
    isTrimmed = found[3] !== undefined;
    rest = rest.slice(found.index + found[0].length);
  }
}

/** Parses up to the next `end` or `else` action, without consuming it. */
function readParts(pieces: Piece[], ends: readonly string[]): TemplatePart[] {
  const parts: TemplatePart[] = [];
  for (;;) {
    const piece = pieces[0];
    if (piece === undefined) {
      if (ends.length > 0) throw new TemplateError('unexpected EOF');
      return parts;
    }
    const [, word = '', rest = ''] = /^(\w*)([^]*)$/.exec(piece.text)!;
    if (piece.isAction && (word === 'end' || word === 'else')) return parts;
    pieces.shift();
    if (!piece.isAction) parts.push({ kind: 'text', text: piece.text });
    else if (word === 'if' || word === 'range' || word === 'with') {
      parts.push(readBlock(word, rest, pieces));
    } else parts.push({ kind: 'print', pipeline: parsePipeline(piece.text) });
  }
}

function readBlock(kind: 'if' | 'range' | 'with', head: string, pieces: Piece[]): TemplatePart {
  const pipeline = parsePipeline(head);
  const body = readParts(pieces, ['end', 'else']);
  const end = pieces.shift()!.text;
  if (end === 'end') return { kind, pipeline, body, otherwise: [] };
  const again = /^else\s+(if|with)\b([^]*)$/.exec(end);
  if (again) {
    const inner = readBlock(again[1] as 'if' | 'with', again[2]!, pieces);
    return { kind, pipeline, body, otherwise: [inner] };
  }
  const otherwise = readParts(pieces, ['end']);
  pieces.shift();
  return { kind, pipeline, body, otherwise };
}

function parsePipeline(source: string): Pipeline {
  const state = { rest: source };
  const pipeline = readPipeline(state);
  if (state.rest.trim() !== '') {
    throw new TemplateError(`unexpected ${JSON.stringify(state.rest.trim()[0])} in operand`);
  }
  return pipeline;
}

function readPipeline(state: { rest: string }): Pipeline {
  const assigned = /^\s*(\$\w+)(?:\s*,\s*(\$\w+))?\s*:?=/.exec(state.rest);
  if (assigned) state.rest = state.rest.slice(assigned[0].length);
  const names = assigned?.slice(1).filter((name) => name !== undefined) ?? [];
  const calls: Call[] = [];
  do {
    const terms: Term[] = [];
    for (let term = readTerm(state); term; term = readTerm(state)) terms.push(term);
    if (terms.length === 0) throw new TemplateError('missing value for command');
    calls.push({ terms });
  } while (takeMark(state, '|'));
  return { names, calls };
}

function takeMark(state: { rest: string }, mark: string): boolean {
  const rest = state.rest.trimStart();
  if (!rest.startsWith(mark)) return false;
  state.rest = rest.slice(mark.length);
  return true;
}

function readTerm(state: { rest: string }): Term | undefined {
  if (takeMark(state, '(')) {
    const pipeline = readPipeline(state);
    if (!takeMark(state, ')')) throw new TemplateError('unclosed left paren');
    const fields = /^(?:\.[\w-]+)+/.exec(state.rest)?.[0] ?? '';
    state.rest = state.rest.slice(fields.length);
    return { kind: 'inner', pipeline, fields: fields.split('.').slice(1) };
  }
  const [whole, text, number, name, variable, path] = TERM.exec(state.rest)!;
  if (whole.trim() === '') return undefined;
  state.rest = state.rest.slice(whole.length);
  if (text !== undefined) {
    const value = text.startsWith('`') ? text.slice(1, -1) : unquote(text);
    return { kind: 'value', value };
  }
  if (number !== undefined) return { kind: 'value', value: Number(number) };
  if (name === 'true' || name === 'false') return { kind: 'value', value: name === 'true' };
  if (name !== undefined) return { kind: 'function', name };
  const fields = path === undefined || path === '.' ? [] : path.split('.').slice(1);
  return { kind: 'path', root: variable ?? '.', fields };
}

function unquote(text: string): string {
  try {
    return JSON.parse(text) as string;
  } catch {
    throw new TemplateError(`invalid or unsupported string ${text}`);
  }
}
