/**
 * Matches shell patterns by tracking every position that a match can have reached. A regular
 * expression would backtrack exponentially on a pattern like `*a*a*a*a*b`.
 */
import { charge, COST, limitLength } from '../../cluster/kernel/index.ts';
import { parsePattern, type PatternGroup, type PatternPart } from './pattern.ts';

/** Offsets into the text, in ascending order. */
type Positions = readonly number[];
type Pattern = readonly PatternPart[];

/** True if the whole text matches. */
export function matchesPattern(text: string, pattern: string): boolean {
  const chars = charactersOf(text);
  return advance(parsePattern(pattern), chars, [0]).at(-1) === chars.length;
}

/** Implements `${x#pattern}` and its `##`, `%` and `%%` variants. */
export function removeMatch(text: string, pattern: string, operator: string): string {
  const chars = charactersOf(text);
  const isPrefix = operator.startsWith('#');
  const lengths = matchLengths(parsePattern(pattern), chars, isPrefix);
  const length = lengths.at(operator.length === 2 ? -1 : 0) ?? 0;
  return (isPrefix ? chars.slice(length) : chars.slice(0, chars.length - length)).join('');
}

/** Implements `${x/pattern/by}` and its `//`, `/#` and `/%` variants. */
export function replaceMatch(text: string, pattern: string, by: string, operator: string): string {
  if (pattern === '') return text;
  const parts = parsePattern(pattern);
  const chars = charactersOf(text);
  if (operator === '/#' || operator === '/%' || text === '') {
    const length = matchLengths(parts, chars, operator === '/#').at(-1);
    if (length === undefined) return text;
    if (operator === '/#') return by + chars.slice(length).join('');
    return chars.slice(0, chars.length - length).join('') + by;
  }
  // One backward pass finds where matches start, instead of one attempt per position.
  const fromEnd = advance(reverse(parts), chars.toReversed(), range(0, chars.length));
  let result = '';
  let at = 0;
  for (const distance of fromEnd.toReversed()) {
    const start = chars.length - distance;
    if (start < at || start === chars.length) continue;
    result += chars.slice(at, start).join('') + by;
    limitLength(result.length);
    at = advance(parts, chars, [start]).at(-1)!;
    if (operator !== '//') break;
  }
  return result + chars.slice(at).join('');
}

function charactersOf(text: string): string[] {
  charge(text.length * COST.scan * 2);
  return [...text];
}

function matchLengths(parts: Pattern, chars: readonly string[], isPrefix: boolean): Positions {
  return isPrefix ? advance(parts, chars, [0]) : advance(reverse(parts), chars.toReversed(), [0]);
}

function reverse(parts: Pattern): Pattern {
  return parts
    .toReversed()
    .map((part) =>
      part.kind === 'group' ? { ...part, choices: part.choices.map(reverse) } : part,
    );
}

/** Returns the positions where a match can end, given those where it can start. */
function advance(parts: Pattern, chars: readonly string[], starts: Positions): Positions {
  let positions = starts;
  for (const part of parts) {
    if (positions.length === 0) break;
    charge((2 + positions.length) * COST.scan);
    if (part.kind === 'star') positions = range(positions[0]!, chars.length);
    else if (part.kind === 'group') positions = advanceGroup(part, chars, positions);
    else {
      positions = positions
        .filter((at) => at < chars.length && part.accepts(chars[at]!))
        .map((at) => at + 1);
    }
  }
  return positions;
}

function advanceGroup(
  { choices, operator }: PatternGroup,
  chars: readonly string[],
  starts: Positions,
): Positions {
  const once = (from: Positions): Set<number> => {
    const ends = choices.flatMap((choice) => advance(choice, chars, from));
    charge(choices.length + ends.length / 4);
    return new Set(ends);
  };
  const reached = new Set(operator === '?' || operator === '*' ? starts : []);
  if (operator === '!') {
    for (const start of starts) {
      const excluded = once([start]);
      for (const end of range(start, chars.length)) if (!excluded.has(end)) reached.add(end);
    }
    return ascending(reached);
  }
  const repeats = operator === '*' || operator === '+';
  let fresh = starts;
  do {
    fresh = ascending(once(fresh)).filter((end) => !reached.has(end));
    for (const end of fresh) reached.add(end);
    if (!repeats) break;
  } while (fresh.length > 0);
  return ascending(reached);
}

function ascending(positions: ReadonlySet<number>): Positions {
  return [...positions].sort((a, b) => a - b);
}

function range(first: number, last: number): Positions {
  charge((last - first) * COST.scan);
  const positions: number[] = [];
  for (let at = first; at <= last; at++) positions.push(at);
  return positions;
}
