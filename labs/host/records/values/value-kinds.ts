// Recognizes generated values that a reader copies from the screen into a command or a file.
import { nameAlphabet } from '../../../cluster/api/index.ts';

export interface ValueKind {
  readonly pattern: RegExp;
  /** For an ambiguous pattern, such as a plain number: what must precede the value when typed. */
  readonly typedAfter?: RegExp;
  /** How the value appears in output, if that differs from `pattern`. */
  readonly shown?: RegExp;
  /** The reader may type only the start of the value. */
  readonly isPrefix?: true;
  /** The same text can belong to something else later, or in another run. */
  readonly isReused?: true;
  /** If set, a value can be replaced only by another for which this returns the same string. */
  readonly groupOf?: (value: string) => string;
}

export interface TypedValue {
  readonly kind: ValueKind;
  readonly text: string;
  readonly offset: number;
}

const LONG_HEX = /\b[0-9a-f]{12,}\b/g;
const NUMBER = /(?<![\w.%-])\d{2,}(?![\w.])/g;

/** Where two kinds match the same text, the first wins. */
const kinds: Readonly<Record<string, ValueKind>> = {
  serviceAccountToken: { pattern: /\beyJ[\w-]+\.[\w-]+\.[\w-]+/g },
  bootstrapToken: { pattern: /\b[a-z0-9]{6}\.[a-z0-9]{16}\b/g },
  uid: { pattern: /\b[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}\b/g },
  // Container, member and lease IDs, hashes and keys.
  id: { pattern: LONG_HEX, isPrefix: true },
  shortContainerId: {
    pattern: /(?<![\w-])[0-9a-f]{2,11}(?![\w-])/g,
    typedAfter: /\bcrictl\s[^;|&]*(?<!--tail|--timeout|--name)\s$/,
    shown: LONG_HEX,
    isPrefix: true,
  },
  // Readers put timestamps in the names of backup files.
  timestamp: { pattern: /(?<!\d)(?:20\d\d-?\d\d-?\d\d[-_T]?\d\d(?:[-:]?\d\d){1,2}|1\d{9})(?!\d)/g },
  // Excludes 10.0.0.0/24, because the hosts' addresses are the same in every run.
  ip: {
    pattern: /\b(?!10\.0\.0\.)(?:10|172|192)(?:\.\d{1,3}){2}\.[1-9]\d{0,2}\b/g,
    isReused: true,
  },
  name: {
    pattern: new RegExp(`\\b[a-z0-9][a-z0-9.-]{0,57}-[${nameAlphabet}]{5}(?![\\w-])`, 'g'),
    groupOf: (name) => name.split('-', 1)[0]!,
  },
  pid: {
    pattern: NUMBER,
    typedAfter: /(?:\b(?:kill|ps|wait)\s[^;|&]*|--pid[= ]|\/proc\/|_PID=)$/,
    isReused: true,
  },
  revision: {
    pattern: NUMBER,
    typedAfter: /(?:--rev[= ]|\bcompact(?:ion)?\s+(?:--\S+\s+)*|resource-?version\W{1,4})$/i,
    shown: /(?<=(?:revision|resourceVersion)\W{1,5})\d+|^\d+$/gi,
    isReused: true,
  },
};

/** How many preceding characters `typedAfter` is tested against. */
const LOOK_BEHIND = 80;

/** Finds the values in one typed line, or in one line of a saved file. */
export function findTypedValues(line: string): TypedValue[] {
  // The letter that ends an arrow key's escape sequence isn't part of the next word.
  let rest = line.replace(/\x1b[[O][\d;]*[A-Za-z~]/g, blank);
  const found: TypedValue[] = [];
  for (const kind of Object.values(kinds)) {
    rest = rest.replace(kind.pattern, (text: string, offset: number) => {
      const before = line.slice(Math.max(0, offset - LOOK_BEHIND), offset);
      if (kind.typedAfter?.test(before) === false) return text;
      found.push({ kind, text, offset });
      return blank(text);
    });
  }
  return found;
}

function blank(text: string): string {
  return ' '.repeat(text.length);
}
