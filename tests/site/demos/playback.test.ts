import { describe, expect, test } from 'vitest';
import { MILLISECOND } from '../../../labs/cluster/kernel/index.ts';
import { figures } from '../../../labs/demos/index.ts';
import { TICK_US } from '../../../labs/host/demo/index.ts';
import type { FigureFrame, Verdict } from '../../../labs/host/protocol/figure.ts';
import { timeOf } from '../../../src/demos/draw/layouts.ts';
import { chooseStillRequests, findGoalClip, listStills } from '../../../src/demos/play/playback.ts';
import { Playback, type Launch } from '../../../src/demos/play/playback.ts';
import { demoFigure } from '../../../src/figures/scenes/scenes.ts';

const balancer = await demoFigure('load-balancer');

/** Plays as the page does, from one event to the next. */
function play(playback: Playback, ms: number): Launch[] {
  const launches = playback.advance(0);
  for (let leftMs = ms; leftMs > 0;) {
    const stepMs = Math.min(leftMs, playback.waitMs);
    launches.push(...playback.advance(stepMs));
    leftMs -= stepMs;
  }
  return launches;
}

const serversOf = (launches: readonly Launch[]): string[] =>
  [...new Set(launches.map(({ request }) => request.hops[2]!.split('/')[0]!))].sort();

test('a figure at rest keeps sending dots, while its clock stands still', () => {
  const playback = new Playback(balancer);
  const { still } = playback;
  expect(playback.advance(0).length, 'dots in flight at once').toBeGreaterThan(1);
  const launches = play(playback, 60_000);
  expect(launches).toHaveLength(60);
  expect(serversOf(launches)).toEqual(['cp-1', 'cp-2', 'cp-3']);
  expect(playback.still).toBe(still);
});

test('requests fail at cp-1 until its third failed check, and then avoid it', () => {
  const playback = new Playback(balancer);
  playback.press();
  expect(playback.still.frame.text, 'at once').toContain('Some requests fail');
  const failed = play(playback, playback.clip.durationMs).filter(({ request }) => request.error);
  expect(serversOf(failed)).toEqual(['cp-1']);
  const checks = listStills(playback.clip).map(({ frame }) => frame.panels[0]!.backends[0]!);
  expect([...new Set(checks.map((check) => (check.isUp ? check.checks : 'down')))]).toEqual([
    0,
    1,
    2,
    'down',
  ]);
  expect(serversOf(play(playback, 20_000))).toEqual(['cp-2', 'cp-3']);
  expect(playback.still.frame.isGoalMet).toBe(true);
});

test('a press in mid-action starts from that action’s result, and the experiment repeats', () => {
  const playback = new Playback(balancer);
  const labels = [1, 2, 3].map(() => {
    const { label } = playback.nextMove!;
    playback.press();
    play(playback, 100);
    return [label, playback.still.frame.panels[0]!.backends[0]!.isUp];
  });
  expect(labels).toEqual([
    ['Switch off cp-1', true],
    ['Switch on cp-1', false],
    ['Switch off cp-1', true],
  ]);
});

test('looking back shows an earlier frame, and a late timer launches no pile of dots', () => {
  const playback = new Playback(balancer);
  const first = playback.still;
  playback.press();
  expect(playback.advance(600_000).length).toBeLessThanOrEqual(3);
  expect(playback.lookBack(first.frame.panels[0]!.atUs + 1)).toEqual(first);
  expect(playback.lookBack(Infinity)).toBe(playback.still);
});

test('an experiment that can’t be undone ends, and the next press starts it again', async () => {
  const playback = new Playback(await demoFigure('dead-node'));
  const first = playback.still;
  playback.press();
  expect([playback.moves, playback.nextMove]).toEqual([1, undefined]);
  playback.advance(playback.clip.durationMs);
  playback.press();
  expect([playback.moves, playback.still]).toEqual([0, first]);
});

test('the log has the uses so far, and ends at the frame that’s showing', () => {
  const playback = new Playback(balancer);
  expect(playback.log).toEqual({ uses: [], endUs: timeOf(playback.still.frame) });
  playback.press();
  const { endUs, uses } = playback.log;
  expect(uses).toEqual([{ id: 'cp-1', atUs: endUs }]);
  play(playback, 2_000);
  expect(playback.log).toEqual({ uses, endUs: timeOf(playback.still.frame) });
  expect(playback.log.endUs).toBeGreaterThan(endUs);
});

test('a figure with steps stops at its first and its last', async () => {
  const playback = new Playback(await demoFigure('apply'));
  playback.press();
  const { length } = playback.clip.frames;
  const indexes = [-1, 1, 1, -1, length - 2, 1].map((by) => {
    playback.step(by);
    return playback.frameIndex;
  });
  expect(indexes).toEqual([0, 1, 2, 1, length - 1, length - 1]);
  expect(playback.waitMs, 'no timer is left').toBe(Infinity);
});

