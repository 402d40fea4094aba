/*
 * A step's key moment is when the facts that its point `asserts` came to hold (`findOnset`). For a
 * step that asserts none, it's the end of its key task (task-end.ts). The host reports it in the
 * step's result, and the page asks the history for that time's scene.
 *
 * The history can't supply two other pictures, so they're taken in the present, when the key task
 * ends: an Inside view (inside-keeper.ts), and the article's figure (recorder.ts), which has to
 * match the task's output above it. Asserted facts must still hold in both.
 */
import type { Lesson } from '../../lessons/kit/definition/lesson.ts';
import type { ChecklistTask } from '../../lessons/kit/definition/steps.ts';
import { holdAll, requests, type Fact } from '../../observers/account/facts.ts';
import type { HistoryLog } from '../../observers/history/index.ts';
import type { Scene } from '../../observers/scene-shape.ts';
import { findKeyTask } from '../protocol/key-task.ts';
import type { StepResult } from '../protocol/protocol.ts';
import { findTaskEnd, type Run } from './task-end.ts';

type History = Pick<HistoryLog, 'latest' | 'scenesBetween' | 'startUs'>;
type Declared = Pick<Lesson, 'declared'>;

/** Every report goes through the same past scenes again. */
const judged = new WeakMap<readonly Fact[], WeakMap<Scene, boolean>>();

/** Adds `keyMoment` to each step that the reader has begun. `results` need their `tasksDoneUs`. */
export function addKeyMoments(
  lab: Run & { readonly lesson: Declared },
  results: readonly StepResult[],
  history: History,
): StepResult[] {
  return results.map((result, at) => {
    const { tasksDoneUs: ticksUs } = result;
    const step = lab.lesson.declared?.find(({ id }) => id === result.id);
    if (!step || !ticksUs) return result;

    const { asserts, clearestWith, tasks } = step;
    if (!asserts) {
      const atUs = findKeyTaskEnd(tasks, ticksUs, lab);
      return atUs === undefined ? result : { ...result, keyMoment: { atUs } };
    }

    const doneUs = ticksUs[findKeyTask(tasks)] ?? ticksUs.at(-1)!;
    const earlierUs = results.slice(0, at).flatMap(({ tasksDoneUs = [] }) => tasksDoneUs);
    const laterUs = results.slice(at + 1).flatMap(({ tasksDoneUs = [] }) => tasksDoneUs);
    const scenes = history.scenesBetween(
      Math.max(0, ...earlierUs.filter((us) => us < ticksUs[0]!)),
      Math.min(...laterUs.filter((us) => us > ticksUs.at(-1)!)),
    );
    const held = scenes.map((scene) => holdIn(scene, asserts));
    const clear = scenes.map((scene, index) => held[index]! && holdIn(scene, clearestWith));
    const ticks = { firstUs: ticksUs[0]!, doneUs };
    const atUs = findOnset(scenes, clear, ticks) ?? findOnset(scenes, held, ticks);
    // The history has dropped the scenes that would tell.
    if (atUs === undefined && doneUs < history.startUs) return result;

    const keyUs = ticksUs[findKeyTask(tasks)];
    const triedUs = atUs === undefined && keyUs !== undefined && findTrial(scenes, asserts, keyUs);
    if (triedUs) {
      const isShownNow = holdAll(history.latest, allowUnsettled(asserts));
      return { ...result, keyMoment: { isShownNow, atUs: triedUs } };
    }

    const isShownNow = holdIn(history.latest, asserts);
    return { ...result, keyMoment: { isShownNow, ...(atUs !== undefined && { atUs }) } };
  });
}

/** Whether a scene can stand for a step's key moment. Any can, if the step asserts no facts. */
export function canShowPoint({ declared }: Declared, step: string, scene: Scene): boolean {
  return holdIn(scene, declared?.find(({ id }) => id === step)?.asserts);
}

/** The time of the history's scene that shows the key task's end, once the task has ticked. */
export function findKeyTaskEnd(
  tasks: readonly ChecklistTask[],
  ticksUs: readonly number[],
  run: Run,
): number | undefined {
  const key = findKeyTask(tasks);
  const doneUs = ticksUs[key];
  if (doneUs === undefined) return undefined;

  const { atUs } = findTaskEnd(tasks[key]!, doneUs, run);
  // The tick stands in until the wait is over, so that the moment doesn't move with the clock.
  const passedUs = atUs <= run.nowUs ? atUs : doneUs;
  // A tick is dated just before the next input, but a command's result is sampled at that input.
  const endUs = passedUs + Number(run.record.some((one) => one.atUs === passedUs + 1));
  // A solution injects its next fault in the microsecond that a command ends.
  const isOverlaid = run.record.some((one) => one.atUs === endUs && one.input.type === 'fault');
  return isOverlaid ? endUs - 1 : endUs;
}

function holdIn(scene: Scene, facts: readonly Fact[] | undefined): boolean {
  if (!facts) return true;
  const known = judged.get(facts) ?? new WeakMap<Scene, boolean>();
  judged.set(facts, known);
  if (!known.has(scene)) known.set(scene, holdAll(scene, facts));
  return known.get(scene)!;
}

/**
 * During a failover, a request can go either way, so no scene says that requests work. But the key
 * task ticks only once the reader's own has gone the way that the point says.
 */
function findTrial(
  scenes: readonly Scene[],
  facts: readonly Fact[],
  doneUs: number,
): number | undefined {
  // The sample that has a tick's result comes a microsecond later, and may have the next fault too.
  const samples = [doneUs + 1, doneUs].map((us) => scenes.findLast(({ atUs }) => atUs <= us));
  const scene = samples.find((sample) => sample && holdAll(sample, allowUnsettled(facts)));
  return scene && Math.max(doneUs, scene.atUs);
}

function allowUnsettled(facts: readonly Fact[]): Fact[] {
  return facts.map((fact) =>
    fact.kind === 'requests' ? requests(fact.target, ...fact.verdicts, 'unsettled') : fact,
  );
}

/**
 * When the facts came to hold. If that happened more than once, it's the time that led up to the
 * key task's tick, or else the next, for a quick reader, or else the last, for a slow one.
 */
function findOnset(
  scenes: readonly Scene[],
  held: readonly boolean[],
  { doneUs, firstUs }: { readonly firstUs: number; readonly doneUs: number },
): number | undefined {
  // A tick is dated a microsecond before the sample that has its result.
  const indexOf = (tickUs: number): number =>
    scenes.findLastIndex(({ atUs }) => atUs <= tickUs + 1);
  const ticked = indexOf(doneUs);
  const next = held.indexOf(true, Math.max(0, ticked));
  const found = next === -1 ? held.lastIndexOf(true) : next;
  // A recovery's facts also held before its outage, which proves nothing.
  if (found === -1 || found < indexOf(firstUs)) return undefined;

  const before = held.lastIndexOf(false, found);
  if (before !== -1) return scenes[before + 1]!.atUs;
  // What was true before the step began has no event of its own.
  return found === ticked ? Math.max(doneUs, scenes[found]!.atUs) : scenes[found]!.atUs;
}
