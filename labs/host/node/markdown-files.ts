/* Reads and tests Markdown labs for the command line, and reports mistakes as `FILE:LINE: why`. */
import { closeSync, openSync, readSync } from 'node:fs';
import { parse, resolve } from 'node:path';
import process from 'node:process';
import { stripVTControlCharacters } from 'node:util';
import {
  FILE_BYTES_MAX,
  LabFileError,
  readLabFile,
  type MarkdownLab,
} from '../../markdown/index.ts';
import { normalizeText } from '../../markdown/text.ts';
import { compileLab } from '../markdown/index.ts';
import { testLab } from '../markdown/test-lab.ts';
import type { Lab } from '../session.ts';

const OUTPUT_LINES_MAX = 15;
const LINE_LENGTH_MAX = 500;

const readErrors: Readonly<Record<string, string>> = {
  ENOENT: 'There is no such file.',
  EISDIR: 'This is a folder. Name the files in it, as in FOLDER/*.md.',
  EACCES: 'You don’t have permission to read this file.',
};

export function isMarkdownPath(name: string): boolean {
  return /\.(?:mdx?|markdown)$/i.test(name);
}

/** Returns an error message if the file has a mistake. */
export function loadMarkdownLab(path: string): Lab | string {
  try {
    const lab = compileLab(readFile(path));
    return {
      ...lab,
      *startMarkdown(...args) {
        try {
          return yield* lab.startMarkdown!(...args);
        } catch (error) {
          throw new Error(formatError(path, error), { cause: error });
        }
      },
    };
  } catch (error) {
    return formatError(path, error);
  }
}

/** Tests each file on a new cluster. Returns true if they all pass. */
export async function testMarkdownFiles(paths: readonly string[]): Promise<boolean> {
  const { stdout } = process;
  let failed = 0;
  for (const path of paths) {
    stdout.write(`Testing ${path}\n`);
    try {
      await testLab(readFile(path), {
        pass: (part) => stdout.write(`  ✓ ${part}\n`),
        warn: ({ line, message }) =>
          stdout.write(`${path}:${line}: warning: ${normalizeText(message)}\n`),
      });
    } catch (error) {
      failed++;
      stdout.write(`${formatError(path, error)}\n`);
    }
  }
  stdout.write(`\n${paths.length - failed} passed, ${failed} failed\n`);
  return failed === 0;
}

/** Reads at most one byte past the limit, so that a huge file is refused at once. */
function readFile(path: string): MarkdownLab {
  // npm runs scripts in the project's root, and says where it was called from.
  const descriptor = openSync(resolve(process.env['INIT_CWD'] ?? '.', path), 'r');
  try {
    const bytes = new Uint8Array(FILE_BYTES_MAX + 1);
    let length = 0;
    for (let count = -1; count !== 0 && length < bytes.length; length += count) {
      count = readSync(descriptor, bytes, length, bytes.length - length, null);
    }
    return readLabFile(bytes.subarray(0, length), parse(path).name);
  } finally {
    closeSync(descriptor);
  }
}

function formatError(path: string, error: unknown): string {
  if (!(error instanceof LabFileError)) {
    const { code = '', message } = error as NodeJS.ErrnoException;
    return `${path}: ${readErrors[code] ?? message}`;
  }
  const lines = normalizeText(stripVTControlCharacters(error.output)).split('\n');
  const output = lines.filter((line) => line.trim() !== '').slice(-OUTPUT_LINES_MAX);
  return [
    `${path}:${error.line}: ${normalizeText(error.message)}`,
    ...output.map((line) => `    ${line.slice(0, LINE_LENGTH_MAX)}`),
  ].join('\n');
}
