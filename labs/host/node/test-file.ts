/* Tests one Markdown file for `quorate test`, and prints its findings as they come. */
import { parse } from 'node:path';
import { performance } from 'node:perf_hooks';
import { LabFileError, readLabFile, type MarkdownLab } from '../../markdown/index.ts';
import { isLabFile } from '../../markdown/is-lab-file.ts';
import { normalizeText } from '../../markdown/text.ts';
import { readDocument } from '../markdown/read-document.ts';
import { testLab, type TestReporter } from '../markdown/test-lab.ts';
import { checkUntested } from '../markdown/untested.ts';
import { openSession } from '../open-session.ts';
import type { TestSummary } from '../protocol/lab-file.ts';
import { fromCaller } from './caller-path.ts';
import { describeError, formatFinding, readLabBytes, type Finding } from './read-markdown.ts';

/** Release 0.2.0's. Each earlier one would cost a run, and no numbered release ended on it. */
const OLDEST_SUGGESTED_GENERATION = 6;

export interface FileResult {
  readonly path: string;
  readonly title?: string;
  readonly status: 'passed' | 'failed' | 'skipped';
  /** How long the test took, in real time. */
  readonly seconds: number;
  /** Sums up the commands that didn't run, or that failed partway. */
  readonly caveat?: string | undefined;
  readonly commands?: TestSummary['commands'];
  /** The latest earlier generation on which a file that failed passes. */
  readonly passesOnGeneration?: number | undefined;
  readonly findings: readonly Finding[];
}

export interface TestOptions {
  readonly adaptCall: string;
  readonly print: (text: string) => void;
}

export async function testFile(path: string, options: TestOptions): Promise<FileResult> {
  const startMs = performance.now();
  const result = await judgeFile(path, options);
  return { ...result, seconds: Math.round(performance.now() - startMs) / 1_000 };
}

async function judgeFile(
  path: string,
  { adaptCall, print }: TestOptions,
): Promise<Omit<FileResult, 'seconds'>> {
  const findings: Finding[] = [];
  const add = (finding: Finding): void => {
    findings.push(finding);
    print(`${formatFinding(path, finding)}\n`);
  };
  const reporter: TestReporter = {
    pass: (part) => print(`  ✓ ${part}\n`),
    warn: ({ line, message }) =>
      add({ severity: 'warning', line, message: normalizeText(message) }),
    note: ({ line, message }) => add({ severity: 'note', line, message: normalizeText(message) }),
    fail: (failure) => add(describeError(failure)),
  };
  print(`Testing ${path}\n`);
  try {
    const bytes = readLabBytes(fromCaller(path));
    const file = readWithPathWarnings(bytes, parse(path).name);
    const { title } = file;
    if (!isLabFile(file)) {
      // A warning may say why the commands that the author meant to run weren't found.
      for (const warning of file.warnings) reporter.warn(warning);
      return { path, title, ...judgeText(file, reporter, print), findings };
    }
    const { canAdapt, caveat, commands, counts, hasPassed } = await testLab(
      file,
      reporter,
      openSession,
    );
    print(`  ${counts}\n`);
    if (caveat) print(`  ${caveat}\n`);
    if (canAdapt) print(`  For settings that may fix this, run: ${adaptCall} ${path}\n`);
    const pin = hasPassed || file.isPinned ? undefined : await findPassingGeneration(bytes, file);
    if (pin !== undefined) print(`  ${formatPinAdvice(file.generation, pin)}\n`);
    const status = hasPassed ? 'passed' : 'failed';
    return { path, title, status, caveat, commands, passesOnGeneration: pin, findings };
  } catch (error) {
    const others = error instanceof LabFileError ? error.others : [];
    for (const one of [error, ...others]) add(describeError(one));
    return { path, status: 'failed', findings };
  }
}

/** Which lines are a path's items shows only in the whole document. */
function readWithPathWarnings(bytes: Uint8Array, name: string): MarkdownLab {
  const file = readLabFile(bytes, name);
  if (file.steps.length > 0) return file;

  const reply = readDocument({ name, bytes });
  return 'lab' in reply ? { ...file, warnings: reply.lab.file.warnings } : file;
}

/** A runbook whose blocks are all marked `skip` has nothing to run, but is still a procedure. */
function judgeText(
  file: MarkdownLab,
  reporter: TestReporter,
  print: TestOptions['print'],
): Pick<FileResult, 'status' | 'caveat'> {
  const errors = checkUntested(file).errors.filter(({ line }) => file.skippedLines.includes(line));
  if (errors.length === 0) {
    print('  Skipped: it’s a page of text, with nothing to run.\n');
    return { status: 'skipped' };
  }
  for (const error of errors) reporter.fail?.(error);
  const caveat = 'The procedure wasn’t tested: all of its commands are in `skip` blocks.';
  print(`  ${caveat}\n`);
  return { status: 'failed', caveat };
}

async function findPassingGeneration(
  bytes: Uint8Array,
  file: MarkdownLab,
): Promise<number | undefined> {
  // Without `fail`, a run ends at its first failure.
  const quiet: TestReporter = { pass: () => {}, warn: () => {} };
  for (
    let generation = file.generation - 1;
    generation >= OLDEST_SUGGESTED_GENERATION;
    generation--
  ) {
    try {
      await testLab(readLabFile(bytes, file.title, { generation }), quiet, openSession);
      return generation;
    } catch (error) {
      if (!(error instanceof LabFileError)) throw error;
    }
  }
  return undefined;
}

function formatPinAdvice(latest: number, passing: number): string {
  return `This fails on cluster generation ${latest}, but passes on ${passing}. To stay on that one, add \`clusterGeneration: ${passing}\` to its frontmatter. Check first that the failure isn’t a real mistake in the file.`;
}
