import { RE2JS, RE2JSSyntaxException } from 're2js';
import { charge } from '../../cluster/kernel/index.ts';
import {
  canMatchEmpty,
  type Atom,
  type RegexNode,
  type Repeat,
  type RegexSyntax,
} from './syntax.ts';

/** Returns the start and end of each group in the first match, with -1 for an unused group. */
export type LinearSearch = (text: string, from: number) => readonly number[] | undefined;

/** Thrown if RE2 lacks a construct or gives it a different meaning. */
class Unsupported extends Error {}

/** JavaScript's `\s`. RE2's has only the ASCII characters. */
const SPACES =
  '\\t-\\r \\xa0\\x{1680}\\x{2000}-\\x{200a}\\x{2028}\\x{2029}\\x{202f}\\x{205f}\\x{3000}\\x{feff}';

/** The cost of compiling a pattern, in work units. */
const COMPILE_WORK = 100;

/** Escapes that mean the same in RE2 and JavaScript. */
const SHARED_ESCAPE = /^\\(?:[dDwWfnrtv!-/:-@[-`{-~]|x..)$/;

/** Compiles a pattern with RE2. Returns undefined if it needs the backtracker. */
export function compileLinear({ names, root }: RegexSyntax): LinearSearch | undefined {
  let compiled: RE2JS;
  try {
    const source = format(root);
    // Each Unicode property costs extra to compile, because it expands to hundreds of ranges.
    charge(source.length + source.split('\\p').length * COMPILE_WORK);
    compiled = RE2JS.compile(source);
  } catch (error) {
    if (error instanceof Unsupported || error instanceof RE2JSSyntaxException) return undefined;
    throw error;
  }
  return (text, from) => {
    const matcher = compiled.matcher(text);
    if (!matcher.find(from)) return undefined;
    const spans: number[] = [];
    for (const group of names.keys()) spans.push(matcher.start(group), matcher.end(group));
    return spans;
  };
}

function format(node: RegexNode): string {
  switch (node.kind) {
    case 'character':
      return node.flags.includes('i') ? `(?i:${formatCharacter(node)})` : formatCharacter(node);
    case 'anchor':
      // In multiline mode, RE2 and JavaScript disagree on which characters end a line.
      if (node.flags.includes('m')) throw new Unsupported();
      return node.source;
    case 'sequence':
      return node.parts.map(format).join('');
    case 'choice':
      return `(?:${node.parts.map(format).join('|')})`;
    case 'group':
      return `(${format(node.body)})`;
    case 'repeat':
      return formatRepeat(node);
    case 'look':
    case 'reference':
      throw new Unsupported();
  }
}

function formatRepeat({ body, groups, isLazy, max, min }: Repeat): string {
  // Unlike JavaScript, RE2 accepts an empty iteration and keeps captures from earlier ones.
  const hasInnerGroups = groups.length > (body.kind === 'group' ? 1 : 0);
  if (canMatchEmpty(body) || (hasInnerGroups && max > 1)) throw new Unsupported();
  return `(?:${format(body)}){${min},${max === Infinity ? '' : max}}${isLazy ? '?' : ''}`;
}

function formatCharacter({ flags, source }: Atom): string {
  if (source === '[^]' || (source === '.' && flags.includes('s'))) return '(?s:.)';
  if (source === '.') return '[^\\n\\r\\x{2028}\\x{2029}]';
  if (source === '\\S') return `[^${SPACES}]`;
  // Without the `u` flag, an atom can be half of a surrogate pair.
  if (source === '[]' || /\p{Cs}/u.test(source)) throw new Unsupported();
  // RE2 folds the case of a range one character at a time, which is slow for wide ranges.
  if (flags.includes('i') && /-\P{ASCII}/u.test(source)) throw new Unsupported();
  const members = source.startsWith('[') ? source.slice(1, -1) : source;
  const translated = members.replace(/\\(?:p\{\w+\}|x[\da-fA-F]{2}|[^])|[[\]:]/g, (token) => {
    if (token.length === 1) return `\\${token}`;
    if (token === '\\s' && !/-\\s|\\s-./.test(members)) return SPACES;
    if (SHARED_ESCAPE.test(token) || (token.startsWith('\\p{') && flags === 'u')) return token;
    throw new Unsupported();
  });
  return `[${translated}]`;
}
