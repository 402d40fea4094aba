/* What a figure about a rule adds to a frame: the rule itself, and what it has led to. */
import type { DemoState } from '../../demos/demo.ts';
import { podsOf } from '../../demos/shop.ts';
import type { TrafficLayout } from '../../demos/view.ts';
import { select } from '../../observers/account/facts.ts';
import type { PodState } from '../../observers/state/state-shape.ts';
import { RESTART_WINDOW_S, type TrialEvent } from '../../observers/trial-shape.ts';
import { readRuleFiles } from '../../rules/files.ts';
import type { FigureRule, FigureTrial, PanelFrame, PodStage } from '../protocol/figure.ts';
import { describeCall } from './describe-call.ts';
import type { DemoRun } from './index.ts';

export function takeRule({ demo, meter, ruleText, state }: DemoRun, panel: PanelFrame): FigureRule {
  const { name } = demo.rule!;
  const original = readRuleFiles()[name];
  const problem = state.scene.rules?.find((edit) => edit.name === name)?.problem;
  const { call } = meter!;
  const text = call && describeCall(call, panel);
  const isEdited = ruleText !== original;
  // After a problem, the original decides, and the pane has none of its lines to light up.
  const line = isEdited ? call?.line : findReturn(original);
  return {
    name,
    ...(isEdited && { source: ruleText }),
    ...(text !== undefined && line !== undefined && { call: { text, line } }),
    ...(problem && { problem }),
  };
}

function findReturn(source: string): number {
  return source.split('\n').findIndex((line) => /^\s*return /.test(line)) + 1;
}

/** Undefined for a layout that draws no measurements. */
export function takeTrial(
  run: DemoRun,
  state: DemoState,
  layout: TrafficLayout,
): FigureTrial | undefined {
  const { scene } = state;
  const { copies } = scene.trial!;
  const count = (kind: TrialEvent['kind']): Record<string, number> =>
    countEach(select(scene, 'event', { kind }).map(({ host }) => host!));
  switch (layout) {
    case 'partition':
      return { copies, writes: select(scene, 'write', {}), isCut: scene.links.length > 0 };
    case 'edits':
      return { copies, writes: select(scene, 'write', {}), ...takeReplaced(run, state) };
    case 'replicas':
    case 'leaders':
      return {
        ...takeStages(state),
        counts: count('created'),
        deleted: select(scene, 'event', { kind: 'deleted' }).length,
        ...(layout === 'leaders' && takeVacancy(run, state)),
      };
    case 'capacity':
      return { ...takeStages(state), ...takeWorkers(state), counts: count('rejected') };
    case 'restarts':
      return { restarts: takeRestarts(run, state) };
    case 'heartbeats':
      return { counts: count('false-alarm'), ...takeSilence(run, state), ...takeDetection(state) };
    case 'service':
      return takeFailing(state);
    default:
      return undefined;
  }
}

/** An accepted update replaces the version that its call was given. */
function takeReplaced({ meter }: DemoRun, { scene }: DemoState): FigureTrial {
  const compared = meter!.call?.args[1] as string | undefined;
  const hasSaved = select(scene, 'write', { result: 'saved' }).length > 0;
  const isReplaced = compared !== undefined && compared !== scene.trial!.copies[0]!.version;
  return hasSaved && isReplaced ? { replacedVersion: compared } : {};
}

/** The controller counts from when it noticed a heartbeat, so the picture uses its count. */
function takeSilence({ meter }: DemoRun, { scene }: DemoState): FigureTrial {
  const { call } = meter!;
  if (!call) return {};
  const awaited = select(scene, 'node', { name: call.subject, isOn: false, isReady: true });
  const seconds = Math.round(call.args[0] as number);
  return awaited.length > 0 && seconds > 0 ? { silence: { node: call.subject, seconds } } : {};
}

function takeDetection({ scene }: DemoState): FigureTrial {
  const [detected] = select(scene, 'event', { kind: 'detected' });
  return detected ? { detection: { node: detected.host!, seconds: detected.delaySeconds! } } : {};
}

function takeVacancy({ meter }: DemoRun, { scene }: DemoState): FigureTrial {
  const seconds = meter!.leaderlessSeconds;
  if (seconds !== undefined) return { vacancy: { seconds, isOver: false } };
  const takeover = select(scene, 'event', { kind: 'took-over' }).at(-1);
  return takeover ? { vacancy: { seconds: takeover.delaySeconds!, isOver: true } } : {};
}

function takeFailing({ scene }: DemoState): FigureTrial {
  const obstacle = scene.health?.app?.obstacle;
  return obstacle?.kind === 'error-page' ? { failingNode: obstacle.host } : {};
}

function countEach(keys: readonly (number | string)[]): Record<string, number> {
  const counts: Record<string, number> = {};
  for (const key of keys) counts[key] = (counts[key] ?? 0) + 1;
  return counts;
}

function listActivePods(state: DemoState): PodState[] {
  return podsOf(state).filter(({ isFinished, status }) => !isFinished && status !== 'Terminating');
}

function stageOf({ isReady, node }: PodState): PodStage {
  if (isReady) return 'ready';
  return node === undefined ? 'waiting' : 'starting';
}

function takeStages(state: DemoState): Pick<FigureTrial, 'stages' | 'wanted'> {
  const stages = { ready: 0, starting: 0, waiting: 0 };
  for (const pod of listActivePods(state)) stages[stageOf(pod)]++;
  const shop = state.scene.cluster!.workloads.find(({ name }) => name === 'shop');
  return { stages, wanted: shop?.desired ?? 0 };
}

/** A pod that's about to be rejected holds none of its node's CPU, although the API counts it. */
function takeWorkers(state: DemoState): Pick<FigureTrial, 'workers'> {
  const running = listActivePods(state).filter(({ isRunning }) => isRunning);
  const names = select(state.scene, 'host', { role: 'worker' }).map(({ name }) => name);
  const nodes = state.scene.cluster!.nodes.filter(({ name }) => names.includes(name));
  const workers = nodes.map(({ cpu, name }) => ({
    name,
    millicores: cpu.allocatable,
    pods: running.filter(({ node }) => node === name).length,
  }));
  return { workers };
}

function takeRestarts({ meter }: DemoRun, state: DemoState): NonNullable<FigureTrial['restarts']> {
  const [pod] = listActivePods(state);
  // Its status changes several times a second after that, which nobody could read.
  const isStarting = pod?.status === 'Pending' || pod?.status === 'ContainerCreating';
  const times = select(state.scene, 'event', { kind: 'restarted' }).map(({ seconds }) => seconds);
  return {
    counts: countEach(times.map(Math.floor)),
    earlier: countEach(meter!.earlierRestarts.map(Math.floor)),
    seconds: pod ? Math.min(RESTART_WINDOW_S, Math.floor(state.seconds)) : 0,
    ...(pod && { pod: isStarting ? 'starting' : 'crashing' }),
  };
}
