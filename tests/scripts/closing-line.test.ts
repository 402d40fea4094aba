import { describe, expect, test } from 'vitest';
import {
  formatResults,
  readPlaywright,
  readVitest,
  settle,
} from '../../scripts/test/runner/results.ts';

const loaded = {
  name: 'a.test.ts',
  status: 'failed',
  assertionResults: [{ status: 'failed', title: 'adds', failureMessages: ['1 is\n  not 2'] }],
};
const unloaded = { name: 'b.test.ts', status: 'failed', message: 'no x', assertionResults: [] };

describe('the end of a test run', () => {
  test('has a line for each failure, and counts a file that could not be loaded as one', () => {
    const result = readVitest({ numPassedTests: 3, testResults: [loaded, unloaded] } as never);
    expect(formatResults([result, { passed: 1, failures: [] }]).split('\n')).toEqual([
      'Failed: a.test.ts › adds: 1 is not 2',
      'Failed: b.test.ts › no x',
      '4 passed, 2 failed',
    ]);
  });

  test('counts a flaky browser test as failed, also inside a group', () => {
    const specs = ['expected', 'unexpected', 'flaky'].map((status) => ({
      file: 'a.spec.ts',
      title: status,
      tests: [{ status, results: [{ error: { stack: 'late' } }] }],
    }));
    const report = { stats: { expected: 1 }, suites: [{ specs: [], suites: [{ specs }] }] };
    expect(readPlaywright(report as never)).toEqual({
      passed: 1,
      failures: ['a.spec.ts › unexpected: late', 'a.spec.ts › flaky: late'],
    });
  });

  test('counts a runner that crashed as one failure', () => {
    const count = (failures: string[], exitCode: number | null): number =>
      settle('Vitest', { passed: 4, failures }, exitCode).failures.length;
    expect([count([], 0), count(['a', 'b'], 1), count([], 1), count([], null)]).toEqual([
      0, 2, 1, 1,
    ]);
  });
});
