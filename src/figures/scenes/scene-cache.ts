/*
 * Stores scenes, because running the labs takes longer than the rest of a build.
 *
 * The course's own scenes are committed, in the `scenes/` folder beside each lab. Such a file is
 * valid until its lesson changes: see hash-file.ts. A test catches a change to the simulator.
 * Any other scene, such as a team's, is cached until its lesson or the simulator changes.
 *
 * A key is `LESSON` for the scenes after its steps, `LAB/start`, `demos/ID` or `playground/inside`.
 */
import { randomUUID } from 'node:crypto';
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import type { StepScene } from '../../../labs/host/protocol/step-scene.ts';
import { isDevServer } from '../../curriculum/once-per-build.ts';
import { teamFolder } from '../../curriculum/team-folder.ts';
import { formatEntry, readEntries, readText } from './hash-file.ts';
import { parseScenes, type Scenes } from './scene-file.ts';
import { hashFolder, hashLesson, hashSimulator } from './source-hashes.ts';

const CACHE = 'node_modules/.cache/quorate';
/** The simulator has thousands of files, so the figures of one page share their hash. */
const SIMULATOR_HASH_MS = 2_000;

interface CacheFile<T> {
  /** The hash of the sources that were simulated. */
  readonly hash: string;
  readonly scenes: readonly (readonly [name: string, scene: T])[];
}

const hashes = new Map<string, string>();
let simulator: { readonly hash: string; readonly atMs: number } | undefined;

/** Returns undefined if the scenes are missing or stale. */
export function readScenes<T = StepScene>(key: string): Scenes<T> | undefined {
  return readCommitted<T>(key) ?? readCached<T>(key);
}

export function readCommitted<T = StepScene>(key: string): Scenes<T> | undefined {
  const file = committedFileOf(key);
  const text = readText(file);
  if (text === '') return undefined;
  const isCurrent = readEntries().includes(formatEntry(file, text, labHashOf(key)));
  return isCurrent ? parseScenes<T>(text) : undefined;
}

/** @param hash from before the lab ran, since its lesson may have been edited meanwhile */
export function cacheScenes<T>(key: string, scenes: Scenes<T>, hash: string): void {
  mkdirSync(CACHE, { recursive: true });
  // Tests read the cache while a build writes it.
  const temporary = `${CACHE}/${randomUUID()}.tmp`;
  writeFileSync(temporary, JSON.stringify({ hash, scenes: [...scenes] } satisfies CacheFile<T>));
  renameSync(temporary, cacheFileOf(key));
}

export function committedFileOf(key: string): string {
  const [lab, ...rest] = key.split('/');
  const folder = lab === 'demos' ? 'labs/demos' : `labs/lessons/${lab}`;
  return `${folder}/scenes/${rest.join('-') || 'steps'}.json`;
}

function readCached<T>(key: string): Scenes<T> | undefined {
  try {
    const { hash, scenes } = JSON.parse(readFileSync(cacheFileOf(key), 'utf8')) as CacheFile<T>;
    return hash === cacheHashOf(key) ? new Map(scenes) : undefined;
  } catch {
    return undefined;
  }
}

function cacheFileOf(key: string): string {
  return `${CACHE}/scenes-${key.replaceAll('/', '-')}.json`;
}

export function cacheHashOf(key: string): string {
  if (!simulator || (isDevServer && Date.now() - simulator.atMs > SIMULATOR_HASH_MS)) {
    simulator = { hash: hashSimulator('labs'), atMs: Date.now() };
  }
  return simulator.hash + labHashOf(key);
}

export function labHashOf(key: string): string {
  const [folder = ''] = key.split('/');
  if (!hashes.has(folder) || isDevServer) {
    const own = { demos: 'labs/demos', team: `${teamFolder}/labs` }[folder];
    hashes.set(folder, own ? hashFolder(own) : hashLesson('labs', folder));
  }
  return hashes.get(folder)!;
}
