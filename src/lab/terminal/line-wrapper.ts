/*
 * Wraps commands, errors and logs at the visible width while tables stay whole.
 *
 * A terminal has only one width, so ours is wider than its viewport and this filter breaks every
 * line that isn't a table row. Programs still see the wide terminal. Their output doesn't depend on
 * the reader's screen, and the cursor movements of the shell's line editor are translated here.
 * A narrow terminal would show too little of a table, so there table-folder.ts breaks those too.
 */
/* oxlint-disable no-control-regex */
import { TableFolder } from './table-folder.ts';
import { isTableRow } from './table-row.ts';

/** The terminal width reported to programs. `crictl ps` needs 188 columns. */
export const TTY_COLUMNS = 190;

const CSI = '\x1b[';
/**
 * Overflows the right margin with two spaces and erases the first. Unlike a newline, this makes
 * xterm.js treat both rows as one line, so a copied token or command stays in one piece.
 */
const SOFT_WRAP = `${CSI}999G  ${CSI}A${CSI}999G${CSI}X${CSI}B\r`;

const TOKEN =
  /\x1b\[[0-?]*[ -/]*[@-~]|\x1b\][^\x07\x1b]*\x07|\x1b[ -/]*[0-~]|\r{0,2}\n|[^\0-\x1f]+|[^]/g;
