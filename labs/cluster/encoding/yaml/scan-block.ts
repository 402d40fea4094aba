import type { Cursor } from './cursor.ts';

/** The indicators that follow `|` or `>`. */
interface Header {
  /** `-` strips trailing newlines, and `+` keeps them all. */
  readonly chomping: string;
  /** The explicit indentation indicator, or 0 to detect it from the first line. */
  readonly increment: number;
}

/** Scans a block scalar, which starts with `|` or `>`. `parent` is the parent's indentation. */
export function scanBlock(cursor: Cursor, parent: number): string {
  const isLiteral = cursor.take() === '|';
  const { chomping, increment } = scanHeader(cursor);
  const indent = { column: increment > 0 ? Math.max(parent, 0) + increment : 0 };
  let text = '';
  let lineEnd = '';
  let empty = scanEmpty(cursor, indent, parent);
  let wasBlank = false;
  while (cursor.column === indent.column && cursor.peek() !== '') {
    const isBlank = cursor.isBlank();
    const folds = !isLiteral && !wasBlank && !isBlank && lineEnd === '\n';
    text += folds ? (empty === '' ? ' ' : '') : lineEnd;
    text += empty;
    wasBlank = isBlank;
    while (cursor.peek() !== '' && !cursor.isBreak()) text += cursor.take();
    lineEnd = cursor.isBreak() ? cursor.takeBreak() : '';
    empty = scanEmpty(cursor, indent, parent);
  }
  if (chomping === '-') return text;
  return text + lineEnd + (chomping === '+' ? empty : '');
}

function scanHeader(cursor: Cursor): Header {
  let chomping = '';
  let increment = 0;
  for (let part = 0; part < 2; part++) {
    const char = cursor.peek();
    if (chomping === '' && (char === '+' || char === '-')) chomping = cursor.take();
    else if (increment === 0 && /^\d$/.test(char)) {
      if (char === '0') throw cursor.fault('found an indentation indicator equal to 0');
      increment = Number(cursor.take());
    }
  }
  cursor.skipBlanks();
  cursor.skipComment();
  if (cursor.isBreak()) cursor.takeBreak();
  else if (cursor.peek() !== '') throw cursor.fault('did not find expected comment or line break');
  return { chomping, increment };
}

/** Skips empty lines and the next line's indentation. Sets `indent` if it isn't known yet. */
function scanEmpty(cursor: Cursor, indent: { column: number }, parent: number): string {
  const isBefore = (): boolean => indent.column === 0 || cursor.column < indent.column;
  let text = '';
  let widest = 0;
  for (;;) {
    while (isBefore() && cursor.peek() === ' ') cursor.take();
    widest = Math.max(widest, cursor.column);
    if (isBefore() && cursor.peek() === '\t') {
      throw cursor.fault('found a tab character where an indentation space is expected');
    }
    if (!cursor.isBreak()) break;
    text += cursor.takeBreak();
  }
  if (indent.column === 0) indent.column = Math.max(widest, parent + 1, 1);
  return text;
}
