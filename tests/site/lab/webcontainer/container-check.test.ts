// The check's time limit and its report. check.full.spec.ts runs it against the stand-in.
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { formatReport } from '../../../../src/lab/webcontainer/check/report.ts';
import { runCheck, type StageResult } from '../../../../src/lab/webcontainer/check/run-check.ts';

const CALLS = [
  'prepare',
  'startInPage',
  'boot',
  'copyFiles',
  'move',
  'run',
  'waitForStep',
  'runInShell',
  'close',
] as const;
type Call = (typeof CALLS)[number];

const calls = vi.hoisted(() => ({ made: [] as string[], takesMs: {} as Record<string, number> }));

vi.mock('../../../../src/lab/webcontainer/check/trial.ts', () => {
  const call = (name: string): Promise<void> => {
    calls.made.push(name);
    return new Promise((resolve) => setTimeout(resolve, calls.takesMs[name] ?? 0));
  };
  const trial = {
    notes: '',
    hasContainer: false,
    startInPage: () => call('startInPage'),
    boot: () => call('boot').then(() => (trial.hasContainer = true)),
    copyFiles: () => call('copyFiles'),
    move: () => call('move'),
    run: () => call('run'),
    waitForStep: () => call('waitForStep'),
    runInShell: () => call('runInShell'),
    close: () => call('close'),
  };
  return {
    prepareTrial: () => call('prepare').then(() => Object.assign(trial, { hasContainer: false })),
  };
});

const HOUR_MS = 3_600_000;

beforeEach(async () => {
  await import('../../../../src/lab/webcontainer/check/trial.ts');
  vi.useFakeTimers().stubGlobal('crossOriginIsolated', true);
  vi.stubGlobal('navigator', { serviceWorker: {} });
});

afterEach(() => {
  vi.useRealTimers().unstubAllGlobals();
});

/** The results after a minute, or undefined if the check is still running then. */
async function checkWith(
  takesMs: Partial<Record<Call, number>>,
): Promise<readonly StageResult[] | undefined> {
  Object.assign(calls, { made: [], takesMs });
  const step = { lab: 'a', profile: 'etcd', terminal: 'b', id: 'c', commands: ['true'] } as const;
  let ended: readonly StageResult[] | undefined;
  void runCheck(step, vi.fn()).then((results) => (ended = results));
  await vi.dynamicImportSettled();
  await vi.advanceTimersByTimeAsync(60_100);
  return ended;
}

test.each(CALLS)('the check ends within a minute, and cleans up, if %s hangs', async (hung) => {
  const results = (await checkWith({ [hung]: HOUR_MS }))!;
  // The first stage only looks at the page.
  const at = CALLS.indexOf(hung) + 1;
  const states = results.map(({ state }) => state);
  expect(states.slice(0, at)).toEqual(Array(at).fill('passed'));
  expect(results[at]).toMatchObject({
    state: 'failed',
    failure: { advice: expect.any(String), detail: expect.stringContaining('ran out of time') },
  });
  expect(states.slice(at + 1, -1).filter((state) => state !== 'skipped')).toEqual([]);
  expect(calls.made.filter((name) => name === 'close')).toHaveLength(hung === 'prepare' ? 0 : 1);
});

test('a container that hangs and never shuts down gets one minute in all', async () => {
  const results = await checkWith({ run: HOUR_MS, close: HOUR_MS });
  const failed = results!.filter(({ state }) => state === 'failed');
  expect(failed.map(({ name }) => name)).toEqual(['Run', 'Shut down the WebContainer']);
});

test('a stage isn’t blamed for the time that a slow boot took', async () => {
  const results = await checkWith({ boot: 52_000, move: 6_000 });
  const failed = results!.find(({ state }) => state === 'failed');
  expect(failed!.failure!.what).toBe('The earlier stages used up the check’s minute.');
});

test('the report has the error text, without the site’s name, its key or escape codes', () => {
  const detail = '\u001b[31mRefused\u001b[0m https://wiki.corp.example/?client_id=wc_api_1\r\nBye';
  const failure = { what: 'It crashed.', advice: 'Reload.', detail };
  const results: StageResult[] = [
    { name: 'Run', command: 'true', state: 'failed', tookMs: 1_240, failure },
    { name: 'Pass', state: 'skipped' },
  ];
  const site = { hostname: 'wiki.corp.example', key: 'wc_api_1' };
  const report = formatReport(results, { ...site, version: '1.2.3', browser: 'Lynx', lab: 'a' });
  expect(report.split('\n')).toEqual([
    'Quorate 1.2.3 WebContainer check',
    'Browser: Lynx',
    'API key: set',
    'Lab: a',
    '',
    'failed   1.2 s  Run true',
    '    It crashed.',
    '    Refused https://SITE/?client_id=KEY',
    '    Bye',
    'skipped         Pass',
  ]);
});
