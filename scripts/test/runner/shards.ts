// Splits slow test files, so that no core is left with one long file at the end of a run.
//
// Vitest gives each file to a single worker. So for each shard, a run writes a small file that
// imports the real one, whose `inShard` then picks its cases: see tests/shard.ts.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { createSecondsLookup } from './durations.ts';
import { root } from './project-files.ts';

/** Short enough to fill the cores evenly, and to lose little when a deep run is interrupted. */
const SHARD_SECONDS = 25;
/** Each sharded file has at least this many cases. A shard without any would fail. */
const MAX_SHARDS = 8;

/** The folder of a run's shard files. */
const FOLDER = /^.*\.cache\/shards-\w+\//;
const SHARD = /\.(\d+)-of-(\d+)\.test\.ts$/;

export interface Shard {
  readonly file: string;
  /** From 1 to `count`. */
  readonly number: number;
  readonly count: number;
}

/** Replaces each slow file with the names of its shards, such as `a.test.ts.1-of-3.test.ts`. */
export function splitFiles(files: readonly string[], secondsOf = createSecondsLookup()): string[] {
  return files.flatMap((file) => splitFile(file, secondsOf(file)));
}

function splitFile(file: string, seconds: number): string[] {
  const count = Math.min(Math.ceil(seconds / SHARD_SECONDS), MAX_SHARDS);
  if (count < 2 || !/\binShard\(/.test(readFileSync(root + file, 'utf8'))) return [file];
  return Array.from({ length: count }, (_, at) => `${file}.${at + 1}-of-${count}.test.ts`);
}

/** Takes a shard's name or path. An ordinary file counts as shard 1 of 1. */
export function parseShard(path: string): Shard {
  const [, number = 1, count = 1] = SHARD.exec(path) ?? [];
  return {
    file: stripShardFolder(path).replace(SHARD, ''),
    number: Number(number),
    count: Number(count),
  };
}

export function stripShardFolder(path: string): string {
  return path.replace(FOLDER, '');
}

/** Returns the path that Vitest should run for a file or a shard. */
export function writeShard(name: string, folder: string): string {
  const { count, file, number } = parseShard(name);
  if (count === 1) return name;
  const path = `${folder}/${name}`;
  mkdirSync(dirname(root + path), { recursive: true });
  // Without the query, a worker that has run another shard wouldn't evaluate the file again.
  writeFileSync(root + path, `import '/${file}?shard=${number}';\n`);
  return path;
}
