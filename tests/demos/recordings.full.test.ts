// Plays each figure's experiment on a live cluster, and compares it with the recording.
import { describe, expect, test } from 'vitest';
import { MILLISECOND, runPreloaded } from '../../labs/cluster/kernel/index.ts';
import type { Demo } from '../../labs/demos/demo.ts';
import type { Figure } from '../../labs/demos/figure.ts';
import { figures } from '../../labs/demos/index.ts';
import { hasSteps, type TrafficView } from '../../labs/demos/view.ts';
import { openDemo } from '../../labs/host/demo/figure.ts';
import { DemoRun, TICK_US } from '../../labs/host/demo/index.ts';
import { STEADY_TICKS } from '../../labs/host/demo/play-move.ts';
import { takeFrame } from '../../labs/host/demo/take-frame.ts';
import { takeSteps } from '../../labs/host/demo/take-steps.ts';
import { parts, type Parts } from '../../labs/host/parts.ts';
import type { Clip, FigureFrame, FigureRequest } from '../../labs/host/protocol/figure.ts';
import type { ClientRequest } from '../../labs/observers/clients/client-shape.ts';
import { timeOf } from '../../src/demos/draw/layouts.ts';
import { listStills, Playback } from '../../src/demos/play/playback.ts';
import { demoFigure } from '../../src/figures/scenes/scenes.ts';
import { sampled } from '../sampling.ts';
import { replay, withoutSpeed } from './live-frames.ts';
import { Wiretap } from './wiretap.ts';

const isStepped = ({ panels }: Figure): boolean => hasSteps(panels[0]!.demo.draws);

/**
 * Together, these have every kind of dot, two panels, and both views with steps. The others differ
 * in their cluster and controls, and lessons/scenes.full.test.ts records every figure again.
 */
const IN_CI = [
  'front-page',
  'stacked-or-external',
  'stacked',
  'kubelet-off',
  'controllers-off',
  'coredns-off',
  'leader-election',
  'operator',
  'rule-stale',
  'rule-quorum',
  'rule-replicas',
  'rule-fit',
  'rule-restart',
  'raft-partition',
  'apply-without-scheduler',
  'service-rules',
];
const chosen = sampled(figures, { ci: IN_CI, deep: 12, name: ({ id }) => id });

test('the figures that CI plays have every kind of dot', () => {
  const listKinds = (some: readonly Figure[]) =>
    new Set(some.flatMap(({ panels }) => (panels[0]!.demo.draws as TrafficView).traffic));
  const withDots = figures.filter((figure) => !isStepped(figure));
  expect(listKinds(withDots.filter(({ id }) => IN_CI.includes(id)))).toEqual(listKinds(withDots));
});

/** A live run of one panel, with everything that it sent. */
interface Tapped {
  readonly run: DemoRun;
  readonly tap: Wiretap;
  readonly sent: ClientRequest[];
  /** A pod's call has a frame of its own, between two ticks. */
  readonly callFrames: FigureFrame[];
}

async function openTapped(figure: Figure, demo: Demo): Promise<Tapped> {
  let tap: Wiretap | undefined;
  // The first dots are sent before a run is open, so the tap starts with its observer.
  const observer: Parts['observer'] = async (name) => {
    const follow = await parts.observer!(name);
    return (cluster) => {
      tap = new Wiretap(cluster);
      return follow!(cluster);
    };
  };
  const run = await DemoRun.open(demo, { ...parts, observer });
  // An etcd cluster has no such observer.
  const tapped: Tapped = {
    run,
    tap: tap ?? new Wiretap(run.session.cluster),
    sent: [],
    callFrames: [],
  };
  run.onRequest = (request) => {
    tapped.sent.push(structuredClone(request));
    if (request.kind === 'pods') tapped.callFrames.push(takeFrame(figure, [run]));
  };
  return tapped;
}

/** The first panel gets to each frame as a page's cluster does, by the playback's log. */
function expectSameFrames(figure: Figure, playback: Playback, live: readonly Tapped[]): void {
  const runs = live.map(({ run }) => run);
  const [first, ...others] = runs as [DemoRun, ...DemoRun[]];
  for (const _ of playback.clip.frames) {
    const { frame } = playback.still;
    replay(first, playback.log);
    for (const [at, run] of others.entries())
      replay(run, { uses: [], endUs: timeOf(frame, at + 1) });

    if (first.session.nowUs === timeOf(frame)) {
      const taken = takeFrame(figure, runs);
      expect(withoutSpeed(frame)).toEqual(withoutSpeed(taken));
      // A recording may slow down for a sentence.
      expect(frame.speed).toBeLessThanOrEqual(taken.speed);
    } else {
      const calls = live[0]!.callFrames.map((one) => withoutSpeed(one).panels);
      expect(calls).toContainEqual(withoutSpeed(frame).panels);
    }
    playback.step(1);
  }
}

