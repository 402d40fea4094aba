import { charge, COST } from '../../cluster/kernel/index.ts';
import { compilePattern } from './search.ts';
import type { VimText } from './text.ts';

/** The actions that an Ex (`:`) command asks the editor to take. */
export interface ExOutcome {
  readonly message?: string;
  /** Save the buffer, to `name` if one is given. */
  readonly write?: { readonly name?: string };
  readonly quit?: boolean;
  readonly hasNumbers?: boolean;
}

const UNSAVED = 'E37: No write since last change (add ! to override)';

/** Runs the command typed after `:`. */
export function runExCommand(source: string, text: VimText, lastSearch: string): ExOutcome {
  const { range, rest } = readRange(source.trim(), text);
  const [, name = '', bang = '', argument = ''] = /^([a-z]*)(!?)\s*(.*)$/s.exec(rest) ?? [];
  if (rest === '') {
    text.moveTo(range[1], 0);
    return {};
  }
  const change = /^s(?:ubstitute)?([^\w\s"|])(.*)$/s.exec(rest);
  if (change) return substitute(change[1]!, change[2]!, range, text, lastSearch);
  const file = argument === '' ? {} : { name: argument };
  switch (name) {
    case 'w':
    case 'write':
      return { write: file };
    case 'wq':
      return { write: file, quit: true };
    case 'x':
    case 'xit':
      return { ...(text.isModified && { write: file }), quit: true };
    case 'q':
    case 'quit':
    case 'qa':
    case 'qall':
      return text.isModified && bang === '' ? { message: UNSAVED } : { quit: true };
    case 'wqa':
    case 'xa':
      return { write: {}, quit: true };
    case 'd':
    case 'delete':
      text.beginChange();
      text.cutLines(...range);
      return {};
    case 'y':
    case 'yank':
      text.copyLines(...range);
      return {};
    case 'noh':
    case 'nohlsearch':
      return {};
    case 'set':
    case 'se':
      return set(argument);
    default:
      return { message: `E492: Not an editor command: ${source.trim()}` };
  }
}

function set(option: string): ExOutcome {
  if (/^(nu|number)$/.test(option)) return { hasNumbers: true };
  if (/^no(nu|number)$/.test(option)) return { hasNumbers: false };
  if (/^(no)?(paste|hlsearch|hls|ai|autoindent|et|expandtab|ic|ignorecase)$/.test(option))
    return {};
  if (/^(ts|tabstop|sw|shiftwidth|sts|softtabstop)=\d+$/.test(option)) return {};
  return { message: `E518: Unknown option: ${option}` };
}

type Range = readonly [first: number, last: number];

/** Parses a leading range such as `%`, `3`, `.,$` or `2,5`. Defaults to the current line. */
function readRange(
  source: string,
  text: VimText,
): { readonly range: Range; readonly rest: string } {
  if (source.startsWith('%')) {
    return { range: [0, text.lines.length - 1], rest: source.slice(1).trim() };
  }
  const found = /^(\d+|[.$])(?:\s*,\s*(\d+|[.$]))?\s*/.exec(source);
  if (found === null) return { range: [text.line, text.line], rest: source };
  const lineOf = (word: string): number => {
    const at = word === '.' ? text.line : word === '$' ? Infinity : Number(word) - 1;
    return Math.max(0, Math.min(at, text.lines.length - 1));
  };
  const first = lineOf(found[1]!);
  const last = found[2] === undefined ? first : lineOf(found[2]);
  return { range: [first, last], rest: source.slice(found[0].length) };
}

/** Implements `:s/old/new/flags`. */
function substitute(
  mark: string,
  rest: string,
  [first, last]: Range,
  text: VimText,
  lastSearch: string,
): ExOutcome {
  const parts = [''];
  for (let at = 0; at < rest.length; at++) {
    if (rest[at] === '\\' && rest[at + 1] === mark) parts[parts.length - 1] += rest[++at]!;
    else if (rest[at] === '\\') parts[parts.length - 1] += rest[at]! + (rest[++at] ?? '');
    else if (rest[at] === mark && parts.length < 3) parts.push('');
    else parts[parts.length - 1] += rest[at]!;
  }
  const [given = '', by = '', flags = ''] = parts;
  const pattern = given === '' ? lastSearch : given;
  const compiled = compilePattern(pattern, flags.includes('i') ? 'i' : '');
  if (compiled === undefined) return { message: `E486: Pattern not found: ${pattern}` };
  let count = 0;
  const places = new Set<number>();
  const changed = text.lines.map((line, at) => {
    if (at < first || at > last) return line;
    let here = 0;
    return compiled.replace(line, ({ groups, text: found }) => {
      if (here++ > 0 && !flags.includes('g')) return found;
      count++;
      charge(0.5 + by.length * (1 + found.length) * COST.scan);
      places.add(at);
      return by.replace(/\\(.)|&/g, (whole, char: string | undefined) => {
        if (whole === '&') return found;
        if (/\d/.test(char!)) return groups[Number(char)] ?? '';
        return char === 'n' || char === 'r' ? '\n' : char!;
      });
    });
  });
  if (count === 0) return { message: `E486: Pattern not found: ${pattern}` };
  text.beginChange();
  const at = changed.findLastIndex((line, index) => line !== text.lines[index]);
  text.lines = changed.flatMap((line) => line.split('\n'));
  text.moveTo(at, 0);
  const lines = `${places.size} line${places.size === 1 ? '' : 's'}`;
  return count > 2 ? { message: `${count} substitutions on ${lines}` } : {};
}
