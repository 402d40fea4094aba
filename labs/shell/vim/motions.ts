import { charge } from '../../cluster/kernel/index.ts';
import { indentOf, type Position, type VimText } from './text.ts';

/** The destination of a cursor motion. */
export interface Motion extends Position {
  /**
   * How much text an operator covers: whole lines, or up to and including the destination
   * character. If unset, it stops just before that character.
   */
  readonly kind?: 'lines' | 'inclusive';
}

/**
 * Returns the motion for a key, or undefined if it isn't a motion key.
 * @param count The numeric prefix, if one was typed.
 */
export function moveBy(
  key: string,
  text: VimText,
  count: number | undefined,
  page: number,
): Motion | undefined {
  const { column, current, line, lines } = text;
  const times = count ?? 1;
  const lastLine = lines.length - 1;
  const toLine = (to: number): Motion => {
    const at = Math.max(0, Math.min(to, lastLine));
    return { line: at, column: indentOf(lines[at]!), kind: 'lines' };
  };
  switch (key) {
    case 'h':
    case 'left':
    case '\b':
    case '\u007f':
      return { line, column: Math.max(0, column - times) };
    case 'l':
    case 'right':
    case ' ':
      return { line, column: Math.min(current.length, column + times) };
    case 'j':
    case 'down':
      return { line: Math.min(lastLine, line + times), column, kind: 'lines' };
    case 'k':
    case 'up':
      return { line: Math.max(0, line - times), column, kind: 'lines' };
    case '\r':
    case '+':
      return toLine(line + times);
    case '-':
      return toLine(line - times);
    case '0':
    case 'home':
      return { line, column: 0 };
    case '^':
      return { line, column: indentOf(current) };
    case '$':
    case 'end':
      return { line, column: Math.max(0, current.length - 1), kind: 'inclusive' };
    case 'G':
      return toLine(count === undefined ? lastLine : count - 1);
    case '\u0006':
    case 'page-down':
      return toLine(line + page * times);
    case '\u0002':
    case 'page-up':
      return toLine(line - page * times);
    case '\u0004':
      return toLine(line + Math.floor(page / 2));
    case '\u0015':
      return toLine(line - Math.floor(page / 2));
    case 'w':
    case 'W':
    case 'b':
    case 'B':
    case 'e':
    case 'E':
      return overWords(key, text, times);
    default:
      return undefined;
  }
}

/**
 * Implements `w`, `b` and `e`, where a word is a run of word characters or of punctuation. For `W`,
 * `B` and `E`, it's any run of non-whitespace.
 */
function overWords(key: string, { column, line, lines }: VimText, count: number): Motion {
  const word = key === key.toUpperCase() ? /\S+/g : /\w+|[^\w\s]+/g;
  const isEnd = key.toLowerCase() === 'e';
  charge(lines.reduce((sum, text) => sum + 1 + text.length / 4, 0));
  const starts: Position[] = lines.flatMap((text, at) =>
    text === '' && !isEnd
      ? [{ line: at, column: 0 }]
      : [...text.matchAll(word)].map((found) => ({
          line: at,
          column: found.index + (isEnd ? found[0].length - 1 : 0),
        })),
  );
  const isAfter = (spot: Position): boolean =>
    spot.line > line || (spot.line === line && spot.column > column);
  const isBefore = (spot: Position): boolean =>
    spot.line < line || (spot.line === line && spot.column < column);
  if (key.toLowerCase() === 'b') {
    return starts.filter(isBefore).at(-count) ?? { line: 0, column: 0 };
  }
  const last = { line: lines.length - 1, column: lines.at(-1)!.length };
  const found = starts.filter(isAfter)[count - 1] ?? last;
  return isEnd ? { ...found, kind: 'inclusive' } : found;
}

/** Implements `f`, `t`, `F` and `T`. Returns undefined if the character isn't found on the line. */
export function findCharacter(key: string, char: string, text: VimText, count: number) {
  const { column, current, line } = text;
  const isBack = key === 'F' || key === 'T';
  let at = column;
  for (let step = 0; step < count; step++) {
    at = isBack
      ? at === 0
        ? -1
        : current.lastIndexOf(char, at - 1)
      : current.indexOf(char, at + 1);
    if (at < 0) return undefined;
  }
  if (key === 't') at--;
  if (key === 'T') at++;
  return { line, column: at, ...(!isBack && { kind: 'inclusive' as const }) };
}
