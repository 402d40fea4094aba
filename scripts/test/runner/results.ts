// Adds up the JSON reports of Vitest and Playwright, for the line `N passed, N failed`.
import { relative } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import type { JSONReport, JSONReportSuite } from '@playwright/test/reporter';
import type { JsonTestResults } from 'vitest/node';
import { root } from './run-node.ts';

export interface Result {
  readonly passed: number;
  /** The name and the error of each test or step that failed. */
  readonly failures: readonly string[];
  /** The tests that couldn't run here, and why. */
  readonly skipped?: readonly string[];
}

const FAILURES_SHOWN = 20;
const ERROR_MAX_CHARS = 600;

export const failure = (text: string): Result => ({ passed: 0, failures: [text] });

/** A file that couldn't be loaded has no tests to count, so it's one failure. */
export function readVitest({ numPassedTests, testResults }: JsonTestResults): Result {
  const failures = testResults.flatMap(({ assertionResults, message, name, status }) => {
    const errors = assertionResults
      .filter((test) => test.status === 'failed')
      .map(({ failureMessages, title }) => `${title}: ${failureMessages?.[0]}`);
    if (status === 'failed' && errors.length === 0) errors.push(message || 'did not finish');
    return errors.map((error) => `${relative(root, name)} › ${error}`);
  });
  return { passed: numPassedTests, failures };
}

/** A flaky test counts as failed. */
export function readPlaywright({ stats, suites }: JSONReport): Result {
  const failuresIn = (suite: JSONReportSuite): string[] => [
    ...suite.specs.flatMap(({ file, tests, title }) =>
      tests
        .filter(({ status }) => status === 'unexpected' || status === 'flaky')
        .map(({ results }) => `${file} › ${title}: ${results[0]?.error?.stack}`),
    ),
    ...(suite.suites ?? []).flatMap(failuresIn),
  ];
  return { passed: stats.expected, failures: suites.flatMap(failuresIn) };
}

/** A runner that failed without naming a test, such as after a worker's crash, is one failure. */
export function settle(name: string, result: Result, exitCode: number | null): Result {
  if (exitCode === 0 || result.failures.length > 0) return result;
  return { ...result, failures: [`${name} ended with an error. See its output above.`] };
}

/** .ci/run repeats the lines that start with `Failed:` at the end of its log. */
export function formatResults(results: readonly Result[]): string {
  const passed = results.reduce((sum, result) => sum + result.passed, 0);
  const failures = results.flatMap((result) => result.failures);
  const shown = failures
    .slice(0, FAILURES_SHOWN)
    .map((text) => stripVTControlCharacters(text).replace(/\s+/g, ' ').slice(0, ERROR_MAX_CHARS))
    .map((text) => `Failed: ${text}`);
  const skips = results.flatMap(({ skipped = [] }) => skipped).map((text) => `Skipped: ${text}`);
  return [...skips, ...shown, `${passed} passed, ${failures.length} failed`].join('\n');
}
