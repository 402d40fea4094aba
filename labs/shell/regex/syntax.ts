import { limitDepth } from '../../cluster/kernel/index.ts';

/** A part that never backtracks: one character (`a`, `.`, `[a-z]`) or an anchor (`^`, `\b`). */
export interface Atom {
  readonly kind: 'character' | 'anchor';
  readonly source: string;
  readonly flags: string;
}

export interface Repeat {
  readonly kind: 'repeat';
  readonly body: RegexNode;
  readonly min: number;
  readonly max: number;
  readonly isLazy: boolean;
  /** The capture groups inside the body. */
  readonly groups: readonly number[];
}

export type RegexNode =
  | Atom
  | Repeat
  | { readonly kind: 'sequence' | 'choice'; readonly parts: readonly RegexNode[] }
  | { readonly kind: 'group'; readonly body: RegexNode; readonly index: number }
  | { readonly kind: 'reference'; readonly group: number | string; readonly ignoresCase: boolean }
  | {
      readonly kind: 'look';
      readonly body: RegexNode;
      readonly isBehind: boolean;
      readonly isNegated: boolean;
    };

export interface RegexSyntax {
  readonly root: RegexNode;
  /** One entry per capture group, starting with group 0 for the whole match. */
  readonly names: readonly (string | undefined)[];
}

const QUANTIFIER = /(?:([*+?])|\{(\d+)(?:,(\d*))?\})(\?)?/y;
const CHARACTER = /\[(?:[^\]\\]|\\[^])*\]|\\(?:x[\da-fA-F]{2}|u[\da-fA-F]{4}|c[a-zA-Z]|[^])|[^]/y;
const UNICODE_CHARACTER = /\\[pPu]\{[^}]*\}|\\u[dD][89abAB]..\\u[dD][c-fC-F]..|[^\0-\uffff]/uy;
const OCTAL_ESCAPE = /\\(?:[0-3][0-7]{0,2}|[4-7][0-7]?)/y;
const GROUP_OR_ESCAPED = /\\[^]|\[(?:[^\]\\]|\\[^])*\]|\((?:\?<(?![=!])([^>]+)>|(?!\?))/g;

/**
 * Parses JavaScript's regular expression syntax.
 * @throws SyntaxError if the pattern is invalid.
 */
export function parseRegex(source: string, flags: string): RegexSyntax {
  // Constructing a RegExp validates the pattern without running it.
  RegExp(source, flags);
  const groups = [...source.matchAll(GROUP_OR_ESCAPED)].filter(([text]) => text.startsWith('('));
  const names = [undefined, ...groups.map(([, name]) => name)];
  return { root: new Parser(source, names).choice(flags, 0), names };
}

export function canMatchEmpty(node: RegexNode): boolean {
  if (node.kind === 'sequence') return node.parts.every(canMatchEmpty);
  if (node.kind === 'choice') return node.parts.some(canMatchEmpty);
  if (node.kind === 'group') return canMatchEmpty(node.body);
  if (node.kind === 'repeat') return node.min === 0 || canMatchEmpty(node.body);
  return node.kind !== 'character';
}

class Parser {
  readonly #source: string;
  readonly #names: RegexSyntax['names'];
  #at = 0;
  #nextGroup = 1;

  constructor(source: string, names: RegexSyntax['names']) {
    this.#source = source;
    this.#names = names;
  }

  /** Reads through the closing parenthesis, or to the end of the pattern. */
  choice(flags: string, depth: number): RegexNode {
    limitDepth(depth);
    const choices: RegexNode[][] = [[]];
    while (!this.#take(/\)|$/y)) {
      if (this.#take(/\|/y)) choices.push([]);
      else choices.at(-1)!.push(this.#repeat(flags, depth));
    }
    const sequences = choices.map((parts): RegexNode => ({ kind: 'sequence', parts }));
    return sequences.length === 1 ? sequences[0]! : { kind: 'choice', parts: sequences };
  }

  #repeat(flags: string, depth: number): RegexNode {
    const first = this.#nextGroup;
    const body = this.#take(/\(/y)
      ? this.#group(flags, depth + 1)
      : (this.#reference(flags) ?? this.#atom(flags));
    const quantifier = this.#take(QUANTIFIER);
    if (!quantifier) return body;
    const [, sign, from, to = from, lazy] = quantifier;
    const min = sign === '+' ? 1 : Number(from ?? 0);
    const max = sign === '?' ? 1 : to ? Number(to) : Infinity;
    const groups = Array.from({ length: this.#nextGroup - first }, (_, at) => first + at);
    return { kind: 'repeat', body, min, max, isLazy: lazy !== undefined, groups };
  }

  #group(flags: string, depth: number): RegexNode {
    const look = this.#take(/\?(<?)([=!])/y);
    if (look) {
      const body = this.choice(flags, depth);
      return { kind: 'look', body, isBehind: look[1] === '<', isNegated: look[2] === '!' };
    }
    const modifiers = this.#take(/\?([ims]*)-?([ims]*):/y);
    if (modifiers) {
      const [, added = '', removed = ''] = modifiers;
      const inner = [...new Set(flags + added)].filter((flag) => !removed.includes(flag));
      return this.choice(inner.join(''), depth);
    }
    this.#take(/\?<[^>]+>/y);
    const index = this.#nextGroup++;
    return { kind: 'group', index, body: this.choice(flags, depth) };
  }

  #reference(flags: string): RegexNode | undefined {
    const found = this.#take(/\\(?:([1-9]\d*)|k<([^>]+)>)/y);
    if (!found) return undefined;
    const group = found[2] ?? Number(found[1]);
    if (typeof group === 'string' ? this.#names.includes(group) : group < this.#names.length) {
      return { kind: 'reference', group, ignoresCase: flags.includes('i') };
    }
    // Without the `u` flag, a reference to a missing group is an ordinary escape.
    this.#at = found.index;
    return undefined;
  }

  #atom(flags: string): Atom {
    const anchor = this.#take(/[$^]|\\[bB]/y);
    if (anchor) return { kind: 'anchor', source: anchor[0], flags };
    const special = flags.includes('u') ? UNICODE_CHARACTER : OCTAL_ESCAPE;
    const [source] = this.#take(special) ?? this.#take(CHARACTER)!;
    return { kind: 'character', source, flags };
  }

  #take(token: RegExp): RegExpExecArray | null {
    token.lastIndex = this.#at;
    const found = token.exec(this.#source);
    if (found) this.#at = token.lastIndex;
    return found;
  }
}
