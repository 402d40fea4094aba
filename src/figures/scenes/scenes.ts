import type { FigureRecording } from '../../../labs/host/protocol/figure.ts';
import type { Scene, Story } from '../../../labs/host/protocol/protocol.ts';
import { applyPatch } from '../../../labs/host/protocol/scene-patch.ts';
import type { StepScene, RecordedMoment } from '../../../labs/host/protocol/step-scene.ts';
import { isDevServer } from '../../curriculum/once-per-build.ts';
import { cacheHashOf, cacheScenes, readScenes } from './scene-cache.ts';
import type { Scenes } from './scene-file.ts';

/** The key of the Inside views' examples. scene-cache.ts describes the others. */
export const INSIDE_EXAMPLES_KEY = 'playground/inside';
/** The only demo that no page's MDX names. */
export const FRONT_PAGE_DEMO = 'front-page';

/** Each lab is read or run once, and all of its figures share the result. */
const stored = new Map<string, Scenes<unknown> | undefined>();
const runs = new Map<string, Promise<Scenes<unknown>>>();

/**
 * Returns the state of a lesson's cluster after a step. Runs the whole lesson unless it's stored.
 *
 * @throws if the lesson or step doesn't exist, which fails the build
 */
export async function sceneAfter(lesson: string, step: string): Promise<StepScene> {
  const { keyMoment: _keyMoment, ...scene } = await loadStep(lesson, step);
  return scene;
}

/** The end of a step's key task. For a step that has none, it's the step's end, with no history. */
export async function keyMomentOf(lesson: string, step: string): Promise<RecordedMoment> {
  const { keyMoment, outputs: _outputs, ...scene } = await loadStep(lesson, step);
  if (!keyMoment) return { scene, entries: [], inputs: [] };
  return { ...keyMoment, scene: applyPatch(scene, keyMoment.scene) as Scene };
}

async function loadStep(lesson: string, step: string): Promise<StepScene> {
  const scene = (await load<StepScene>(lesson, step)).get(step);
  if (!scene) throw new Error(`there is no step '${step}' in '${lesson}'`);
  return scene;
}

/** The cluster of a lab before its first step. */
export async function sceneAtStart(lab: string): Promise<Scene> {
  return (await load<Scene>(`${lab}/start`)).get('start')!;
}

/** A demo's recording. Throws if it's unknown. */
export async function demoFigure(id: string): Promise<FigureRecording> {
  return (await load<FigureRecording>(`demos/${id}`)).get('figure')!;
}

/** An example of each Inside view, by the view's name. They all come from one run. */
export function exampleStories(): Promise<Scenes<Story>> {
  return load<Story>(INSIDE_EXAMPLES_KEY);
}

/** Runs the lab of a key. With `wanted`, a lesson stops after the last of those steps. */
export async function simulate(key: string, wanted?: readonly string[]): Promise<Scenes<unknown>> {
  // The simulator takes seconds to load, and isn't needed if every scene is stored.
  const simulator = await import('../../../labs/host/scene.ts');
  if (key === INSIDE_EXAMPLES_KEY) return simulator.exampleStories();
  const demo = /^demos\/(.+)/.exec(key)?.[1];
  if (demo) return new Map([['figure', await simulator.playFigure(demo)]]);
  // A team's lab may be called `start`.
  const lab = /^(?!team\/start$)(.+)\/start$/.exec(key)?.[1];
  if (lab) return new Map([['start', await simulator.startSceneOf(lab)]]);
  return simulator.scenesOf(key, wanted);
}

async function load<T>(key: string, name?: string): Promise<Scenes<T>> {
  if (!stored.has(key) || isDevServer) stored.set(key, readScenes(key));
  const scenes = stored.get(key);
  // The cache may end before this step, because a build stops at the lesson's last figure.
  if (scenes && (name === undefined || scenes.has(name))) return scenes as Scenes<T>;
  if (!runs.has(key)) runs.set(key, simulateAndCache(key));
  return runs.get(key) as Promise<Scenes<T>>;
}

async function simulateAndCache(key: string): Promise<Scenes<unknown>> {
  const hash = cacheHashOf(key);
  const scenes = await simulate(key);
  cacheScenes(key, scenes, hash);
  return scenes;
}
