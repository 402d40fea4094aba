// How long each slow test file takes. A run starts the slowest first, and splits them into shards.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { root } from './project-files.ts';

/** Seconds, by the file's path from the project root. */
export type Durations = Readonly<Record<string, number>>;

export const RECORDED_FILE = `${root}tests/durations.json`;

/** The order of faster files doesn't matter, and their times would only add noise to a diff. */
const RECORDED_SECONDS_MIN = 2;

/** Every whole run leaves its times here, so that recording them needs no second run. */
export function lastRunFileOf(set: 'quick' | 'full'): string {
  return `${root}.cache/durations/${set}.json`;
}

export function readDurations(path = RECORDED_FILE): Durations {
  return existsSync(path) ? (JSON.parse(readFileSync(path, 'utf8')) as Durations) : {};
}

/** Leaves out the fast files, and those that no longer exist. */
export function writeDurations(path: string, durations: Durations): void {
  const kept = Object.keys(durations)
    .filter((file) => durations[file]! >= RECORDED_SECONDS_MIN && existsSync(root + file))
    .sort()
    .map((file) => [file, Math.round(durations[file]!)]);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, `${JSON.stringify(Object.fromEntries(kept), undefined, 2)}\n`);
}

export function createSecondsLookup(): (file: string) => number {
  const durations = readDurations();
  return (file) => durations[file] ?? 0;
}