const UNFINISHED = /\x1b(?:\[[0-?]{0,32})?$/;
const ESCAPES = /\x1b\[[0-?]*[ -/]*[@-~]/g;
const PLAIN_LINE = /([^\0-\x1f]+)\r*\n/y;
const ASCII = /^[ -~]*$/;
const WIDE =
  /[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\uff00-\uff60\u{20000}-\u{3fffd}]/u;

/** A longer word is split instead of moving to the next row. */
const WORD_MAX = 40;
/** How many lines of one command the cursor can move back through. */
const LINES_MAX = 1_000;
/** Enough of a line to recognize a table. */
const SAMPLE_LENGTH = 400;

export class LineWrapper {
  /** Where lines wrap. Must be less than the emulator's width. */
  width = 80;
  /** Whether tables have to fit `width` too. */
  foldsTables = false;
  #folder = new TableFolder();
  /** For each line the cursor can reach, the columns at which its screen rows start. */
  #lines: number[][] = [[0]];
  #line = 0;
  #row = 0;
  #column = 0;
  #hasMoved = false;
  #isEditing = false;
  #isFullScreen = false;
  /** The start of the current line, used to decide whether it's a table row, and that decision. */
  #sample = '';
  #isTable: boolean | undefined;
  #unfinished = '';

  /** Converts a chunk of program output to what the emulator should draw. */
  write(chunk: string): string {
    const all = this.#unfinished + chunk;
    this.#unfinished = UNFINISHED.exec(all.slice(-40))?.[0] ?? '';
    const text = all.slice(0, all.length - this.#unfinished.length);
    let output = '';
    let tableEnd = 0;
    for (const { 0: token, index } of text.matchAll(TOKEN)) {
      if (index < tableEnd) continue;
      const table = this.#canFold ? readTable(text, index) : undefined;
      if (table) {
        output += this.#printTable(table.lines);
        tableEnd = table.end;
      } else if (token.startsWith(`${CSI}?`)) output += this.#setMode(token);
      else if (this.#isFullScreen) output += token;
      else if (token < ' ') output += this.#control(token);
      else output += this.#print(token, text.slice(index, index + SAMPLE_LENGTH));
    }
    return output;
  }

  get #starts(): number[] {
    return this.#lines[this.#line]!;
  }

  get #room(): number {
    return this.width - (this.#column - this.#starts[this.#row]!);
  }

  get #canFold(): boolean {
    return this.foldsTables && this.#column === 0 && !this.#isEditing && !this.#isFullScreen;
  }

  #printTable(lines: readonly string[]): string {
    let output = '';
    for (const rows of this.#folder.fold(lines, this.width)) {
      for (const [at, row] of rows.entries()) {
        if (at > 0) output += this.#breakRow();
        output += this.#wrap(row);
      }
      if (rows.length > 0) output += this.#control('\r\n');
    }
    return output;
  }

  #setMode(token: string): string {
    // The shell turns bracketed paste on for as long as it edits a line.
    if (token.includes('?2004')) {
      this.#isEditing = token.endsWith('h');
      this.#folder = new TableFolder();
    }
    if (token.includes('?1049')) this.#isFullScreen = token.endsWith('h');
    return token;
  }

  #control(token: string): string {
    if (this.#isEditing || this.#starts.length > 1) {
      const move = this.#translateMove(token);
      if (move !== undefined) return move;
    }
    if (token.endsWith('\n')) {
      const erase = this.#eraseRest();
      this.#startLine();
      return erase + token;
    }
    if (token === '\r' || /^\x1b(?:c|\[[\d;]*H)/.test(token)) {
      this.#lines = [];
      this.#startLine();
    } else if (token === '\b') this.#column = Math.max(0, this.#column - 1);
    else if (token === '\t') {
      this.#column += 8 - ((this.width - this.#room) % 8);
      if (this.#sample.length < SAMPLE_LENGTH) this.#sample += token;
    }
    return token;
  }

  #translateMove(token: string): string | undefined {
    if (token === '\b') return this.#moveBy(0, -1);
    if (!this.#isEditing) return undefined;
    if (token === '\r') return this.#moveBy(0, -this.#column);
    const [, digits, direction] = /^\x1b\[(\d*)([A-D])$/.exec(token) ?? [];
    if (direction === undefined) return undefined;
    const count = Number(digits || 1) * ('AD'.includes(direction) ? -1 : 1);
    return 'AB'.includes(direction) ? this.#moveBy(count, 0) : this.#moveBy(0, count);
  }

  #moveBy(lines: number, columns: number): string {
    const screenRow = (): number => this.#lines.slice(0, this.#line).flat().length + this.#row;
    const from = screenRow();
    this.#line = Math.max(0, Math.min(this.#line + lines, this.#lines.length - 1));
    this.#column = Math.max(0, this.#column + columns);
    this.#row = this.#starts.findLastIndex((start) => start === 0 || start < this.#column);
    this.#hasMoved = true;
    const down = screenRow() - from;
    const vertical = down === 0 ? '' : `${CSI}${Math.abs(down)}${down < 0 ? 'A' : 'B'}`;
    return `${vertical}${CSI}${this.width - this.#room + 1}G`;
  }

  /**
   * Erases everything after the cursor. The line editor is about to redraw that text, which may
   * wrap differently.
   */
  #eraseRest(): string {
    if (!this.#hasMoved) return '';
    this.#hasMoved = false;
    this.#lines.length = this.#line + 1;
    this.#starts.length = this.#row + 1;
    return `${CSI}J`;
  }

  #startLine(): void {
    if (!this.#isEditing) this.#lines = [];
    if (this.#lines.push([0]) > LINES_MAX) this.#lines.shift();
    this.#line = this.#lines.length - 1;
    this.#row = this.#column = 0;
    this.#hasMoved = false;
    this.#sample = '';
    this.#isTable = undefined;
  }

  #print(text: string, ahead: string): string {
    const erase = this.#eraseRest();
    if (this.#isEditing) return erase + this.#wrap(text);
    const fits = text.length <= this.#room && ASCII.test(text);
    if (!fits && !this.foldsTables) {
      this.#isTable ??= isTableRow(this.#sample + ahead.split('\n', 1)[0]!.replace(ESCAPES, ''));
    }
    if (this.#sample.length < SAMPLE_LENGTH) this.#sample += text.slice(0, SAMPLE_LENGTH);
    if (!fits && !this.#isTable) return erase + this.#wrap(text);
    this.#column += text.length;
    return erase + text;
  }

  #wrap(text: string): string {
    let output = '';
    for (const { 0: word, index } of text.matchAll(/[^ ]+ ?| /g)) {
      const staysWhole = index > 0 && word.length <= Math.min(WORD_MAX, this.width);
      if (staysWhole && word.length > this.#room) output += this.#breakRow();
      for (const character of word) {
        const width = widthOf(character);
        if (this.#isEditing && this.#column + width > TTY_COLUMNS) {
          // The line editor counts on the terminal to wrap here.
          this.#startLine();
          output += SOFT_WRAP;
        } else if (width > this.#room) output += this.#breakRow();
        this.#column += width;
        output += character;
      }
    }
    return output;
  }

  #breakRow(): string {
    if (this.#starts.push(this.#column) > LINES_MAX) this.#starts.splice(1, 1);
    this.#row = this.#starts.length - 1;
    return SOFT_WRAP;
  }
}

/** The whole table rows from `start` on. One with colors or tabs isn't read, and wraps as text. */
function readTable(text: string, start: number): { lines: string[]; end: number } | undefined {
  const lines: string[] = [];
  let end = start;
  for (;;) {
    PLAIN_LINE.lastIndex = end;
    const line = PLAIN_LINE.exec(text)?.[1];
    if (line === undefined || !isTableRow(line)) break;
    lines.push(line.trimEnd());
    end = PLAIN_LINE.lastIndex;
  }
  return lines.length > 0 ? { lines, end } : undefined;
}

function widthOf(character: string): number {
  if (character < '\u0300') return 1;
  if (/[\p{Mn}\p{Cf}]/u.test(character)) return 0;
  return WIDE.test(character) ? 2 : 1;
}
