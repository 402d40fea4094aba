/* Opens and tests Markdown labs for the command line. */
import { parse } from 'node:path';
import process from 'node:process';
import { readLabFile, type MarkdownLab } from '../../markdown/index.ts';
import { normalizeText } from '../../markdown/text.ts';
import { compileLab } from '../markdown/index.ts';
import { testLab, type TestReporter } from '../markdown/test-lab.ts';
import { openSession } from '../open-session.ts';
import type { Lab } from '../session.ts';
import { fromCaller } from './caller-path.ts';
import { formatError, readLabBytes } from './read-markdown.ts';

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
    const reporter: TestReporter = {
      pass: (part) => stdout.write(`  ✓ ${part}\n`),
      warn: ({ line, message }) =>
        stdout.write(`${path}:${line}: warning: ${normalizeText(message)}\n`),
    };
    try {
      await testLab(readFile(path), reporter, openSession);
    } catch (error) {
      failed++;
      stdout.write(`${formatError(path, error)}\n`);
    }
  }
  stdout.write(`\n${paths.length - failed} passed, ${failed} failed\n`);
  return failed === 0;
}

function readFile(path: string): MarkdownLab {
  return readLabFile(readLabBytes(fromCaller(path)), parse(path).name);
}
