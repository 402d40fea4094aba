import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { CourseIncident } from '../../../src/progress/course.ts';
import {
  formatCheck,
  makeCheck,
  parseCheck,
  type Assignment,
} from '../../../src/progress/practice/check-link.ts';
import { recordOutcome, type Observation } from '../../../src/progress/practice/record-outcome.ts';
import { formatResultLink, parseResultLink } from '../../../src/practice/on-call/result-link.ts';
import {
  formatFix,
  maybeSaveClock,
  onCallFormat,
  readRun,
  startRun,
} from '../../../src/progress/practice/on-call-run.ts';
import { useStorage } from '../progress/samples.ts';

const MINUTE_MS = 60_000;
const CHECK = 'a.1aaaaa,b.2bbbbb,team/c.1ccccc';
const incidents = ['a', 'b', 'team/c'].map((id): CourseIncident => ({
  id,
  title: id,
  difficulty: 'easy',
  causeCount: 2,
  assumes: [],
}));
const assignments = parseCheck(CHECK, incidents) as Assignment[];
const minute = (number: number): number => Date.UTC(2027, 0, 4) + number * MINUTE_MS;
const runAt = (number: number) => readRun(CHECK, minute(number))!;

const timelineOf = (lines: string[]) =>
  lines.map((text, atUs) => ({ atUs, kind: 'command', text }) as const);

function observe(id: string, at: number, lines: string[], more: Partial<Observation> = {}): void {
  const timeline = timelineOf(lines);
  const setbacks = { failedChecks: 0, downtimeSeconds: { customers: 0, api: 0 } };
  const seen = {
    cause: 'A typo',
    isResolved: false,
    wasSeen: false,
    hadHelp: false,
    isDown: false,
    previous: [],
    setbacks,
    timeline,
    ...more,
  };
  recordOutcome(CHECK, id, seen, minute(at));
}

beforeEach(() => {
  useStorage();
  startRun(assignments, minute(0));
});
afterEach(() => vi.unstubAllGlobals());

test('a stored command is known by when it ended, as in earlier releases', () => {
  observe('a', 1, ['sleep 1']);
  const timeline = [{ atUs: -1, endUs: 0, kind: 'command', text: 'sleep 1' } as const];
  observe('a', 2, [], { timeline, previous: undefined });
  expect(runAt(2).outcomes[0]!.commands.map(({ isUndone }) => isUndone)).toEqual([undefined]);
});

test('a link names the same attempts after a mail app has handled it', () => {
  const made = makeCheck(incidents);
  for (const text of [made, `${made}).`, made.replace(',', ',\r\n '), made.toUpperCase()]) {
    expect(formatCheck(parseCheck(text, incidents) as Assignment[])).toBe(made);
  }
});

test.each([
  ['', 'lists 0'],
  ['a.1aaaaa,b.2bbbbb', 'lists 2'],
  [CHECK.slice(0, -1), 'code for “team/c”'],
  [CHECK.replace('2b', '3b'), 'code for “b”'],
  [CHECK.replace('team/c', 'other'), 'no incident “other”'],
  [CHECK.replace('team/c', 'a'), '“a” twice'],
])('the link %j is refused', (text, message) => {
  expect(parseCheck(text, incidents)).toContain(message);
});

test('a fix after 45 minutes doesn’t count, and a second tab doesn’t restart the clock', () => {
  startRun(assignments, minute(30));
  observe('a', 44, [], { isResolved: true });
  observe('b', 46, [], { isResolved: true });
  expect(runAt(50)).toMatchObject({ isEnded: true, elapsedMs: 45 * MINUTE_MS });
  expect(runAt(50).outcomes.map((one) => one.fixedAtMs)).toEqual([
    44 * MINUTE_MS,
    undefined,
    undefined,
  ]);
});

test('the third fix stops the clock, and an import of it completes an earlier export', () => {
  const early = runAt(60);
  for (const [at, { id }] of incidents.entries()) observe(id, at + 1, [], { isResolved: true });
  const run = runAt(60);
  expect(run).toMatchObject({ isEnded: true, elapsedMs: 3 * MINUTE_MS });
  expect(onCallFormat.merge([early], [run])).toEqual([run]);
  expect(onCallFormat.merge([run], [early])).toEqual([run]);
});

test('a fix is timed from its ticket’s opening, and a refusal stays on the record', async () => {
  observe('a', 10, [], { wasRefused: true });
  expect(formatFix(runAt(11).outcomes[0]!)).toBeUndefined();
  observe('a', 14, [], { isResolved: true });
  const sent = await parseResultLink(await formatResultLink(runAt(45)));
  expect(sent).toHaveProperty('outcomes.0.wasRefused', true);
  expect(formatFix(runAt(45).outcomes[0]!)).toBe('Fixed 4 min 0 s after opening the ticket');
});

test('setting the clock back returns no time', () => {
  maybeSaveClock(minute(20));
  maybeSaveClock(minute(-40));
  expect(runAt(-35).elapsedMs).toBe(25 * MINUTE_MS);
});

test('a reload repeats no command, and a rewind erases neither a command nor its downtime', () => {
  const setbacks = { failedChecks: 1, downtimeSeconds: { customers: 12, api: 4 } };
  observe('a', 1, ['look', 'break'], { setbacks });
  observe('a', 2, ['look', 'break'], { setbacks });
  observe('a', 3, ['look', 'fix'], { previous: timelineOf(['look', 'break']) });
  const { commands, downtime, failedChecks } = runAt(3).outcomes[0]!;
  expect(commands.map(({ isUndone, text }) => (isUndone ? `(${text})` : text))).toEqual([
    'look',
    '(break)',
    'fix',
  ]);
  expect({ failedChecks, downtimeSeconds: downtime }).toEqual(setbacks);
});

test('a second tab’s commands undo nothing, and help and an outage are noted', () => {
  observe('a', 1, ['here'], { hadHelp: true });
  observe('a', 2, ['there'], { isDown: true });
  const outcome = runAt(2).outcomes[0]!;
  expect(outcome.commands.filter(({ isUndone }) => !isUndone)).toHaveLength(2);
  expect(outcome).toMatchObject({ hadHelp: true, isLeftDown: true, openedAtMs: MINUTE_MS });
  observe('a', 3, ['there'], { previous: undefined });
  expect(runAt(3).outcomes[0]!.commands[0], 'after a reload without it').toMatchObject({
    isUndone: true,
  });
});

test('a check doesn’t start if it can’t be stored', () => {
  useStorage().room = 0;
  expect(startRun(assignments, minute(0))).toBe(false);
  expect(runAt(0)).toBeUndefined();
});

test('a result’s link carries the whole run, or says what’s wrong', async () => {
  observe('a', 1, ['echo “ü”']);
  const link = await formatResultLink(runAt(45));
  expect(await parseResultLink(`${link}.`)).toEqual(runAt(45));
  expect(await parseResultLink(`${link.slice(0, -9)}z`)).toContain('damaged');
  expect(await parseResultLink(link.replace('=1.', '=2.'))).toContain('newer');
  expect(await parseResultLink(await formatResultLink({ ...runAt(45), outcomes: [] }))).toContain(
    'damaged',
  );
  const sample = readFileSync('tests/host/stored/on-call-result-1.txt', 'utf8');
  expect(await parseResultLink(sample)).toMatchObject({
    outcomes: [{ id: 'node-not-ready', fixedAtMs: expect.any(Number) }, {}, {}],
  });
});
