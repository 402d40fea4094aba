/* Reads Markdown files from disk, and words their mistakes as `FILE:LINE: why`. */
import { closeSync, openSync, readSync } from 'node:fs';
import { stripVTControlCharacters } from 'node:util';
import { FILE_BYTES_MAX, LabFileError } from '../../markdown/index.ts';
import { normalizeText } from '../../markdown/text.ts';

const OUTPUT_LINES_MAX = 15;
const LINE_LENGTH_MAX = 500;

const readErrors: Readonly<Record<string, string>> = {
  ENOENT: 'There is no such file.',
  EISDIR: 'This is a folder. Name one Markdown file.',
  EACCES: 'You don’t have permission to read this file.',
};

export function isMarkdownPath(name: string): boolean {
  return /\.(?:mdx?|markdown)$/i.test(name);
}

/** Reads at most one byte past the limit, so that a huge file is refused at once. */
export function readLabBytes(path: string): Uint8Array {
  const descriptor = openSync(path, 'r');
  try {
    const bytes = new Uint8Array(FILE_BYTES_MAX + 1);
    let length = 0;
    for (let count = -1; count !== 0 && length < bytes.length; length += count) {
      count = readSync(descriptor, bytes, length, bytes.length - length, null);
    }
    return bytes.subarray(0, length);
  } finally {
    closeSync(descriptor);
  }
}

export interface Finding {
  readonly severity: 'error' | 'warning' | 'note';
  /** Absent if the file can't be read at all. */
  readonly line?: number;
  readonly message: string;
  /** The last lines that a failed command printed. */
  readonly output?: readonly string[];
}

export function describeError(error: unknown): Finding {
  if (!(error instanceof LabFileError)) {
    const { code = '', message } = error as NodeJS.ErrnoException;
    return { severity: 'error', message: readErrors[code] ?? message };
  }
  const output = normalizeText(stripVTControlCharacters(error.output))
    .split('\n')
    .filter((line) => line.trim() !== '')
    .slice(-OUTPUT_LINES_MAX)
    .map((line) => line.slice(0, LINE_LENGTH_MAX));
  return { severity: 'error', line: error.line, message: normalizeText(error.message), output };
}

export function formatFinding(path: string, finding: Finding): string {
  const { line, message, output = [], severity } = finding;
  const place = line === undefined ? path : `${path}:${line}`;
  const label = severity === 'error' ? '' : `${severity}: `;
  return [`${place}: ${label}${message}`, ...output.map((text) => `    ${text}`)].join('\n');
}

export function formatError(path: string, error: unknown): string {
  return formatFinding(path, describeError(error));
}
