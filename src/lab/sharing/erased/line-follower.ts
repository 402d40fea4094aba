/*
 * Follows one terminal's keys through the shell's line editor, or through the terminal's own
 * editing while a program runs, and finds those that never reached an entered line.
 *
 * Only the lab knows what a completion added, or whether a program took each key as it came. So
 * this may be wrong, and a replay checks it.
 */
import { KEY_MASK, LETTER_MASK, type Erasure } from '../../../../labs/host/protocol/scrub.ts';
import { isUnfinished } from '../make-lab/shell-text.ts';
import { countWord, KeyBuffer, type WordTest } from './key-buffer.ts';
import { joinKeys, maskKeys, type Key } from './keys.ts';

/** The keys that do what a more common one does. */
const SYNONYMS: Readonly<Record<string, string>> = {
  '\n': '\r',
  '\b': '\x7f',
  '\x1b\b': '\x1b\x7f',
  '\x1b[3~': '\x04',
  '\x1b[A': '\x10',
  '\x1b[B': '\x0e',
  '\x1b[C': '\x06',
  '\x1b[D': '\x02',
  '\x1b[H': '\x01',
  '\x1b[1~': '\x01',
  '\x1b[F': '\x05',
  '\x1b[4~': '\x05',
  '\x1b[1;5C': '\x1bf',
  '\x1b[1;3C': '\x1bf',
  '\x1b[1;5D': '\x1bb',
  '\x1b[1;3D': '\x1bb',
  '\x1b[3;5~': '\x1bd',
};
/** A terminal edits with these by itself. Ctrl-E comes before the Ctrl-U of a *Run* button. */
const TERMINAL_KEYS = new Set(['\r', '\x03', '\x05', '\x15', '\x17', '\x7f']);
/** A program that ends on this many characters, such as a pager's `q`, has read them. */
const QUIT_KEYS_MAX = 2;
/** Stands for a line from the history. Any length will do that the cursor is unlikely to cross. */
const RECALLED: readonly Key[] = Array.from({ length: 200 }, (_, offset) => ({
  at: -1,
  offset,
  text: offset % 8 === 0 ? ' ' : '?',
  isText: true,
  isAtPrompt: true,
}));
/** The shell decides by these whether to ask for another line, so they can't be masked. */
const SYNTAX = /['"`\\(){}<|&$;\s]|<<-|(?<!\S)(?:for|while|until|if|then|else|do|case|in)(?!\S)/g;
/** How many characters of a command are compared with the record, which shortens long ones. */
const COMPARED_CHARACTERS = 100;

const isNotBlank: WordTest = (text) => !/\s/.test(text);
const isLetter: WordTest = (text) => /[\p{L}\p{N}]/u.test(text);

interface Line {
  readonly typed: Key[];
  isDoubtful: boolean;
  hasWordKeys: boolean;
}

export class LineFollower {
  readonly #ranLines: ReadonlySet<string>;
  readonly #lines: Line[] = [];
  /** The keys that a shell or a program was given. */
  readonly #used = new Set<Key>();
  readonly #cancelled: Erasure[] = [];
  #buffer = new KeyBuffer();
  #killed: Key[] = [];
  #wasKilling = false;
  /** How far back in the history the line is, and the edits that were left at each place. */
  #depth = 0;
  #drafts = new Map<number, KeyBuffer>();
  #search: Key[] | undefined;
  /** The keys before the cursor at each Tab. Backspace may have erased its completion instead. */
  #completed: Key[] = [];
  /** The lines entered since a command last ran. */
  #entered: Key[][] = [];
  #previous: Key | undefined;

  /** @param ranLines the command lines in the record's results */
  constructor(ranLines: readonly string[]) {
    this.#ranLines = new Set(ranLines.map((line) => line.slice(0, COMPARED_CHARACTERS)));
    this.#startLine();
  }

  press(key: Key): void {
    const previous = this.#previous;
    this.#previous = key;
    const isAfterProgram = key.isAtPrompt && previous?.isAtPrompt === false;
    const { before } = this.#buffer;
    if (isAfterProgram && before.length > 0 && before.length <= QUIT_KEYS_MAX) this.#endLine();
    if (!key.isAtPrompt) this.#entered = [];

    const isAlt = key.isAtPrompt && previous?.isAtPrompt && previous.text === '\x1b';
    if (key.isText && !isAlt) {
      this.#wasKilling = false;
      this.#line.typed.push(key);
      (this.#search ?? this.#buffer.before).push(key);
      return;
    }

    const text = isAlt ? `\x1b${key.text}` : key.text.replace('\x1bO', '\x1b[');
    const name = SYNONYMS[text] ?? text;
    if (!key.isAtPrompt && !TERMINAL_KEYS.has(name)) this.#endLine();
    else if (!this.#maybeSearch(name) && name !== '\x1b') this.#edit(name, key.isAtPrompt);
  }

  /** Call after the last key. A line that's still being typed hasn't been erased. */
  finish(): Erasure[] {
    this.#endLine();
    const erasures = this.#lines.flatMap(({ hasWordKeys, isDoubtful, typed }) =>
      [true, false].map((isAtPrompt) => {
        const erased = typed.filter((key) => key.isAtPrompt === isAtPrompt && !this.#used.has(key));
        const masks = maskKeys(erased, hasWordKeys ? maskKeepingWords : undefined);
        return { masks, isDoubtful: isDoubtful || !isAtPrompt };
      }),
    );
    return [...erasures, ...this.#cancelled].filter(({ masks }) => masks.length > 0);
  }

  get #line(): Line {
    return this.#lines.at(-1)!;
  }

  /** Returns true if the key belongs to a search of the history. */
  #maybeSearch(name: string): boolean {
    if (name === '\x12') this.#search ??= [];
    if (this.#search === undefined) return false;
    this.#line.isDoubtful = true;
    if (name === '\x7f') this.#search.pop();
    if (name === '\x7f' || name === '\x12') return true;

    if (name !== '\x03' && name !== '\x07') this.#use(this.#search);
    this.#search = undefined;
    return false;
  }

  #edit(name: string, isAtPrompt: boolean): void {
    const buffer = this.#buffer;
    const wasKilling = this.#wasKilling;
    const kill = (back: Key[], forward: Key[] = []): void => {
      this.#killed = [...back, ...(wasKilling ? this.#killed : []), ...forward];
      this.#wasKilling = true;
    };
    const countIn = (side: Key[], isWord: WordTest): number => {
      this.#line.hasWordKeys = true;
      return countWord(side, isWord);
    };
    const bindings: Record<string, () => unknown> = {
      '\r': () => this.#enter(isAtPrompt),
      '\t': () => this.#complete(),
      '\x01': () => buffer.moveBack(Infinity),
      '\x02': () => buffer.moveBack(1),
      '\x03': () => this.#cancel(),
      '\x04': () => buffer.cutForward(1),
      '\x05': () => buffer.moveForward(Infinity),
      '\x06': () => buffer.moveForward(1),
      '\x0b': () => kill([], buffer.cutForward(Infinity)),
      '\x0e': () => this.#recall(Math.max(0, this.#depth - 1)),
      '\x10': () => this.#recall(this.#depth + 1),
      '\x15': () => kill(buffer.cutBack(Infinity)),
      '\x17': () => kill(buffer.cutBack(countIn(buffer.before, isNotBlank))),
      '\x19': () => buffer.insert(this.#killed),
      '\x7f': () => buffer.cutBack(1),
      '\x1bb': () => buffer.moveBack(countIn(buffer.before, isLetter)),
      '\x1bf': () => buffer.moveForward(countIn(buffer.after, isLetter)),
      '\x1bd': () => kill([], buffer.cutForward(countIn(buffer.after, isLetter))),
      '\x1b\x7f': () => kill(buffer.cutBack(countIn(buffer.before, isLetter))),
    };
    this.#wasKilling = false;
    if (name === '\x15') this.#completed = [];
    if (name in bindings) bindings[name]!();
    else this.#line.isDoubtful = true;
  }

  #complete(): void {
    this.#completed = [...new Set([...this.#completed, ...this.#buffer.before])];
    this.#line.isDoubtful = true;
  }

  #recall(depth: number): void {
    this.#drafts.set(this.#depth, this.#buffer);
    this.#depth = depth;
    this.#buffer = this.#drafts.get(depth) ?? new KeyBuffer(RECALLED);
    this.#buffer.moveForward(Infinity);
    this.#line.isDoubtful = true;
  }

  #enter(isAtPrompt: boolean): void {
    const { keys } = this.#buffer;
    const text = joinKeys(keys);
    const hasRun = this.#ranLines.has(text.slice(0, COMPARED_CHARACTERS));
    // If the line ran just as it's modelled here, the Tabs completed nothing.
    if (text !== '' && !hasRun) this.#use(this.#completed);
    if (hasRun) this.#entered = [];
    else if (isAtPrompt) this.#entered.push(keys);
    this.#endLine();
  }

  /**
   * Ctrl-C also drops the earlier lines of a command that isn't complete, as after a lone quote.
   */
  #cancel(): void {
    const texts = this.#entered.map(joinKeys);
    const first = texts.findIndex(
      (text, at) => isUnfinished(text) && isUnfinished(texts.slice(at).join('\n')),
    );
    if (first >= 0) {
      const keys = this.#entered.slice(first).flatMap(withoutSyntax);
      this.#cancelled.push({ masks: maskKeys(keys), isDoubtful: true });
    }
    this.#entered = [];
    this.#startLine();
  }

  #endLine(): void {
    this.#use(this.#buffer.keys);
    this.#use(this.#search ?? []);
    this.#startLine();
  }

  #startLine(): void {
    this.#lines.push({ typed: [], isDoubtful: false, hasWordKeys: false });
    this.#buffer = new KeyBuffer();
    this.#depth = 0;
    this.#drafts = new Map();
    this.#search = undefined;
    this.#completed = [];
  }

  #use(keys: readonly Key[]): void {
    for (const key of keys) this.#used.add(key);
  }
}

function maskKeepingWords(text: string): string {
  if (!isNotBlank(text)) return text;
  return isLetter(text) ? LETTER_MASK : KEY_MASK;
}

function withoutSyntax(keys: readonly Key[]): Key[] {
  const initials = keys.map(({ text }) => text[0]).join('');
  const blanked = initials.replace(SYNTAX, (syntax) => ' '.repeat(syntax.length));
  return keys.filter(({ at }, index) => at >= 0 && blanked[index] !== ' ');
}
