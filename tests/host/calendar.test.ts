// Tests jumping the simulated calendar forward: its limits, its replay, and Solve this step.
import { describe, expect, it } from 'vitest';
import { DAY, formatRfc3339 } from '../../labs/cluster/kernel/index.ts';
import { readPromptCommand } from '../../labs/host/node/prompt.ts';
import { openSession } from '../../labs/host/open-session.ts';
import { applySceneReply } from '../../labs/host/protocol/scene.ts';
import { playRecord } from '../../labs/host/replay.ts';
import type { Session } from '../../labs/host/session.ts';
import { findLesson } from '../../labs/lessons/index.ts';
import type { Lesson } from '../../labs/lessons/kit/definition/lesson.ts';
import { jumped } from '../../labs/lessons/kit/starts/starts.ts';
import { followEvents } from '../../labs/observers/history/events/index.ts';
import { observeScenes } from '../../labs/observers/history/whole-scene.ts';
import { formatLabDate } from '../../src/lab/session/lab-date.ts';
import { actionsOf } from '../../src/lab/session/records/actions.ts';
import { isFault } from '../../src/lab/session/records/record-input.ts';
import { run, wait } from './records/terminal.ts';

const lesson = findLesson('quorum')!;
const jumpOf = (days: number) => ({ kind: 'jump-calendar', days }) as const;
const jump = (session: Session, days: number): void =>
  session.input({ type: 'fault', fault: jumpOf(days) });
const daysOf = (session: Session): number => session.cluster.kernel.calendar.skippedUs / DAY;

describe('a calendar jump', () => {
  it('replays exactly, and affects no other lab', async () => {
    const session = await openSession({ lesson });
    const other = await openSession({ lesson });
    jump(session, 366);
    expect(run(session, 'ssh etcd-1 date +%F')).toBe('2027-11-03');
    expect(run(other, 'date +%F')).toBe('2026-11-02');
    const recording = session.recording(0);
    const replay = await openSession({ lesson });
    await playRecord(replay, recording);
    expect(replay.recording(0).traceHash).toBe(recording.traceHash);
    expect(run(replay, 'date +%F')).toBe('2027-11-03');
  });

  it('is narrated and named on the timeline', async () => {
    const session = await openSession({ lesson });
    const takeScene = observeScenes(session.cluster);
    const before = takeScene();
    jump(session, 366);
    const after = applySceneReply(before, {
      type: 'scene',
      scene: takeScene(),
      traffic: [],
    });
    expect(followEvents()(before, after)).toMatchObject([
      { text: 'The calendar jumped 366 days, to 3 Nov 2027.' },
    ]);
    expect(actionsOf(session.record)).toMatchObject([{ name: 'Jump the calendar 366 days ahead' }]);
  });

  it('gives the page the same date as the hosts have', () => {
    const midnightUs = (2 * DAY) / 3;
    for (const atUs of [midnightUs - 1_000, midnightUs]) {
      const date = new Date(`${formatLabDate(atUs, 58 * DAY)} UTC`).toISOString();
      expect(date.slice(0, 10)).toBe(formatRfc3339(atUs + 58 * DAY).slice(0, 10));
    }
  });
});

describe('the limits on calendar jumps', () => {
  const range = 'A calendar jump must be a whole number of days from 1 to 7300.';

  it.each([0, -1, 1.5, 7_301, NaN])('refuse a jump of %s days', (days) => {
    expect(isFault(jumpOf(days))).toBe(false);
    expect(readPromptCommand(`jump ${days}`, [], 'a')).toEqual({
      kind: 'words',
      text: `  ${range}\n`,
    });
  });

  it('apply to the sum of all jumps', async () => {
    const session = await openSession({ lesson });
    for (const days of [7_000, 301, 300]) jump(session, days);
    expect(daysOf(session)).toBe(7_300);
    expect(() => jump(session, -1)).toThrow(range);
    expect(readPromptCommand('jump 301', [], 'a', 7_000 * DAY)).toMatchObject({
      text: expect.stringContaining('has 300 left') as string,
    });
    expect(readPromptCommand('jump 300', [], 'a', 7_000 * DAY)).toMatchObject({
      requests: [{ type: 'fault', fault: jumpOf(300) }],
    });
  });
});

describe('Solve this step', () => {
  const step = { ...lesson.words.steps[0]!, id: 'later', solution: [jumpOf(20), 'date'] };
  const jumping: Lesson = {
    ...lesson,
    words: { ...lesson.words, steps: [step] },
    checks: { later: () => undefined },
    starts: { later: [jumped(10)] },
  };

  it.each([
    [0, 30],
    [4, 30],
    [25, 30],
    [40, 40],
  ])(
    'after a jump of %i days, jumps only the remainder, for a total of %i',
    async (done, total) => {
      const session = await openSession({ lesson: jumping });
      if (done > 0) jump(session, done);
      session.solve('later');
      wait(session, 20);
      expect([session.isSolving, daysOf(session)]).toEqual([false, total]);
    },
  );
});
