// Reads each test file's result from the runners' JSON reports, and lists the slowest files.
import { posix } from 'node:path';
import { root } from './project-files.ts';

export interface FileResult {
  /** Relative to the project root. */
  readonly file: string;
  /** The time spent in its tests, added up over browsers and workers. */
  readonly seconds: number;
  /** The number of its tests that passed. */
  readonly passed: number;
  /** Whether every test ran and passed. */
  readonly hasPassed: boolean;
}

interface VitestReport {
  readonly testResults: readonly {
    readonly name: string;
    readonly status: string;
    readonly startTime: number;
    readonly endTime: number;
    readonly assertionResults: readonly { readonly status: string }[];
  }[];
}

interface PlaywrightTest {
  readonly status: string;
  readonly results: readonly { readonly duration: number }[];
}

interface PlaywrightSuite {
  readonly file: string;
  readonly specs: readonly { readonly tests: readonly PlaywrightTest[] }[];
  readonly suites?: readonly PlaywrightSuite[];
}

const SLOWEST_COUNT = 10;

export function readVitestFiles({ testResults }: VitestReport): FileResult[] {
  return testResults.map(({ assertionResults, endTime, name, startTime, status }) => ({
    file: posix.relative(root, name),
    seconds: (endTime - startTime) / 1_000,
    passed: assertionResults.filter((test) => test.status === 'passed').length,
    hasPassed: status === 'passed',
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
    };
  });
}

function testsOf({ specs, suites = [] }: PlaywrightSuite): PlaywrightTest[] {
  return [...specs.flatMap(({ tests }) => tests), ...suites.flatMap(testsOf)];
}

/** Returns no lines if no file ran. */
export function formatSlowest(files: readonly Pick<FileResult, 'file' | 'seconds'>[]): string[] {
  const lines = files
    .toSorted((a, b) => b.seconds - a.seconds)
    .slice(0, SLOWEST_COUNT)
    .map(({ file, seconds }) => `${seconds.toFixed(1).padStart(8)} s  ${file}`);
  return lines.length === 0 ? [] : ['Slowest files:', ...lines];
}