test('a still shows a few requests of each client, with a failure if one comes soon', () => {
  const sent = (kind: 'api' | 'app', results: string) =>
    results
      .split('')
      .map((one) => ({ kind, panel: 0, hops: [], ...(one === 'x' && { error: one }) }));
  const shown = (...requests: ReturnType<typeof sent>): string =>
    chooseStillRequests(requests)
      .map(({ error = '.' }) => error)
      .join('');
  expect(shown(...sent('api', '....x'), ...sent('app', 'xxxxx'))).toBe('..xxxx');
  expect(shown(...sent('api', 'xxxx.'))).toBe('xx.');
  expect(shown(...sent('api', '......x'))).toBe('...');
});

describe.each(figures)('the figure $id', ({ id }) => {
  test('opens with its goal unmet, and its button meets it', async () => {
    expect(findGoalClip(await demoFigure(id))).toBeGreaterThan(0);
  });

  test('says that a client works or fails only while every request does', async () => {
    const verdicts = await listVerdicts(id);
    expect(verdicts.filter((one) => /works failed|fails answered/.test(one))).toEqual([]);
  });
});

async function listVerdicts(id: string): Promise<string[]> {
  return (await demoFigure(id)).clips.flatMap((clip) => {
    const stills = listStills(clip);
    const loop = clip.loop.map((request) => ({ ...request, atMs: Infinity }));
    return [...clip.requests, ...loop].map(({ atMs, error, kind, panel }) => {
      const frameAt = (ms: number): FigureFrame =>
        stills[clip.frames.findLastIndex((one) => one.atMs <= ms)]!.frame;
      const healthAt = (ms: number): Verdict | undefined =>
        new Map(Object.entries(frameAt(ms).panels[panel]!.verdicts)).get(kind);
      // A pod can fail or recover between two ticks, and then the label changes at the second.
      const tickMs = kind === 'api' ? 0 : TICK_US / MILLISECOND / frameAt(atMs).speed;
      const health = healthAt(atMs) === healthAt(atMs + tickMs) ? healthAt(atMs) : 'changing';
      return `${kind} ${health} ${error === undefined ? 'answered' : 'failed'} at ${atMs} ms`;
    });
  });
}

test.each(['load-balancer', 'stacked-or-external', 'front-page'])(
  '%s has a failover, and ends where it began',
  async (id) => {
    expect(await listVerdicts(id)).toContainEqual(expect.stringContaining('api unsettled failed'));
    const { clips, isCyclic } = await demoFigure(id);
    const [first, last] = [clips[0]!, clips.at(-1)!].map((clip) => {
      const { panels, text } = listStills(clip).at(-1)!.frame;
      return {
        text,
        panels: panels.map(({ backends, etcd, verdicts }) => ({ backends, etcd, verdicts })),
      };
    });
    expect(last!.panels).toEqual(first!.panels);
    // The front page ends by suggesting something else, so its button doesn't go round again.
    expect(last!.text === first!.text).toBe(id !== 'front-page');
    expect(isCyclic).toBe(id !== 'front-page');
  },
);

test('a move’s progress ends when its result shows', async () => {
  const playback = new Playback(await demoFigure('leader-election'));
  expect(playback.isSettled).toBe(true);
  playback.press();
  playback.advance(playback.progress.totalMs - 1);
  expect(playback.isSettled).toBe(false);
  expect(playback.still.frame.isGoalMet).toBe(false);
  playback.advance(1);
  expect(playback.isSettled).toBe(true);
  expect(playback.still.frame.isGoalMet).toBe(true);
});

test('during the last move, the button skips to the result before it starts again', async () => {
  const playback = new Playback(await demoFigure('dead-node'));
  playback.press();
  expect(playback.action).toBe('Skip to the result');
  playback.press();
  expect([playback.still.frame.isGoalMet, playback.action]).toEqual([true, 'Start again']);
  playback.press();
  expect(playback.moves).toBe(0);
});

test('etcd is marked as soon as kubectl fails because of it', async () => {
  const frames = listStills((await demoFigure('etcd-off')).clips[1]!).map(({ frame }) => frame);
  const failing = frames
    .flatMap(({ panels }) => panels)
    .filter((one) => one.verdicts.api !== 'works');
  const states = failing.map(({ components }) => {
    const { problem, status } = components.find(({ name }) => name === 'etcd')!;
    return status === 'running' ? problem : status;
  });
  expect([...new Set(states)]).toEqual(['stopping', 'stopped']);
});

// It depends on which client reconnects first, so a change of timing can lose it.
test('the recording of load-balancer-off has the errors that follow the outage', async () => {
  expect(await listVerdicts('load-balancer-off')).toContainEqual(
    expect.stringMatching(/^app \w+ failed/),
  );
});
