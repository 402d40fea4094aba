/* Opens and tests Markdown labs for the command line. */
import { parse } from 'node:path';
import process from 'node:process';
import { LabFileError, readLabFile, type MarkdownLab } from '../../markdown/index.ts';
import { normalizeText } from '../../markdown/text.ts';
import { compileLab } from '../markdown/index.ts';
import { testLab, type TestReporter } from '../markdown/test-lab.ts';
import { openSession } from '../open-session.ts';
import type { TestSummary } from '../protocol/lab-file.ts';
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
  const isClone = process.env['npm_lifecycle_event'] === 'test:lab';
  const adapt = isClone ? 'npm run -s adapt --' : 'quorate adapt';
  let failed = 0;
  const unproven: string[] = [];
  for (const path of paths) {
    stdout.write(`Testing ${path}\n`);
    const reporter: TestReporter = {
      pass: (part) => stdout.write(`  ✓ ${part}\n`),
      warn: ({ line, message }) =>
        stdout.write(`${path}:${line}: warning: ${normalizeText(message)}\n`),
      note: ({ line, message }) =>
        stdout.write(`${path}:${line}: note: ${normalizeText(message)}\n`),
      fail: (failure) => stdout.write(`${formatError(path, failure)}\n`),
    };
    try {
      const file = readFile(path);
      const summary = await testLab(file, reporter, openSession);
      const { canAdapt, caveat, counts, hasPassed } = summary;
      if (!hasPassed) failed++;
      else if (caveat) unproven.push(path);
      stdout.write(`  ${counts}\n`);
      if (caveat) stdout.write(`  ${caveat}\n`);
      if (canAdapt) stdout.write(`  For settings that may fix this, run: ${adapt} ${path}\n`);
      if (mayNeedPin(file, summary)) stdout.write(`  ${formatPinAdvice(file)}\n`);
    } catch (error) {
      failed++;
      const others = error instanceof LabFileError ? error.others : [];
      for (const one of [error, ...others]) stdout.write(`${formatError(path, one)}\n`);
    }
  }
  // On a line of its own, because scripts match the last one.
  if (unproven.length > 0)
    stdout.write(`\nNo errors, but not shown to work: ${unproven.join(', ')}`);
  stdout.write(`\n${paths.length - failed} passed, ${failed} failed\n`);
  return failed === 0;
}

/** A file with nothing to run fails on every generation. */
function mayNeedPin({ isPinned, setup, steps }: MarkdownLab, summary: TestSummary): boolean {
  const hasRun = setup.length + steps.length + summary.commands.total > 0;
  return !summary.hasPassed && !isPinned && hasRun;
}

function formatPinAdvice({ generation }: MarkdownLab): string {
  return `This ran on cluster generation ${generation}. If it passed on an earlier release, add \`clusterGeneration: ${generation - 1}\` (or lower) to its frontmatter. Check first that the failure isn’t a real mistake in the file.`;
}

function readFile(path: string): MarkdownLab {
  return readLabFile(readLabBytes(fromCaller(path)), parse(path).name);
}
