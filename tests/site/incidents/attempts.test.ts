import { readFileSync } from 'node:fs';
import { signal } from '@preact/signals';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { causeNumberOf } from '../../../labs/host/protocol/attempt.ts';
import type {
  IncidentBrief,
  IncidentStatus,
  IncidentSummary,
} from '../../../labs/host/protocol/incident.ts';
import { findOpenAttempt, makeAttempt, readHelp } from '../../../src/incidents/attempts.ts';
import { setCurrentAttempt } from '../../../src/incidents/attempts.ts';
import { IncidentPlay } from '../../../src/incidents/incident-play.ts';
import { hideAnswer } from '../../../src/incidents/hide-answer.ts';
import { formatErrors } from '../../../src/incidents/monitor-strips.ts';
import { HistoryState } from '../../../src/lab/session/history-state.ts';
import { LabState } from '../../../src/lab/session/lab-state.ts';
import { RequestHistory } from '../../../labs/host/incident/request-history.ts';
import { words } from '../../../labs/lessons/wish/steps.ts';
import { readResults } from '../../../src/progress/incident-results.ts';
import { Storage } from '../lab/timeline/storage.ts';

const ID = 'node-not-ready';
const NO_HELP = { hints: 0, isDiagramLive: false, isSolutionShown: false };
let storage: Storage;

beforeEach(() => {
  storage = new Storage();
  vi.stubGlobal('localStorage', storage);
});
afterEach(() => void vi.unstubAllGlobals());

function loadSample(file: string): void {
  const texts = JSON.parse(readFileSync(`tests/host/stored/${file}`, 'utf8')) as object;
  for (const [key, text] of Object.entries(texts)) storage.setItem(key, text as string);
}

/** Earlier releases counted some failed checks as a hint. */
function storeCheckHint(attempt: string): void {
  const help = { [attempt]: { ...NO_HELP, hints: 1, hasCheckHint: true } };
  storage.setItem(`quorate:incident-attempts:1:${ID}`, JSON.stringify({ current: attempt, help }));
}

function openAttempt(attempt: string, isOwn = true): IncidentPlay {
  const play = new IncidentPlay({ id: ID } as IncidentSummary, attempt, isOwn);
  const brief = { causeNumber: causeNumberOf(attempt), pagedUs: 100e6 } as IncidentBrief;
  play.receive({ type: 'incident-brief', brief, scene: { atUs: 0, machines: [], links: [] } });
  return play;
}

function report(play: IncidentPlay, status: Partial<IncidentStatus> = {}): void {
  const start = { customers: [], api: [], hintsShown: 0, isSolutionShown: false };
  play.receive({
    type: 'incident-status',
    status: { ...start, customerLevels: [], apiLevels: [], check: { state: 'idle' }, ...status },
  });
}

describe('stored formats', () => {
  test('format 1 of incident-attempts can still be read', () => {
    loadSample('incident-attempts-1.json');
    expect(findOpenAttempt(ID, 1)).toBe('1bbbbb');
    expect(readHelp(ID, '1bbbbb')).toEqual({ ...NO_HELP, hints: 2, isDiagramLive: true });
  });

  test('format 1 of incidents can still be read', () => {
    loadSample('incidents-1.json');
    expect(readResults(ID)).toMatchObject([{ attempt: '1aaaaa', hints: 2, seconds: 282 }]);
  });

  test.each(['{', '7', '{"current":"9zzzzz","help":{"1aaaaa":{"hints":"many"}}}'])(
    'damaged storage counts as empty: %s',
    (text) => {
      storage.setItem(`quorate:incident-attempts:1:${ID}`, text);
      expect(findOpenAttempt(ID, 3)).toBeUndefined();
      expect(readHelp(ID, '1aaaaa')).toEqual(NO_HELP);
    },
  );
});

