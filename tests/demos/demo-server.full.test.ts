// How a live cluster follows a recording and takes over, on a clock that the test controls.
import { expect, test } from 'vitest';
import { SECOND } from '../../labs/cluster/kernel/index.ts';
import type { DemoAction } from '../../labs/host/protocol/demo.ts';
import { timeOf } from '../../src/demos/draw/layouts.ts';
import { listStills, Playback } from '../../src/demos/play/playback.ts';
import { demoFigure } from '../../src/figures/scenes/scenes.ts';
import { DemoPage } from './demo-page.ts';

const id = 'short-toleration';
const recording = await demoFigure(id);
const atRest: DemoAction = { action: 'follow', log: new Playback(recording).log };
const flip: DemoAction = { action: 'use', control: 'worker-2' };
const play = (isPlaying: boolean): DemoAction => ({ action: 'play', rate: Number(isPlaying) });

test('a demo queues an early click, speeds up waits, and has no timer at rest', async () => {
  const page = new DemoPage(id);
  await page.send(atRest, flip);
  await page.pass(5_000);
  expect(page.frames).toMatchObject([{ handled: 1, frame: { off: ['worker-2'] }, requests: [] }]);
  expect(page.timers).toEqual([]);
  const usedUs = timeOf(page.last.frame);

  await page.send(play(true));
  await page.pass(3_000);
  expect(page.last.frame.speed).toBe(8);
  expect((timeOf(page.last.frame) - usedUs) / SECOND).toBeGreaterThanOrEqual(22);
  expect((timeOf(page.last.frame) - usedUs) / SECOND).toBeLessThanOrEqual(24);
  const dots = page.frames.flatMap(({ requests }) => requests).filter(({ kind }) => kind === 'app');
  expect(new Set(dots.map(({ error }) => error === undefined))).toEqual(new Set([true, false]));
  expect(dots.length, 'a fast clock has only a sample of the requests').toBeLessThan(12);

  await page.send(play(false));
  const { length } = page.replies;
  await page.pass(1_000);
  expect([page.timers, page.replies.length]).toEqual([[], length]);

  // With nothing left to see, the clock stops although the demo is in view.
  await page.send(play(true));
  await page.pass(120_000);
  expect(page.last).toMatchObject({ isIdle: true, frame: { isGoalMet: true } });
  expect(page.timers).toEqual([]);
  const { changes, marks } = page.last.frame.panels[0]!.strip!;
  expect(marks.map(({ label }) => label)).toEqual([
    'worker-2 off',
    'Node is NotReady',
    'Pod is evicted',
    'New pod is ready',
  ]);
  expect(changes.map(({ level }) => level)).toEqual(['up', 'partial', 'up']);

  await page.send(play(true));
  await page.pass(1_000);
  expect(page.last.isIdle, 'Play restarts the clock').toBe(false);
});

test('slow motion slows the cluster’s clock', async () => {
  const page = new DemoPage(id);
  await page.send(atRest, flip);
  const usedUs = timeOf(page.last.frame);
  await page.send({ action: 'play', rate: 0.25 });
  await page.pass(3_000);
  expect(page.last.frame.speed).toBe(8);
  expect((timeOf(page.last.frame) - usedUs) / SECOND).toBeCloseTo(5.6, 0);
});

test('a cluster follows in silence, and starts again only to go back', async () => {
  const page = new DemoPage(id);
  const playback = new Playback(recording);
  playback.press();
  await page.send(play(true), atRest);
  playback.step(4);
  await page.send({ action: 'follow', log: playback.log });
  await page.pass(5_000);
  expect([page.replies, page.timers, page.opened.length]).toEqual([[], [], 1]);

  await page.send(flip);
  expect(page.last).toMatchObject({ handled: 1, frame: { off: [] } });
  expect(timeOf(page.last.frame)).toBe(playback.log.endUs);
  const faults = page.last.run.record.slice(recording.clips[0]!.runs[0]!.record.length);
  expect(faults).toHaveLength(2);

  await page.send(atRest);
  await page.pass(1_000);
  expect([page.timers, page.opened.length, page.frames.length]).toEqual([[], 2, 1]);
  await page.send(flip);
  expect(page.last.handled).toBe(2);
  expect(page.last.frame.panels[0]!.hosts).toEqual(
    listStills(recording.clips[1]!)[0]!.frame.panels[0]!.hosts,
  );
});

test('a busy cluster skips to the latest moment of the recording', async () => {
  const page = new DemoPage(id);
  const playback = new Playback(recording);
  playback.press();
  playback.step(2);
  await page.send(atRest, { action: 'follow', log: playback.log }, atRest);
  expect(page.opened).toHaveLength(1);
  expect((await page.opened[0]!).uses).toEqual([]);

  await page.send({ action: 'use', control: 'nothing' });
  expect(page.replies, 'an unknown control is reported').toEqual([
    { type: 'demo-failed', id, message: expect.stringContaining('nothing') },
  ]);
});

test('a cluster that can’t start is reported once, and leaves no timer', async () => {
  const page = new DemoPage(id, () => Promise.reject(new Error('offline')));
  await page.send(atRest, flip, play(true));
  await page.pass(1_000);
  expect(page.replies).toEqual([
    { type: 'demo-failed', id, message: expect.stringContaining('offline') },
  ]);
  expect(page.timers).toEqual([]);
});
