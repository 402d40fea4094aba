import { scenesOf, startSceneOf } from '../../labs/host/scene.ts';
import type { Scene } from '../../labs/host/protocol/protocol.ts';
import { cacheScenes, readScenes } from './scene-cache.ts';

/** Each lesson runs once, and all of its figures share the result. */
const runs = new Map<string, Promise<ReadonlyMap<string, Scene>>>();

/**
 * Runs a lesson and returns the state of its cluster after a step.
 *
 * @throws if the lesson or step doesn't exist, which fails the build
 */
export async function sceneAfter(lesson: string, step: string): Promise<Scene> {
  const run = runs.get(lesson) ?? makeScenes(lesson);
  runs.set(lesson, run);
  const scene = (await run).get(step);
  if (!scene) throw new Error(`there is no step '${step}' in '${lesson}'`);
  return scene;
}

/** The cluster of a lab before its first step. */
export async function sceneAtStart(lab: string): Promise<Scene> {
  const key = `${lab}/start`;
  const scene = readScenes(key)?.get('start') ?? (await startSceneOf(lab));
  cacheScenes(key, new Map([['start', scene]]));
  return scene;
}

async function makeScenes(lesson: string): Promise<ReadonlyMap<string, Scene>> {
  const cached = readScenes(lesson);
  if (cached) return cached;
  const scenes = await scenesOf(lesson);
  cacheScenes(lesson, scenes);
  return scenes;
}
