import { compileRegex, type Regex } from '../regex/index.ts';
import type { Motion } from './motions.ts';
import type { VimText } from './text.ts';

/** @returns undefined if the pattern is invalid. */
export function compilePattern(pattern: string, flags = ''): Regex | undefined {
  const compiled = compileRegex(pattern, 'basic', flags);
  return 'error' in compiled ? undefined : compiled;
}

/** Finds the next or previous match, wrapping around the ends of the buffer. */
export function search(pattern: string, text: VimText, isBack: boolean): Motion | undefined {
  const compiled = compilePattern(pattern);
  if (compiled === undefined) return undefined;
  const all = text.lines.flatMap((line, at) =>
    [...compiled.findAll(line)].map((found) => ({ line: at, column: found.index })),
  );
  const { column, line } = text;
  if (isBack) {
    const before = all.filter(
      (spot) => spot.line < line || (spot.line === line && spot.column < column),
    );
    return before.at(-1) ?? all.at(-1);
  }
  const behind = all.find(
    (spot) => spot.line > line || (spot.line === line && spot.column > column),
  );
  return behind ?? all[0];
}
