// Plays each recorded figure's experiment on a live cluster, and compares it with the recording.
import { describe, expect, test } from 'vitest';
import {
  runPreloaded,
  SECOND,
  type Kernel,
  type Process,
} from '../../labs/cluster/kernel/index.ts';
import { figures } from '../../labs/demos/index.ts';
import { openDemo } from '../../labs/host/demo/figure.ts';
import type { DemoRun } from '../../labs/host/demo/index.ts';
import { takeFigureFrame } from '../../labs/host/demo/record-figure.ts';
import { openSession } from '../../labs/host/open-session.ts';
import type { Clip, FigureFrame, FigureRecording } from '../../labs/host/protocol/figure.ts';
import { playRecord } from '../../labs/host/replay.ts';
import { findPlayground } from '../../labs/lessons/playground/lesson.ts';
import { requestPeerOf } from '../../labs/observers/requests/peers.ts';
import { observeCluster } from '../../labs/observers/state/index.ts';
import { listStills } from '../../src/demos/recorded/playback.ts';
import { demoFigure } from '../../src/figures/scenes/scenes.ts';

interface Carried {
  readonly atUs: number;
  /** `HOST/PROGRAM → HOST`. */
  readonly leg: string;
}

const ETCD_PORT = 2379;

/** Every connection attempt and every message to etcd, whoever it was for. */
function listen(kernel: Kernel): Carried[] {
  const carried: Carried[] = [];
  const note = (from: Process, to: string | undefined): void => {
    const { machine, who } = requestPeerOf(from);
    carried.push({ atUs: kernel.nowUs, leg: `${machine}/${who} → ${to}` });
  };
  kernel.network.taps.push({
    dialling: (from, _, to) => note(from, kernel.network.peek(to.address, from.netns)?.host.name),
    sent: (from, to) => {
      if (to.localPort === ETCD_PORT) note(from.process, to.netns.host.name);
    },
    dialled: () => undefined,
    ended: () => undefined,
    datagram: () => undefined,
  });
  return carried;
}

/** A recording judges kubectl's requests with hindsight. playback.test.ts checks those verdicts. */
function withoutVerdicts({ panels, ...frame }: FigureFrame): object {
  return {
    ...frame,
    panels: panels.map(({ health: _health, strip, ...panel }) => ({
      ...panel,
      marks: strip?.marks,
    })),
  };
}

function tickUntil(run: DemoRun, atUs: number): void {
  while (run.session.nowUs < atUs) runPreloaded(run.tick());
}

/** The clip's dots must be the live client's requests, one for one, on legs that carried them. */
function expectRealDots(
  clip: Clip,
  panel: number,
  run: DemoRun,
  fromUs: number,
  carried: Carried[],
): void {
  const dots = [...clip.requests, ...clip.loop].filter((request) => request.panel === panel);
  const requests = run.takeRequests().filter(({ sentUs }) => sentUs > fromUs);
  expect(dots.length).toBeGreaterThanOrEqual(6);
  for (const [at, { error, hops }] of dots.entries()) {
    const { sentUs } = requests[at]!;
    expect(error).toBe(requests[at]!.error);
    // A request takes milliseconds to reach its last hop.
    const legs = carried.filter(({ atUs }) => atUs >= sentUs && atUs < sentUs + SECOND / 20);
    const wanted = hops.map(
      (hop, index) => `${hops[index - 1] ?? 'workstation/client'} → ${hop.split('/')[0]}`,
    );
    expect(legs.map(({ leg }) => leg)).toEqual(expect.arrayContaining(wanted));
    if (error === undefined) expect(hops.at(-1)).toMatch(/\/etcd$/);
  }
}

describe.each(figures)('the recording of $id', (figure) => {
  test('has the frames of a live run, and a dot for each request that it carried', async () => {
    const { clips } = (await demoFigure(figure.id)) as FigureRecording;
    const runs: DemoRun[] = [];
    for (const { demo } of figure.panels) runs.push(await openDemo(demo.id));
    const carried = runs.map(({ session }) => listen(session.cluster.kernel));

    for (const [at, clip] of clips.entries()) {
      const action = figure.experiment[at - 1];
      for (const run of action ? runs : []) runPreloaded(run.use(action!.control));
      const startsUs = runs.map(({ session }) => session.nowUs);
      for (const { frame } of listStills(clip)) {
        runs.forEach((run, panel) => tickUntil(run, frame.panels[panel]!.atUs));
        expect(withoutVerdicts(takeFigureFrame(figure, runs))).toEqual(withoutVerdicts(frame));
      }
      for (const [panel, run] of runs.entries()) {
        tickUntil(run, clip.runs[panel]!.endUs);
        expectRealDots(clip, panel, run, startsUs[panel]!, carried[panel]!);
      }
    }
  });

  test('continues in the playground, from the middle of an action and from its end', async () => {
    const { clips, panels } = (await demoFigure(figure.id)) as FigureRecording;
    const panel = panels.length - 1;
    const lesson = findPlayground(`playground/${panels[panel]!.cluster}`)!;
    const moments = [
      { clip: clips[1]!, still: listStills(clips[1]!)[2]! },
      { clip: clips.at(-1)!, still: listStills(clips.at(-1)!).at(-1)! },
    ];
    for (const { clip, still } of moments) {
      const { atUs, components, etcd } = still.frame.panels[panel]!;
      const { record, seed } = clip.runs[panel]!;
      const session = await openSession({ lesson, seed });
      const readState = observeCluster(session.cluster);
      const report = await playRecord(session, { record, endUs: atUs, isOfOtherBuild: true });
      expect(report).toEqual({ replacements: [] });
      const state = readState();
      expect(state.etcd).toEqual(etcd);
      const statuses = components.map(({ host, name, status }) => ({ host, name, status }));
      expect(state.components).toEqual(
        expect.arrayContaining(statuses.map((status) => expect.objectContaining(status))),
      );
    }
  });
});
