// Reads each test file's result from the runners' JSON reports, and summarizes them.
import { posix } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { root } from './project-files.ts';
import { parseShard } from './shards.ts';

export interface FileResult {
  /** Relative to the project root. */
  readonly file: string;
  /** The time spent in its tests, added up over browsers and workers. */
  readonly seconds: number;
  /** The number of its tests that passed. */
  readonly passed: number;
  /** Whether every test ran and passed. */
  readonly hasPassed: boolean;
  /** The title and the error of each test that failed. */
  readonly failures: readonly string[];
}

interface VitestReport {
  readonly testResults: readonly {
    readonly name: string;
    readonly status: string;
    readonly startTime: number;
    readonly endTime: number;
    /** Why the file couldn't be loaded. */
    readonly message?: string;
    readonly assertionResults: readonly {
      readonly status: string;
      readonly title?: string;
      readonly failureMessages?: readonly string[];
    }[];
  }[];
}

interface PlaywrightTest {
  readonly status: string;
  readonly title?: string | undefined;
  readonly results: readonly { readonly duration: number; readonly error?: { stack?: string } }[];
}

interface PlaywrightSuite {
  readonly file: string;
  readonly specs: readonly { readonly title?: string; readonly tests: readonly PlaywrightTest[] }[];
  readonly suites?: readonly PlaywrightSuite[];
}

const SLOWEST_COUNT = 10;
const FAILURES_SHOWN = 20;
const ERROR_MAX_CHARS = 600;

export function readVitestFiles({ testResults }: VitestReport): FileResult[] {
  const shards = testResults.map(
    ({ assertionResults, endTime, message, name, startTime, status }) => ({
      file: parseShard(posix.relative(root, name)).file,
      seconds: (endTime - startTime) / 1_000,
      passed: assertionResults.filter((test) => test.status === 'passed').length,
      hasPassed: status === 'passed',
      failures: assertionResults
        .filter((test) => test.status === 'failed')
        .map(({ failureMessages, title }) => `${title}: ${failureMessages?.[0]}`)
        .concat(message || []),
    }),
  );
  return [...Map.groupBy(shards, ({ file }) => file)].map(([file, parts]) => ({
    file,
    seconds: parts.reduce((sum, { seconds }) => sum + seconds, 0),
    passed: parts.reduce((sum, { passed }) => sum + passed, 0),
    hasPassed: parts.every(({ hasPassed }) => hasPassed),
    failures: parts.flatMap(({ failures }) => failures),
  }));
}

export function readPlaywrightFiles(report: { suites: readonly PlaywrightSuite[] }): FileResult[] {
  return report.suites.map((suite) => {
    const tests = testsOf(suite);
    const runs = tests.flatMap(({ results }) => results);
    const passed = tests.filter(({ status }) => status === 'expected').length;
    return {
      file: `tests/browser/${suite.file}`,
      seconds: runs.reduce((sum, { duration }) => sum + duration, 0) / 1_000,
      passed,
      hasPassed: passed === tests.length,
      failures: tests
        .filter(({ status }) => status === 'unexpected' || status === 'flaky')
        .map(({ results, title }) => `${title}: ${results[0]?.error?.stack}`),
    };
  });
}

function testsOf({ specs, suites = [] }: PlaywrightSuite): PlaywrightTest[] {
  const own = specs.flatMap(({ tests, title }) => tests.map((test) => ({ ...test, title })));
  return [...own, ...suites.flatMap(testsOf)];
}

/** Returns no lines if no file ran. */
export function formatSlowest(files: readonly Pick<FileResult, 'file' | 'seconds'>[]): string[] {
  const lines = files
    .toSorted((a, b) => b.seconds - a.seconds)
    .slice(0, SLOWEST_COUNT)
    .map(({ file, seconds }) => `${seconds.toFixed(1).padStart(8)} s  ${file}`);
  return lines.length === 0 ? [] : ['Slowest files:', ...lines];
}

/** One line for each failure, which .ci/run repeats at the end of its log. */
export function formatFailures(files: readonly Pick<FileResult, 'failures' | 'file'>[]): string[] {
  return files
    .flatMap(({ failures, file }) => failures.map((text) => `Failed: ${file} › ${text}`))
    .slice(0, FAILURES_SHOWN)
    .map((line) => stripVTControlCharacters(line).replace(/\s+/g, ' ').slice(0, ERROR_MAX_CHARS));
}
