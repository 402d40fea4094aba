// `npm run scenes` runs the course's labs, and writes the scenes that figures are drawn from.
// `npm run scenes -- NAME...` does so only for those folders of labs/lessons/, or for `demos`.
// `npm run scenes -- --edited` does so for the lessons whose scenes are out of date.
import { globSync, rmSync } from 'node:fs';
import { normalize } from 'node:path';
import { readText } from '../../src/figures/scenes/hash-file.ts';
import { committedFileOf, labHashOf, readCommitted } from '../../src/figures/scenes/scene-cache.ts';
import { formatScenes, parseScenes } from '../../src/figures/scenes/scene-file.ts';
import { checkMarks } from './scenes/check-marks.ts';
import { labOfKey, listCommittedKeys } from './scenes/committed-keys.ts';
import { describeChange } from './scenes/describe-change.ts';
import { pruneHashFile, writeScenes } from './scenes/write-scenes.ts';
import { simulateInWorkers } from '../build/scenes/simulate-in-workers.ts';

const all = listCommittedKeys();
const names = process.argv.slice(2);
const unknown = names.find((name) => name !== '--edited' && !all.map(labOfKey).includes(name));
if (unknown !== undefined) {
  console.error(`Unknown lab '${unknown}'. Usage: npm run scenes -- [--edited] [NAME...]`);
  console.error(`Available labs: ${[...new Set(all.map(labOfKey))].join(', ')}`);
  process.exit(2);
}

const keys = all.filter(
  (key) =>
    names.length === 0 ||
    names.includes(labOfKey(key)) ||
    (names.includes('--edited') && !readCommitted(key)),
);
const hashes = new Map(keys.map((key) => [key, labHashOf(key)]));
const wrongMarks: string[] = [];
let done = 0;
await simulateInWorkers(new Map(keys.map((key) => [key, undefined])), (result) => {
  const file = committedFileOf(result.key);
  if ('error' in result) {
    console.error(`${++done} of ${keys.length}: ${result.key} failed. ${result.error}`);
    process.exitCode = 1;
    return;
  }
  const text = formatScenes(result.scenes);
  const change = describeChange(readText(file), text) ?? 'is unchanged.';
  console.log(`${++done} of ${keys.length}: ${file} ${change}`);
  writeScenes(result.key, text, hashes.get(result.key)!);
  wrongMarks.push(...checkMarks(result.key, parseScenes(text)));
});
if (keys.length === 0) console.log('No lesson has been edited since its scenes were written.');

pruneHashFile(all);
const used = all.map((key) => normalize(committedFileOf(key)));
for (const file of globSync('labs/{demos,lessons/*}/scenes/*')) {
  if (used.includes(file)) continue;
  rmSync(file);
  console.log(`Removed ${file}, which no lab or page uses.`);
}

if (wrongMarks.length > 0) {
  console.error(`\n${wrongMarks.join('\n\n')}\n\nFailed: correct \`marks\`, and run this again.`);
  process.exitCode = 1;
}
