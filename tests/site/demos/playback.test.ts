import { describe, expect, test } from 'vitest';
import { figures } from '../../../labs/demos/index.ts';
import type { FigureRecording } from '../../../labs/host/protocol/figure.ts';
import { listStills, Playback, type Launch } from '../../../src/demos/recorded/playback.ts';
import { drawTraffic, listWires, TRAFFIC_WIDTHS } from '../../../src/diagram/traffic/index.ts';
import { demoFigure } from '../../../src/figures/scenes/scenes.ts';
import { geometryFlaws } from '../diagram/geometry-flaws.ts';

const read = async (id: string): Promise<FigureRecording> =>
  (await demoFigure(id)) as FigureRecording;
const balancer = await read('load-balancer');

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
  [...new Set(launches.map(({ request }) => request.hops[1]!.split('/')[0]!))].sort();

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
    const { label } = playback.nextAction;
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

describe.each(figures)('the figure $id', ({ id }) => {
  test('is drawn cleanly in every frame, with a wire for each dot', async () => {
    const { clips, layout, panels } = await read(id);
    const flaws = new Set<string>();
    for (const { frame, requests } of clips.flatMap(listStills)) {
      for (const [panel, { title = '' }] of panels.entries()) {
        for (const width of Object.values(TRAFFIC_WIDTHS[layout])) {
          const drawing = drawTraffic(layout, frame.panels[panel]!, title, width);
          for (const flaw of geometryFlaws(drawing)) flaws.add(`${width}: ${flaw}`);
          for (const { error, hops } of requests.filter((request) => request.panel === panel)) {
            // The load balancer's figure leaves out etcd, where none of its requests fails.
            const drawn = layout === 'balancer' && error === undefined ? 2 : hops.length;
            expect(listWires(drawing, hops), hops.join()).toHaveLength(drawn);
          }
        }
      }
    }
    expect([...flaws]).toEqual([]);
  });

  test('says that kubectl works or fails only while every request does', async () => {
    const verdicts = new Set<string>();
    for (const clip of (await read(id)).clips) {
      const stills = listStills(clip);
      for (const { atMs, error, panel } of clip.requests) {
        const { frame } = stills[clip.frames.findLastIndex((one) => one.atMs <= atMs)]!;
        verdicts.add(
          `${frame.panels[panel]!.health} ${error === undefined ? 'answered' : 'failed'}`,
        );
      }
    }
    expect(verdicts).toContain('Degraded failed');
    expect(verdicts).not.toContain('OK failed');
    expect(verdicts).not.toContain('Down answered');
  });

  test('ends where it began, so that it can be repeated', async () => {
    const { clips } = await read(id);
    const [first, last] = [clips[0]!, clips.at(-1)!].map((clip) => {
      const { panels, text } = listStills(clip).at(-1)!.frame;
      return {
        text,
        panels: panels.map(({ backends, etcd, health }) => ({ backends, etcd, health })),
      };
    });
    expect(last).toEqual(first);
  });
});
