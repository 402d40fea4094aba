import { expect, test, vi } from 'vitest';
import LabReport from '../../scripts/test/runner/lab-report.mjs';

function catchError(fail: () => void): Error {
  try {
    fail();
  } catch (error) {
    return error as Error;
  }
  throw new Error('nothing failed');
}

function report(...errors: Error[]): string[] {
  return reportFrom('lessons.test.ts', 'suite', errors);
}

function reportFrom(moduleId: string, type: 'module' | 'suite', errors: Error[]): string[] {
  const lines: string[] = [];
  vi.spyOn(console, 'log').mockImplementation((line: string) => lines.push(line));
  const state = errors.length > 0 ? 'failed' : 'passed';
  const test = { name: 'opens', parent: { type }, result: () => ({ state, errors }) };
  const reporter = new LabReport();
  reporter.onTestCaseResult({ ...test, module: { moduleId } } as never);
  reporter.onTestRunEnd([], []);
  vi.restoreAllMocks();
  return lines;
}

test('the report lists each test, with a one-sentence reason for a failure', () => {
  expect(report()).toEqual(['✓ The lab opens', '\n1 passed, 0 failed']);
  const fault = catchError(() => {
    expect("Step 'a' is not done.").toBe('');
  });
  expect(report(fault)).toEqual([
    '✗ The lab opens',
    "    Step 'a' is not done.",
    '\n0 passed, 1 failed',
  ]);
});

test('tests that fail for one reason are listed together, above that reason', () => {
  const log = vi.spyOn(console, 'log').mockImplementation(() => undefined);
  const reporter = new LabReport();
  const reasons = { broken: 'Open.\nA disk was slow.', other: 'Open. Twice.', fresh: 'Open.' };
  for (const [name, actual] of Object.entries(reasons)) {
    const result = () => ({ state: 'failed', errors: [{ actual, expected: '' }] });
    reporter.onTestCaseResult({ name, result, module: { moduleId: 'lessons.test.ts' } } as never);
  }
  reporter.onTestRunEnd([], []);
  const lines = log.mock.calls.flat();
  log.mockRestore();
  expect(lines).toEqual([
    '✗ The lab broken',
    '✗ The lab fresh',
    '    Open.',
    '✗ The lab other',
    '    Open. Twice.',
    '\n0 passed, 3 failed',
  ]);
});

test('an unexpected error is printed in full, with its location', () => {
  const [, bug] = report(catchError(() => JSON.parse('{')));
  expect(bug).toMatch(/JSON[^]*lab-report\.test\.ts:\d+/);
});

test('a test is left out only if it passes, and is about the whole course', () => {
  const fault = new Error('misjudged');
  expect(reportFrom('lessons.test.ts', 'module', [])).toEqual(['\n0 passed, 0 failed']);
  expect(reportFrom('lessons.test.ts', 'module', [fault]).at(-1)).toBe('\n0 passed, 1 failed');
  expect(reportFrom('/tasks/variants.full.test.ts', 'module', [])[0]).toBe('✓ The lab opens');
});
