import {
  charge,
  COST,
  ITEMS_MAX,
  limitCount,
  limitLength,
  STRING_MAX,
} from '../../cluster/kernel/index.ts';

export interface Position {
  readonly line: number;
  readonly column: number;
}

/** The most recently deleted or yanked text. */
export interface Register {
  readonly text: string;
  /** True for whole lines, which are pasted above or below the current line instead of into it. */
  readonly isWhole: boolean;
}

interface Snapshot extends Position {
  readonly lines: readonly string[];
}

/** How many changes can be undone. */
const UNDO_MAX = 1_000;

/**
 * The buffer and its undo history. There's always at least one line, and the cursor is always
 * within the text. Positions are zero-based, with columns in UTF-16 code units.
 */
export class VimText {
  lines: string[] = [''];
  line = 0;
  column = 0;
  isModified = false;
  register: Register = { text: '', isWhole: false };
  readonly #undoStack: Snapshot[] = [];
  #redoStack: Snapshot[] = [];

  load(text: string): void {
    limitLength(text.length);
    this.lines = text.replace(/\n$/, '').split('\n', ITEMS_MAX + 1);
    limitCount(this.lines.length, 'lines');
    this.moveTo(0, 0);
  }

  get text(): string {
    return `${this.lines.join('\n')}\n`;
  }

  get current(): string {
    return this.lines[this.line]!;
  }

  moveTo(line: number, column: number): void {
    this.line = Math.max(0, Math.min(line, this.lines.length - 1));
    this.column = Math.max(0, Math.min(column, this.current.length));
  }

  /** Saves an undo snapshot. Call it before each change. */
  beginChange(): void {
    this.#undoStack.push(this.#snapshot());
    charge(this.lines.length * COST.copy);
    // Each snapshot copies the whole buffer, so keep fewer snapshots of a large file.
    const fitting = Math.ceil((2 * STRING_MAX) / (lengthOf(this.lines) + 8 * this.lines.length));
    while (this.#undoStack.length > Math.min(UNDO_MAX, fitting)) this.#undoStack.shift();
    this.#redoStack = [];
    this.isModified = true;
  }

  /** Undoes (`isBack`) or redoes one change. Returns false if there is none. */
  undoOrRedo(isBack: boolean): boolean {
    const [from, to] = isBack
      ? [this.#undoStack, this.#redoStack]
      : [this.#redoStack, this.#undoStack];
    const moment = from.pop();
    if (moment === undefined) return false;
    to.push(this.#snapshot());
    this.lines = [...moment.lines];
    this.moveTo(moment.line, moment.column);
    return true;
  }

  insert(text: string): void {
    const { column, current } = this;
    const pieces = (current.slice(0, column) + text).split('\n');
    const last = pieces.at(-1)!;
    pieces[pieces.length - 1] = last + current.slice(column);
    if (pieces.length === 1) this.lines[this.line] = pieces[0]!;
    else this.#replaceLines(this.line, 1, pieces);
    this.moveTo(this.line + pieces.length - 1, last.length);
  }

  /** Cuts the text from `from` up to, but not including, `to`. */
  cut(from: Position, to: Position): void {
    this.copy(from, to);
    const rest =
      this.lines[from.line]!.slice(0, from.column) + this.lines[to.line]!.slice(to.column);
    this.lines.splice(from.line, to.line - from.line + 1, rest);
    this.moveTo(from.line, from.column);
  }

  copy(from: Position, to: Position): void {
    const lines = this.lines.slice(from.line, to.line + 1);
    lines[lines.length - 1] = lines.at(-1)!.slice(0, to.column);
    lines[0] = lines[0]!.slice(from.column);
    this.register = { text: lines.join('\n'), isWhole: false };
  }

  copyLines(first: number, last: number): void {
    const text = this.lines.slice(first, last + 1).join('\n');
    this.register = { text, isWhole: true };
  }

  cutLines(first: number, last: number): void {
    this.copyLines(first, last);
    this.lines.splice(first, last - first + 1);
    if (this.lines.length === 0) this.lines.push('');
    this.moveTo(first, 0);
    this.moveTo(this.line, indentOf(this.current));
  }

  paste(isBefore: boolean, count: number): void {
    const { isWhole, text } = this.register;
    limitLength(lengthOf(this.lines) + Math.max(1, text.length) * count);
    limitCount(this.lines.length + (text.split('\n').length - (isWhole ? 0 : 1)) * count, 'lines');
    if (isWhole) {
      const lines = `${text}\n`.repeat(count).slice(0, -1).split('\n');
      const at = this.line + (isBefore ? 0 : 1);
      this.#replaceLines(at, 0, lines);
      this.moveTo(at, indentOf(this.lines[at]!));
      return;
    }
    if (!isBefore) this.moveTo(this.line, this.column + 1);
    this.insert(text.repeat(count));
    this.moveTo(this.line, this.column - 1);
  }

  #replaceLines(at: number, count: number, lines: readonly string[]): void {
    this.lines = this.lines.slice(0, at).concat(lines, this.lines.slice(at + count));
  }

  #snapshot(): Snapshot {
    const { column, line, lines } = this;
    return { lines: [...lines], line, column };
  }
}

/** The column of the first non-whitespace character. */
export function indentOf(line: string): number {
  return /^\s*/.exec(line)![0].length;
}

function lengthOf(lines: readonly string[]): number {
  return lines.reduce((sum, line) => sum + line.length, 0);
}
