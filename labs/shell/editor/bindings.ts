import type { EditBuffer } from './buffer.ts';

/** An action that a key binding asks the editor to take, other than changing the buffer. */
export type EditorAction =
  | 'accept'
  | 'interrupt'
  | 'end'
  | 'clear'
  | 'older'
  | 'newer'
  | 'oldest'
  | 'newest'
  | 'search'
  | 'bell';

/**
 * @param wasKilling Whether the previous key also killed (cut) text.
 * @param lastWord The last word of the previous history entry.
 */
type Binding = (buffer: EditBuffer, wasKilling: boolean, lastWord: string) => EditorAction | void;

const toStart: Binding = (buffer) => buffer.moveTo(0);
const toEnd: Binding = (buffer) => buffer.moveTo(buffer.chars.length);
const left: Binding = (buffer) => buffer.moveTo(buffer.cursor - 1);
const right: Binding = (buffer) => buffer.moveTo(buffer.cursor + 1);
const removeNext: Binding = (buffer) => {
  if (buffer.cursor === buffer.chars.length) return 'bell';
  buffer.deleteTo(buffer.cursor + 1);
  return undefined;
};
const killWord: Binding = (buffer, wasKilling) =>
  buffer.killTo(buffer.wordStart(false), wasKilling);

/** Readline's key bindings in emacs mode. */
export const bindings: Readonly<Record<string, Binding>> = {
  '^A': toStart,
  '^B': left,
  '^C': () => 'interrupt',
  '^D': (buffer, ...rest) => (buffer.chars.length === 0 ? 'end' : removeNext(buffer, ...rest)),
  '^E': toEnd,
  '^F': right,
  '^H': (buffer) => {
    if (buffer.cursor === 0) return 'bell';
    buffer.deleteTo(buffer.cursor - 1);
    return undefined;
  },
  '^K': (buffer, wasKilling) => buffer.killTo(buffer.chars.length, wasKilling),
  '^L': () => 'clear',
  '^M': () => 'accept',
  '^N': () => 'newer',
  '^P': () => 'older',
  '^R': () => 'search',
  '^T': (buffer) => buffer.transpose(),
  '^U': (buffer, wasKilling) => buffer.killTo(0, wasKilling),
  '^W': (buffer, wasKilling) => buffer.killTo(buffer.wordStart(true), wasKilling),
  '^Y': (buffer) => buffer.yank(),
  'M-b': (buffer) => buffer.moveTo(buffer.wordStart(false)),
  'M-f': (buffer) => buffer.moveTo(buffer.wordEnd()),
  'M-d': (buffer, wasKilling) => buffer.killTo(buffer.wordEnd(), wasKilling),
  'M-^H': killWord,
  'M-.': (buffer, _, lastWord) => buffer.insert(lastWord),
  'M-<': () => 'oldest',
  'M->': () => 'newest',
  up: () => 'older',
  down: () => 'newer',
  left,
  right,
  home: toStart,
  end: toEnd,
  delete: removeNext,
};