function describeRoute({ error, followUps, hops, kind }: Omit<ClientRequest, 'sentUs'>): string {
  const paths = followUps?.map((together) => together.map((path) => [path.hops, path.error]));
  return JSON.stringify([kind, hops, error, paths]);
}

/** Each dot is a different request, which was sent while its frame was showing. */
function expectRealDots(clip: Clip, panel: number, { sent, tap }: Tapped): void {
  const timesUs = listStills(clip).map(({ frame }) => timeOf(frame, panel));
  const { endUs } = clip.runs[panel]!;
  const take = (dot: FigureRequest, fromUs: number, toUs: number): void => {
    const candidates = sent.filter(({ sentUs }) => sentUs >= fromUs && sentUs < toUs);
    const found = candidates.find((request) => describeRoute(request) === describeRoute(dot));
    expect(found, JSON.stringify(dot)).toBeDefined();
    sent.splice(sent.indexOf(found!), 1);
    tap.expectCarried(found!);
  };
  const isOurs = (dot: FigureRequest): boolean => dot.panel === panel;

  const loopUs = endUs - (STEADY_TICKS - 1) * TICK_US;
  for (const dot of clip.loop.filter(isOurs))
    take(dot, loopUs + dot.atMs * MILLISECOND, loopUs + (dot.atMs + 1) * MILLISECOND);
  const loopEndUs = loopUs + clip.loopMs * MILLISECOND;
  const missed = sent.filter(({ sentUs }) => sentUs >= loopUs && sentUs < loopEndUs);
  expect(missed, 'the steady state has a dot for every request').toEqual([]);

  for (const dot of clip.requests.filter(isOurs)) {
    const at = clip.frames.findLastIndex(({ atMs }) => atMs <= dot.atMs);
    // A pod's call is sent just before the frame in which it arrives.
    const fromUs = timesUs[at]! - (['pods', 'create', 'bind'].includes(dot.kind) ? TICK_US : 0);
    take(dot, fromUs, (timesUs[at + 1] ?? loopUs) + TICK_US);
  }
}

describe('a recording has the frames of a live run, and only dots that the kernel carried', () => {
  test.each(chosen.filter((figure) => !isStepped(figure)))('$id', async (figure) => {
    const recording = await demoFigure(figure.id);
    const playback = new Playback(recording);
    const live: Tapped[] = [];
    for (const { demo } of figure.panels) live.push(await openTapped(figure, demo));

    for (const [at, clip] of recording.clips.entries()) {
      if (at > 0) playback.press();
      playback.step(-playback.frameIndex);
      for (const { run } of live.slice(1))
        for (const control of recording.experiment[at - 1]?.uses ?? [])
          runPreloaded(run.use(control));
      expectSameFrames(figure, playback, live);

      for (const [panel, tapped] of live.entries()) {
        replay(tapped.run, { uses: [], endUs: clip.runs[panel]!.endUs });
        expect(tapped.run.record).toEqual(clip.runs[panel]);
        expectRealDots(clip, panel, tapped);
      }
      const { panels, text } = takeFrame(
        figure,
        live.map(({ run }) => run),
      );
      const steady = { text, panels: panels.map(({ verdicts }) => ({ verdicts })) };
      expect(playback.still.frame, 'the last frame stays true').toMatchObject(steady);
    }

    const dots = recording.clips.flatMap(({ loop, requests }) => [...requests, ...loop]);
    const { traffic } = recording.draws as TrafficView;
    expect(new Set(dots.map(({ kind }) => kind))).toEqual(new Set(traffic));
  });
});

describe('a recording has the steps of a live run', () => {
  test.each(chosen.filter(isStepped))('$id', async ({ id }) => {
    const recording = await demoFigure(id);
    const playback = new Playback(recording);
    const run = await openDemo(id);
    for (const clip of recording.clips) {
      replay(run, playback.log);
      const frames = JSON.parse(JSON.stringify(takeSteps(run))) as FigureFrame[];
      expect(listStills(clip).map(({ frame }) => frame)).toEqual(frames);
      expect(clip.runs).toEqual([run.record]);
      playback.press();
    }
  });
});