describe('an attempt', () => {
  test('remembers help used in the page or terminal across a rewind and a reload', () => {
    const play = openAttempt('3aaaaa');
    play.recordHelp({ hints: 1, isDiagramLive: true });
    report(play, { hintsShown: 2 });
    report(play);
    expect(play.isAnswered.value).toBe(false);
    expect(openAttempt('3aaaaa').help.value).toEqual({ ...NO_HELP, hints: 2, isDiagramLive: true });
    expect(openAttempt('3bbbbb').help.value).toEqual(NO_HELP);
  });

  test('shows hints even if the browser stores nothing', () => {
    storage.room = 0;
    const play = openAttempt('3aaaaa');
    play.recordHelp({ hints: 1 });
    play.recordHelp({ isDiagramLive: true });
    expect(play.help.value).toMatchObject({ hints: 1, isDiagramLive: true });
  });

  test('stores its first result, counting the live diagram as a hint', () => {
    const play = openAttempt('3aaaaa');
    play.recordHelp({ hints: 1, isDiagramLive: true });
    report(play, { resolvedUs: 190e6 });
    report(play, { resolvedUs: 130e6, isSolutionShown: true });
    expect(play.result.value).toMatchObject({ hints: 2, seconds: 90, isSolutionShown: false });
    expect(readResults(ID)).toEqual([play.result.value]);
  });

  test('counts no hint for a failed check, even if an earlier release stored one', () => {
    storeCheckHint('3aaaaa');
    const play = openAttempt('3aaaaa');
    const setbacks = { failedChecks: 1, downtimeSeconds: { customers: 75, api: 4 } };
    report(play, { resolvedUs: 190e6, setbacks });
    expect(readResults(ID)).toMatchObject([{ hints: 1 }]);
    expect(play.resultText.value).toBe(
      'Resolved in 1 min 30 s of cluster time, with 1 hint. You had 1 failed check, and ' +
        'caused 1 min 15 s of customer downtime and 4 s of API downtime.',
    );
  });

  test('counts refusals as one hint, even after a rewind, and can use a check’s clock', () => {
    const check = { state: 'refused', message: 'Restore the budget.' } as const;
    report(openAttempt('3aaaaa'), { check });
    report(openAttempt('3aaaaa'), { check });
    const play = openAttempt('3aaaaa');
    report(play, { resolvedUs: 190e6 });
    expect(play.resultText.value).toBe('Resolved in 1 min 30 s of cluster time, with 1 hint.');
    play.timing.value = 'Fixed 4 min 0 s after opening the ticket';
    expect(play.resultText.value).toBe('Fixed 4 min 0 s after opening the ticket, with 1 hint.');
  });

  test('keeps a stored result that counted a failed check as a hint', () => {
    loadSample('incidents-1.json');
    storeCheckHint('1aaaaa');
    const play = openAttempt('1aaaaa');
    report(play, { resolvedUs: 190e6 });
    expect(readResults(ID)).toMatchObject([{ hints: 2 }]);
    expect(play.resultText.value).toMatch(/with 2 hints\.$/);
  });

  test('stores no result for a replay of someone else’s commands', () => {
    const play = openAttempt('3aaaaa', false);
    report(play, { resolvedUs: 190e6 });
    expect(play.isAnswered.value).toBe(true);
    expect(readResults(ID)).toEqual([]);
  });

  test('is resumed until resolved, and the next attempt has another cause', () => {
    setCurrentAttempt(ID, '2aaaaa');
    expect(findOpenAttempt(ID, 2)).toBe('2aaaaa');
    report(openAttempt('2aaaaa'), { resolvedUs: 190e6 });
    expect(findOpenAttempt(ID, 2)).toBeUndefined();
    const causes = Array.from({ length: 30 }, () => causeNumberOf(makeAttempt(ID, 2)));
    expect(causes).not.toContain(causeNumberOf('2aaaaa'));
  });
});

test.each([
  ['a fix', { resolvedUs: 200e6 }, false, 'all'],
  ['the solution', { isSolutionShown: true }, false, 'all'],
  ['a fix during an on-call check', { resolvedUs: 200e6 }, true, 'symptoms'],
])('the sentence and the history are hidden until %s', (_, answer, isOnCall, disclosure) => {
  const [lab, play] = [new LabState({ ...words, steps: [] }, {}), openAttempt('1aaaaa')];
  const history = new HistoryState(lab, () => [], vi.fn());
  const entry = { atUs: 0, health: { api: { level: 'down' } }, events: [] } as const;
  history.handleReply({ type: 'history', startUs: 0, entries: [entry] });
  const shown = () => [lab.disclosure.value, history.hasStrips.value];
  hideAnswer(lab, play, signal(isOnCall));
  expect(shown()).toEqual(['none', false]);
  play.recordHelp({ hints: 3, isDiagramLive: true });
  expect(shown()).toEqual(['none', false]);
  report(play, answer);
  expect(shown()).toEqual([disclosure, true]);
});

test('the monitor shows up only if no request failed, else the latest error', () => {
  const health = (marks: string): string => {
    const history = new RequestHistory(() => undefined);
    marks.split('').forEach((mark, at) => history.add(at, { x: 'HTTP 502', t: 'timed out' }[mark]));
    return `${history.levels.changes.at(-1)!.level}: ${formatErrors(history.samples)}`;
  };
  expect(health('xx..........')).toBe('partial: HTTP 502 (2/12)');
  expect(health('............')).toBe('up: no recent errors');
  expect(health('.......x.t')).toBe('partial: timed out (2/10)');
  expect(health('..txxxxxxxxx')).toBe('down: HTTP 502 (10/12)');
});
