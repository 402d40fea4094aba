/* Undoes what editors, wikis and word processors do to a file. */
import { legacyHookDecode } from '#encoding';
import { LabFileError } from './markdown-lab.ts';

export const FILE_BYTES_MAX = 100_000;

/** Decodes UTF-8, or UTF-16 with a byte order mark, which Windows PowerShell writes. */
export function decodeLabFile(bytes: Uint8Array): string {
  if (bytes.length > FILE_BYTES_MAX) {
    throw new LabFileError(1, `The file is over ${FILE_BYTES_MAX / 1_000} kB. Split it into labs.`);
  }
  const text = legacyHookDecode(bytes);
  const invalid = text.search(/[\0\ufffd]/);
  if (invalid === -1) return text;
  const line = text.slice(0, invalid).split('\n').length;
  throw new LabFileError(line, 'This line isn’t UTF-8 text. Save the file as UTF-8.');
}

/** Also removes control characters, so that a file can't send escape sequences to a terminal. */
export function normalizeText(text: string): string {
  return text
    .replaceAll(/\r\n?/g, '\n')
    .replaceAll(/\u001b\[[\d;?]*[@-~]/g, '')
    .replaceAll(/[\u00a0\u2007\u202f]/g, ' ')
    .replaceAll(/[^\P{Cc}\n\t]|[\u00ad\u200b\u200e\u200f\u202a-\u202e\u2060-\u2069\ufeff]/gu, '');
}

/** Text that a shell line keeps as it is: straight quotes, an escaped character or a comment. */
const SHELL_LITERAL = String.raw`'[^']*'|"(?:[^"\\]|\\.)*"|\\.|(?<!\S)#.*`;
/** A quote right after a letter is an apostrophe, so it can't open a pair. */
const CURLY_PAIR = String.raw`[“”„][^“”„]*[“”]|(?<!\p{L})[‘’][^‘’]*[‘’]`;
/** Autocorrect turns the `--` of an option into a dash. */
const OPTION_DASH = String.raw`(?<=\s)[–—](?=[a-zA-Z])[\w-]*`;
const SHELL_TOKEN = new RegExp(`${SHELL_LITERAL}|(${CURLY_PAIR})|(${OPTION_DASH})`, 'gu');

/** Restores the straight quotes and hyphens in one line of shell. */
export function straightenShell(line: string): string {
  return line.replaceAll(SHELL_TOKEN, (token, pair?: string, option?: string) => {
    if (pair !== undefined) return straightenQuotes(pair);
    if (option === undefined) return token;
    return (option.length === 2 ? '-' : '--') + option.slice(1);
  });
}

const YAML_TOKEN = new RegExp(
  String.raw`(?<=^|[:[{,-]) ?(?:'[^'\n]*'|"[^"\n]*")|(?<=^|[ \t]{2}|[:-] |[:[{,] ?)` +
    String.raw`([“”„][^“”„\n]*[“”]|[‘’][^‘’\n]*[‘’])(?= *(?:$|[:,\]}#]))`,
  'gmu',
);

/** Restores the straight quotes around YAML and JSON values, but not those inside a value. */
export function straightenYaml(text: string): string {
  return text.replaceAll(YAML_TOKEN, (token, pair?: string) =>
    pair === undefined ? token : straightenQuotes(pair),
  );
}

function straightenQuotes(text: string): string {
  return text.replaceAll(/[“”„]/g, '"').replaceAll(/[‘’]/g, "'");
}

/** Removes the indentation that all non-blank lines share. */
export function dedent(lines: readonly string[]): string[] {
  const indents = lines.map((line) => line.search(/\S/)).filter((indent) => indent >= 0);
  const shared = indents.reduce((least, indent) => Math.min(least, indent), Infinity);
  return lines.map((line) => line.slice(shared));
}
