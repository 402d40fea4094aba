/**
 * Parses shell patterns: `*`, `?`, `[…]` and extended globs such as `@(a|b)`. A backslash makes the
 * next character literal, which is how quoted text is represented in a pattern.
 */

import { charge, COST, limitDepth } from '../../cluster/kernel/index.ts';

export interface PatternGroup {
  readonly kind: 'group';
  /** One of `?*+@!`. */
  readonly operator: string;
  readonly choices: readonly (readonly PatternPart[])[];
}

export type PatternPart =
  | { readonly kind: 'star' }
  | { readonly kind: 'character'; accepts(char: string): boolean }
  | PatternGroup;

export function parsePattern(pattern: string, depth = 0): PatternPart[] {
  limitDepth(depth);
  charge(1 + pattern.length / 2);
  const parts: PatternPart[] = [];
  for (let at = 0; at < pattern.length; at++) {
    const char = pattern[at]!;
    const isGroup = '?*+@!'.includes(char) && pattern[at + 1] === '(';
    if (isGroup || char === '[') charge((pattern.length - at) * COST.scan);
    const end = isGroup ? closingParenthesis(pattern, at + 1) : -1;
    const set = char === '[' ? bracket(pattern, at) : undefined;
    if (end > 0) {
      const choices = splitChoices(pattern.slice(at + 2, end)).map((choice) =>
        parsePattern(choice, depth + 1),
      );
      parts.push({ kind: 'group', operator: char, choices });
      at = end;
    } else if (set) {
      parts.push({ kind: 'character', accepts: compileSet(set.source) });
      at = set.end;
    } else if (char === '*') parts.push({ kind: 'star' });
    else if (char === '?') parts.push({ kind: 'character', accepts: () => true });
    else {
      if (char === '\\' && at + 1 < pattern.length) at++;
      const literal = String.fromCodePoint(pattern.codePointAt(at)!);
      parts.push({ kind: 'character', accepts: (other) => other === literal });
      at += literal.length - 1;
    }
  }
  return parts;
}

function compileSet(source: string): (char: string) => boolean {
  try {
    const set = new RegExp(source, 'u');
    return (char) => set.test(char);
  } catch {
    // A reversed range such as [z-a] is empty.
    return () => source.startsWith('[^');
  }
}

/** Whether the pattern contains an unescaped glob metacharacter. */
export function isPattern(pattern: string): boolean {
  return /(^|[^\\])(\\\\)*([*?[]|[+@!]\()/.test(pattern);
}

export function escapePattern(text: string): string {
  return text.replace(/[\\*?[\]()|+@!^-]/g, '\\$&');
}

export function unescapePattern(pattern: string): string {
  return pattern.replace(/\\([^])/g, '$1');
}

function closingParenthesis(text: string, from: number): number {
  let depth = 0;
  for (let at = from; at < text.length; at++) {
    if (text[at] === '\\') at++;
    else if (text[at] === '(') depth++;
    else if (text[at] === ')' && --depth === 0) return at;
  }
  return -1;
}

function splitChoices(body: string): string[] {
  const choices = [''];
  let depth = 0;
  for (const char of body) {
    if (char === '|' && depth === 0) {
      choices.push('');
      continue;
    }
    if (char === '(') depth++;
    if (char === ')') depth--;
    choices[choices.length - 1] += char;
  }
  return choices;
}

const classes: Record<string, string> = {
  alpha: 'a-zA-Z',
  digit: '0-9',
  alnum: 'a-zA-Z0-9',
  upper: 'A-Z',
  lower: 'a-z',
  space: '\\s',
  blank: ' \\t',
  punct: '!-\\/:-@\\[-`{-~',
  xdigit: '0-9A-Fa-f',
  cntrl: '\\x00-\\x1f\\x7f',
  print: '\\x20-\\x7e',
  graph: '\\x21-\\x7e',
};

/** Parses the `[…]` that starts at `from`. Returns undefined if it isn't closed. */
function bracket(pattern: string, from: number): { source: string; end: number } | undefined {
  let at = from + 1;
  const isNegated = pattern[at] === '!' || pattern[at] === '^';
  if (isNegated) at++;
  let set = '';
  for (let first = true; at < pattern.length; at++, first = false) {
    const char = pattern[at]!;
    if (char === ']' && !first) return { source: `[${isNegated ? '^' : ''}${set}]`, end: at };
    const named = char === '[' ? /^\[:(\w+):\]/.exec(pattern.slice(at)) : null;
    if (named) {
      set += classes[named[1]!] ?? '';
      at += named[0].length - 1;
    } else if (char === '\\' && at + 1 < pattern.length) {
      set += setLiteral(pattern[++at]!);
    } else set += char === '-' ? '-' : setLiteral(char);
  }
  return undefined;
}

function setLiteral(char: string): string {
  return /[\\\]^[/-]/.test(char) ? `\\${char}` : char;
}
