// A reader can leave a recording at any frame: to the page's own cluster, or to the playground.
import { expect, test } from 'vitest';
import { runPreloaded } from '../../labs/cluster/kernel/index.ts';
import type { Demo } from '../../labs/demos/demo.ts';
import { figures, findFigure } from '../../labs/demos/index.ts';
import { openDemo } from '../../labs/host/demo/figure.ts';
import { MARKS_MAX } from '../../labs/host/demo/index.ts';
import { takeFrame } from '../../labs/host/demo/take-frame.ts';
import { openSession } from '../../labs/host/open-session.ts';
import type { FigureRecording } from '../../labs/host/protocol/figure.ts';
import { playRecord } from '../../labs/host/replay.ts';
import { findPlayground } from '../../labs/lessons/playground/lesson.ts';
import { countEtcdLab } from '../../labs/observers/health/etcd.ts';
import { observeCluster } from '../../labs/observers/state/index.ts';
import type { ComponentState, PodState } from '../../labs/observers/state/state-shape.ts';
import { timeOf } from '../../src/demos/draw/layouts.ts';
import { listStills, Playback } from '../../src/demos/play/playback.ts';
import { linkToRun } from '../../src/demos/playground-link.ts';
import { demoFigure } from '../../src/figures/scenes/scenes.ts';
import { readLink } from '../../src/lab/session/records/lab-link.ts';
import type { LabRecord } from '../../src/lab/session/records/record-format.ts';
import { sampled } from '../sampling.ts';
import { replay, withoutSpeed } from './live-frames.ts';

interface Point {
  readonly id: string;
  readonly moves: number;
  readonly frame: number;
  /** `middle` and `end` are those of a move. */
  readonly name: string;
}

/** Leaves out the frames of a pod's calls, because a cluster can't stop between two ticks. */
function listPoints(id: string, { clips }: FigureRecording): Point[] {
  return clips.flatMap(({ frames, requests }, moves) => {
    const isCall = (atMs: number): boolean =>
      requests.some((request) => request.kind === 'pods' && request.atMs === atMs);
    const kept = [...frames.keys()].filter((at) => !isCall(frames[at]!.atMs));
    return kept.map((frame, at) => {
      const isMiddle = at === Math.floor(kept.length / 2);
      const place = at === kept.length - 1 ? 'end' : isMiddle ? 'middle' : `frame ${frame}`;
      return { id, moves, frame, name: `${id}, move ${moves}, ${place}` };
    });
  });
}

const points: Point[] = [];
for (const { id } of figures) {
  const recording = await demoFigure(id);
  // A view with steps has no clock, and the tests of its claims replay it.
  if ('traffic' in recording.draws) points.push(...listPoints(id, recording));
}

async function playTo({ frame, id, moves }: Point): Promise<Playback> {
  const playback = new Playback(await demoFigure(id));
  for (let move = 0; move < moves; move++) playback.press();
  playback.step(frame - playback.frameIndex);
  return playback;
}

const choose = (ci: readonly string[]): Point[] =>
  sampled(points, { ci, deep: 60, name: ({ name }) => name });

// recordings.full.test.ts follows every frame in order. Here, a cluster goes straight to one.
test.each(choose(['front-page, move 3, middle', 'short-toleration, move 1, middle']))(
  'a new cluster reaches the frame of $name',
  async (point) => {
    const { log, still } = await playTo(point);
    const [{ demo }] = findFigure(point.id).panels as [{ demo: Demo }];
    const run = await openDemo(demo.id);
    expect(run.leadsTo(log)).toBe(true);
    replay(run, log);
    const frame = takeFrame({ id: demo.id, goal: demo.goal, panels: [{ demo }] }, [run]);
    expect(withoutSpeed(frame).panels[0]).toEqual(withoutSpeed(still.frame).panels[0]);
  },
);

const outlineComponent = ({ host, name, status }: ComponentState): string =>
  `${host}/${name} ${status}`;
