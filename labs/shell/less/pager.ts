import { charge, COST, limitCount, type WindowSize } from '../../cluster/kernel/index.ts';
import type { Key } from '../editor/keys.ts';
import { reverseVideo } from '../full-screen.ts';
import { compileRegex } from '../regex/index.ts';

export interface PagerOptions {
  readonly isChopped: boolean;
  readonly isNumbered: boolean;
  readonly ignoresCase: boolean;
}

const KEYS = 'Keys in this lab: q, arrows, Space, b, d, u, g, G, /PATTERN, n, N';

/** The pager's buffered text, scroll position and key handling. It scrolls by screen rows. */
export class Pager {
  readonly #size: () => WindowSize;
  readonly #options: PagerOptions;
  readonly #lines: string[] = [];
  /**
   * The screen rows, each with the index of its source line. Lines are wrapped once, as they are
   * read, and aren't rewrapped after a resize.
   */
  readonly #rows: { readonly line: number; readonly text: string }[] = [];
  #partial = '';
  #isComplete = false;
  /** The first visible row. It can be past the rows read so far. */
  #top = 0;
  #left = 0;
  #pattern = '';
  /** The pattern being typed after `/`. */
  #typed: string | undefined;
  #isSearching = false;
  #message = '';

  constructor(size: () => WindowSize, options: PagerOptions) {
    this.#size = size;
    this.#options = options;
  }

  get #height(): number {
    return this.#size().rows - 1;
  }

  get #shownTop(): number {
    return Math.max(0, Math.min(this.#top, this.#rows.length - this.#height));
  }

  get needsMore(): boolean {
    return this.#isSearching || this.#rows.length <= this.#top + this.#height;
  }

  append(text: string): void {
    charge(text.length * COST.scan);
    const lines = (this.#partial + text).split('\n');
    this.#partial = lines.pop()!;
    const firstNew = this.#lines.length;
    for (const line of lines) this.#addLine(line);
    if (this.#isSearching) this.#search(firstNew, 1);
  }

  finish(): void {
    this.#isComplete = true;
    this.append(this.#partial === '' ? '' : '\n');
  }

  /** Returns false when the user quits. */
  press(key: Key): boolean {
    const names = key.kind === 'text' ? [...key.text] : [key.name];
    return names.every((name) => {
      this.#message = '';
      this.#isSearching = false;
      if (this.#typed !== undefined) this.#type(this.#typed, name);
      else if (name === 'q' || name === 'Q') return false;
      else this.#command(name);
      return true;
    });
  }

  render(): string[] {
    const [top, height, { columns }] = [this.#shownTop, this.#height, this.#size()];
    const rows = Array.from({ length: height }, (_, index) => {
      const missing = this.#isComplete ? '~' : '';
      return this.#rows[top + index]?.text.slice(this.#left, this.#left + columns) ?? missing;
    });
    const isAtEnd = this.#isComplete && top + height >= this.#rows.length;
    const status =
      reverseVideo((this.#message || (isAtEnd ? '(END)' : '')).slice(0, columns)) || ':';
    return [...rows, this.#typed === undefined ? status : `/${this.#typed}`.slice(-columns)];
  }

  #addLine(raw: string): void {
    const { isChopped, isNumbered } = this.#options;
    const plain = raw.replace(/\u001b\[[\d;]*m|[\u0000-\u0008\u000b-\u001f]/g, '');
    const line = this.#lines.push(plain) - 1;
    const numbered = isNumbered ? `${String(line + 1).padStart(7)} ${plain}` : plain;
    const text = numbered.replace(/([^\t]*)(\t|$)/g, (_, cell: string, tab: string) =>
      tab ? cell + ' '.repeat(8 - (cell.length % 8)) : cell,
    );
    const width = isChopped ? Infinity : Math.max(1, this.#size().columns);
    for (let at = 0; at === 0 || at < text.length; at += width) {
      limitCount(this.#rows.push({ line, text: text.slice(at, at + width) }), 'lines');
    }
  }

  #command(name: string): void {
    const page = this.#height;
    const moves: readonly (readonly [names: readonly string[], rows: number])[] = [
      [['j', 'down', '^M'], 1],
      [['k', 'up'], -1],
      [[' ', 'f', '^F', 'page-down'], page],
      [['b', '^B', 'page-up'], -page],
      [['d', '^D'], Math.ceil(page / 2)],
      [['u', '^U'], -Math.ceil(page / 2)],
      [['g', '<', 'home'], -Infinity],
      [['G', '>', 'end'], Infinity],
      [['^L', '^C'], 0],
    ];
    const move = moves.find(([names]) => names.includes(name));
    if (move) this.#top = Math.max(0, this.#shownTop + move[1]);
    else if (name === '/') this.#typed = '';
    else if (name === 'n') this.#search(this.#currentLine + 1, 1);
    else if (name === 'N') this.#search(this.#currentLine - 1, -1);
    else if (this.#options.isChopped && (name === 'left' || name === 'right')) {
      const step = Math.floor(this.#size().columns / 2);
      this.#left = Math.max(0, this.#left + (name === 'left' ? -step : step));
    } else this.#message = KEYS;
  }

  get #currentLine(): number {
    return (this.#rows[this.#top] ?? this.#rows[this.#shownTop])?.line ?? 0;
  }

  #type(typed: string, name: string): void {
    if (name === '^M') {
      this.#pattern = typed || this.#pattern;
      this.#typed = undefined;
      this.#search(this.#currentLine, 1);
    } else if (name === '^H') this.#typed = typed ? typed.slice(0, -1) : undefined;
    else this.#typed = [...name].length === 1 ? typed + name : undefined;
  }

  #search(from: number, step: 1 | -1): void {
    const isFolded = this.#options.ignoresCase && this.#pattern === this.#pattern.toLowerCase();
    const regex = compileRegex(this.#pattern, 'lenient');
    this.#isSearching = false;
    if ('error' in regex) {
      this.#message = 'Invalid pattern';
      return;
    }
    for (let at = from; at >= 0 && at < this.#lines.length; at += step) {
      if (!regex.test(isFolded ? this.#lines[at]!.toLowerCase() : this.#lines[at]!)) continue;
      this.#top = this.#rows.findIndex(({ line }) => line === at);
      return;
    }
    this.#isSearching = step === 1 && !this.#isComplete;
    if (!this.#isSearching) this.#message = 'Pattern not found';
  }
}
