import { runPreloaded, SECOND } from '../cluster/kernel/index.ts';
import { findLesson } from '../lessons/index.ts';
import type { Lesson } from '../lessons/kit/definition/lesson.ts';
import type { StepText } from '../lessons/kit/definition/steps.ts';
import { observeScenes } from '../observers/history/whole-scene.ts';
import type { Story } from '../observers/inside/inside-shape.ts';
import type { Scene } from '../observers/scene-shape.ts';
import type { StateReader } from '../observers/state/index.ts';
import { EXAMPLE_LAB, playExamples } from './inside-examples.ts';
import { MomentRecorder } from './key-moment/recorder.ts';
import { openSession } from './open-session.ts';
import { parts } from './parts.ts';
import { playTask } from './player/play-task.ts';
import { createPatch } from './protocol/scene-patch.ts';
import type { StepScene } from './protocol/step-scene.ts';
import type { Session } from './session.ts';
import { playUpTo } from './steps/play-step.ts';

export { playFigure } from './demo/figure.ts';

/** Long enough for elections and restarts to settle. */
const REST_US = 3 * SECOND;

/** The shell turns bracketed paste off once a line is entered, and on again before the prompt. */
const ENTERED = '\u001b[?2004l';
const PROMPT = '\u001b[?2004h';

/**
 * Plays a lesson's solutions in one run, and returns the settled cluster after each step, keyed by
 * step ID. The chapters' figures are drawn from these. Throws for an unknown lesson.
 *
 * @param wanted stop once these steps have been played, instead of at the end of the lesson
 */
export async function scenesOf(
  lessonId: string,
  wanted?: readonly string[],
): Promise<ReadonlyMap<string, StepScene>> {
  const lesson = findLesson(lessonId);
  if (!lesson) throw new Error(`there is no lesson '${lessonId}'`);
  const { readScene, session } = await openObserved(lesson);
  const scenes = new Map<string, StepScene>();
  const recorder = new MomentRecorder(session, readScene);
  for (const step of lesson.words.steps) {
    const { id, tasks } = step;
    const key = recorder.play(step);
    const solved = tasks && takeOutputs(session);
    const watched = await recordWatch(lesson, step);
    const outputs = solved?.map(([line, text]) => [line, watched.get(line) ?? text] as const);
    session.advance(session.nowUs + REST_US, Number.MAX_SAFE_INTEGER);
    const scene = withoutEndedPrograms(readScene());
    scenes.set(id, {
      ...scene,
      ...(outputs && { outputs }),
      ...(key && {
        keyMoment: { ...key, scene: createPatch(scene, withoutEndedPrograms(key.scene)) },
      }),
    });
    if (wanted?.every((one) => scenes.has(one))) break;
  }
  return scenes;
}

function takeOutputs(session: Session): StepScene['outputs'] {
  const { firstTerminal } = session.lesson.words;
  const commands = session.commands.filter(({ machine }) => machine === firstTerminal);
  // A here-document in the lab's setup is one command, but is entered as many lines.
  const printed = session.takeOutput(firstTerminal).split(ENTERED).slice(1).slice(-commands.length);
  return commands
    .slice(commands.length - printed.length)
    .map(({ line }, at) => [line, printed[at]!.split(PROMPT)[0]!]);
}

/**
 * The solver can end a background watch before it prints its event. So the step's commands are
 * typed again in a second run, with a reader's pause after each.
 */
async function recordWatch(lesson: Lesson, { id, tasks = [] }: StepText) {
  const printed = new Map<string, string>();
  const lines = tasks.flatMap(({ command }) => command ?? []);
  if (!lines.some((line) => line.endsWith('--watch &'))) return printed;
  const { session } = await openObserved(lesson);
  playUpTo(session, id, () => undefined);
  for (const line of lines) {
    runPreloaded(playTask(session, [line]));
    session.advance(session.nowUs + SECOND, Number.MAX_SAFE_INTEGER);
    const output = session.takeOutput(lesson.words.firstTerminal).split(ENTERED).at(-1)!;
    const [own, late = ''] = output.split(PROMPT);
    printed.set(line, own + late.replace(/^.*?# /, ''));
  }
  return printed;
}

/** Opens a lab with the observer attached as it is for a reader. etcd-only labs have none. */
export async function openObserved(lesson: Lesson) {
  const follow = await parts.observer?.(lesson.topology.profile);
  let startReading: (() => StateReader) | undefined;
  const session = await openSession({ lesson }, ({ cluster }) => {
    startReading = follow?.(cluster);
  });
  const readState = startReading?.();
  return { session, readState, readScene: observeScenes(session.cluster, readState) };
}

/** Leaves out stopped programs. Solutions exit on purpose, but a figure would show a failure. */
function withoutEndedPrograms(scene: Scene): Scene {
  if (!scene.cluster) return scene;
  const { programs = [], ...state } = scene.cluster;
  return {
    ...scene,
    cluster: { ...state, programs: programs.filter(({ status }) => status !== 'stopped') },
  };
}

/** The cluster as a reader finds it when the lab opens. Throws for an unknown lab. */
export async function startSceneOf(lessonId: string): Promise<Scene> {
  const lesson = findLesson(lessonId);
  if (!lesson) throw new Error(`there is no lesson '${lessonId}'`);
  const { readScene, session } = await openObserved(lesson);
  session.advance(session.nowUs + REST_US, Number.MAX_SAFE_INTEGER);
  return readScene();
}

/** An example of each Inside view, by the view's name. */
export async function exampleStories(): Promise<ReadonlyMap<string, Story>> {
  const { readState, session } = await openObserved(findLesson(EXAMPLE_LAB)!);
  return playExamples(session, readState!);
}