const outlinePod = ({ ip, node, status }: Pick<PodState, 'ip' | 'node' | 'status'>): string =>
  `${node} ${ip} ${status}`;

test.each(
  choose([
    'load-balancer, move 1, middle',
    'load-balancer, move 2, end',
    'stacked-or-external, move 1, middle',
    'stacked-or-external, move 2, end',
    'front-page, move 2, end',
    'controllers-off, move 3, end',
    'rule-quorum, move 3, end',
    // During a pause between two of a control's commands.
    'rule-lease, move 3, frame 1',
  ]),
)('the link to the playground continues from $name', async (point) => {
  const { clip, runs, still } = await playTo(point);
  const panel = runs.length - 1;
  const { cluster } = findFigure(point.id).panels[panel]!.demo;
  const run = { ...runs[panel]!, endUs: timeOf(still.frame, panel) };
  const link = await linkToRun('/playground/', cluster, run);

  const lesson = findPlayground(`playground/${cluster}`)!;
  const packed = link.split('#lab=')[1]!;
  const { head, inputs } = (await readLink(`playground/${cluster}`, packed)) as LabRecord;
  const session = await openSession({ lesson, seed: head.seed! });
  const readState =
    lesson.topology.profile === 'etcd' ? undefined : observeCluster(session.cluster);
  const played = { record: inputs, endUs: head.endUs, isOfOtherBuild: true };
  expect(await playRecord(session, played)).toEqual({ replacements: [] });

  expect(session.nowUs).toBe(run.endUs);
  const state = readState?.() ?? { etcd: countEtcdLab(session.cluster), components: [], pods: [] };
  const { components, etcd, hosts, pods } = still.frame.panels[panel]!;
  expect(state.etcd).toEqual(etcd);
  expect(hosts.filter(({ isOn, name }) => session.cluster.machine(name).isOn !== isOn)).toEqual([]);
  expect(state.components.map(outlineComponent)).toEqual(
    expect.arrayContaining(components.map(outlineComponent)),
  );
  if (pods === undefined) return;
  const live = state.pods.filter(({ namespace }) => namespace === 'default');
  // The playground has none of the demo's clients, so a pod that's changing can be a frame apart.
  const stills = listStills(clip);
  const apart = point.frame === stills.length - 1 ? 0 : 1;
  const drawn = stills
    .slice(Math.max(0, point.frame - apart), point.frame + apart + 1)
    .map(({ frame }) => frame.panels[panel]!.pods!.filter(({ status }) => status !== 'Deleted'));
  expect(drawn.map((all) => all.map(outlinePod).sort())).toContainEqual(
    live.map(outlinePod).sort(),
  );
});

test('a run leads only to a log that has its uses and hasn’t ended', async () => {
  const run = await openDemo('short-toleration');
  const { nowUs } = run.session;
  const use = { id: 'worker-2', atUs: nowUs };
  expect(run.leadsTo({ uses: [], endUs: nowUs })).toBe(true);
  expect(run.leadsTo({ uses: [], endUs: nowUs - 1 })).toBe(false);
  expect(run.leadsTo({ uses: [{ ...use, atUs: nowUs - 1 }], endUs: Infinity })).toBe(false);
  runPreloaded(run.use(use.id));
  expect(run.leadsTo({ uses: [use], endUs: Infinity })).toBe(true);
  expect(run.leadsTo({ uses: [], endUs: Infinity })).toBe(false);
  expect(run.leadsTo({ uses: [{ ...use, id: 'cp-1' }], endUs: Infinity })).toBe(false);

  for (let uses = 0; uses < MARKS_MAX; uses++) runPreloaded(run.use(use.id));
  const { marks } = run.status;
  expect(marks, 'a long run forgets its oldest marks').toHaveLength(MARKS_MAX);
  expect([marks[0]!.label, marks.at(-1)!.label]).toEqual(['worker-2 on', 'worker-2 off']);
});
