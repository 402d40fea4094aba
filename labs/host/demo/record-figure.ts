/* Plays a figure's experiment, and keeps its frames and requests. Modules must be preloaded. */
import { MILLISECOND, runPreloaded, SECOND } from '../../cluster/kernel/index.ts';
import type { Figure } from '../../demos/figure.ts';
import { parts } from '../parts.ts';
import type { DemoFrame, MonitorReport } from '../protocol/demo.ts';
import type { Clip, FigureFrame, FigureRecording } from '../protocol/figure.ts';
import type { FigureRequest, PanelFrame } from '../protocol/figure.ts';
import type { LevelChange } from '../protocol/history.ts';
import { createPatch } from '../protocol/scene-patch.ts';
import { DemoRun, TICK_US } from './index.ts';
import { healthOf } from './monitors.ts';

/** Longer than any pause within a change, such as the one between two failing health checks. */
const STEADY_US = 12 * SECOND;
/** It holds whole rounds of requests to either two or three API servers. */
const LOOP_US = 6 * SECOND;
const CLIP_MAX_US = 300 * SECOND;
const DRAWN = ['haproxy', 'kube-apiserver', 'etcd'];

/** A frame, and the requests that were sent before the next one. */
interface Tick {
  readonly frame: FigureFrame;
  readonly requests: (Omit<FigureRequest, 'atMs'> & { readonly afterUs: number })[];
}

export async function recordFigure(figure: Figure): Promise<FigureRecording> {
  const { experiment, goal, layout } = figure;
  const runs: DemoRun[] = [];
  for (const { demo } of figure.panels) runs.push(await DemoRun.open(demo, parts));

  const clips = [recordClip(figure, runs)];
  for (const { control } of experiment) {
    for (const run of runs) runPreloaded(run.use(control));
    clips.push(recordClip(figure, runs));
  }

  const panels = figure.panels.map(({ demo: { cluster, id }, title }) => ({
    id,
    cluster,
    ...(title !== undefined && { title }),
  }));
  const switches = runs[0]!.demo.controls.filter((control) => 'off' in control);
  const labels = Object.fromEntries(switches.map(({ id, label }) => [id, label]));
  return { goal, layout, experiment, panels, switches: labels, clips };
}

function recordClip(figure: Figure, runs: readonly DemoRun[]): Clip {
  const played = playUntilSteady(figure, runs);
  const levels = runs.map((run) => findApiMonitor(run.takeFrame()).changes);
  const ticks = played.map(({ frame, requests }) => {
    const panels = frame.panels.map((panel, at) => withHindsight(panel, levels[at]!));
    return { frame: { ...frame, panels }, requests };
  });
  const action = ticks.slice(0, 1 - STEADY_US / TICK_US);
  const loop = ticks.slice(action.length, action.length + LOOP_US / TICK_US);

  const timesMs = listTimes(action);
  const kept = action.flatMap(({ frame }, at) => {
    const isDue = at % (SECOND / TICK_US) === 0 && frame.panels.some(({ strip }) => strip);
    const isNew = at === 0 || keyOf(frame) !== keyOf(action[at - 1]!.frame);
    return isDue || isNew ? { atMs: timesMs[at]!, frame } : [];
  });
  return {
    frames: kept.map(({ atMs, frame }, at) => ({
      atMs,
      patch: createPatch(kept[at - 1]?.frame, frame),
    })),
    requests: listRequests(action),
    durationMs: timesMs.at(-1)!,
    loop: listRequests(loop),
    loopMs: LOOP_US / MILLISECOND,
    runs: runs.map(({ record }) => structuredClone(record)),
  };
}

function playUntilSteady(figure: Figure, runs: readonly DemoRun[]): Tick[] {
  const startsUs = runs.map(({ session }) => session.nowUs);
  const ticks: Tick[] = [];
  for (let steadyUs = 0; steadyUs < STEADY_US;) {
    if (ticks.length * TICK_US > CLIP_MAX_US) throw new Error(`'${figure.id}' never settles.`);
    const frame = takeFigureFrame(figure, runs);
    const isSame =
      frame.speed === 1 && ticks.length > 0 && keyOf(frame) === keyOf(ticks.at(-1)!.frame);
    steadyUs = isSame ? steadyUs + TICK_US : TICK_US;
    ticks.push({ frame, requests: [] });

    for (const [panel, run] of runs.entries()) {
      runPreloaded(run.tick());
      for (const { sentUs, ...request } of run.takeRequests()) {
        const sinceUs = sentUs - startsUs[panel]!;
        // A tick includes its end, so a request that was sent by the time of the action has none.
        const at = Math.ceil(sinceUs / TICK_US) - 1;
        ticks[at]?.requests.push({ ...request, panel, afterUs: sinceUs - at * TICK_US });
      }
    }
  }
  return ticks;
}

export function takeFigureFrame({ phases }: Figure, runs: readonly DemoRun[]): FigureFrame {
  const panels = runs.map(takePanelFrame);
  const states = runs.map(({ state }) => state);
  const phase = phases?.find(({ when }) => when(...states)) ?? runs[0]!.phase;
  const text = typeof phase.text === 'string' ? phase.text : panels[0]!.text;
  return { text, speed: phase.speed ?? 1, isGoalMet: phase.isGoal === true, panels };
}

function takePanelFrame(run: DemoRun): PanelFrame {
  const { backends, cluster } = run.state;
  const frame = run.takeFrame();
  const { scene, text, timeline } = frame;
  const { changes, health } = findApiMonitor(frame);
  const components = cluster!.components.filter(({ name }) => DRAWN.includes(name));
  const panel = { atUs: scene.atUs, text, components, etcd: cluster!.etcd, backends, health };
  if (timeline === undefined) return panel;
  const { fromUs, marks } = timeline;
  return { ...panel, strip: { fromUs, marks, changes } };
}

function findApiMonitor({ monitors }: DemoFrame): MonitorReport {
  return monitors.find(({ name }) => name === 'api')!;
}

/**
 * A monitor needs several results to judge a moment, and a request takes time to fail. A recording
 * knows those results already, so its label for kubectl doesn't have to lag behind the diagram.
 */
function withHindsight(panel: PanelFrame, levels: readonly LevelChange[]): PanelFrame {
  const changes = levels.filter(({ atUs }) => atUs <= panel.atUs);
  const { strip } = panel;
  return { ...panel, health: healthOf(changes), ...(strip && { strip: { ...strip, changes } }) };
}

/** Frames with the same key look the same, apart from the time. */
function keyOf(frame: FigureFrame): string {
  return JSON.stringify(frame, (name, value: unknown) => (name === 'atUs' ? 0 : value));
}

/** When each tick is played, and lastly when they end. */
function listTimes(ticks: readonly Tick[]): number[] {
  const timesMs = [0];
  for (const { frame } of ticks) timesMs.push(timesMs.at(-1)! + toMs(TICK_US, frame.speed));
  return timesMs;
}

function listRequests(ticks: readonly Tick[]): FigureRequest[] {
  const timesMs = listTimes(ticks);
  const all = ticks.flatMap(({ frame, requests }, at) =>
    requests.map(({ afterUs, ...request }) => ({
      atMs: timesMs[at]! + toMs(afterUs, frame.speed),
      ...request,
    })),
  );
  return all.toSorted((a, b) => a.atMs - b.atMs);
}

function toMs(us: number, speed: number): number {
  return Math.round(us / MILLISECOND / speed);
}
