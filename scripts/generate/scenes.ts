// `npm run scenes` runs the course's labs, and writes the scenes that figures are drawn from.
// `npm run scenes -- NAME...` does so only for those folders of labs/lessons/, or for `demos`.
// `npm run scenes -- --edited` does so for the lessons whose scenes are out of date.
import { globSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, normalize } from 'node:path';
import {
  committedFileOf,
  formatCommitted,
  labHashOf,
  readCommitted,
} from '../../src/figures/scenes/scene-cache.ts';
import { checkMarks } from './scenes/check-marks.ts';
import { labOfKey, listCommittedKeys } from './scenes/committed-keys.ts';
import { findDifference, listChangedOutputs } from './scenes/find-difference.ts';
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
  mkdirSync(dirname(file), { recursive: true });
  const text = formatCommitted(result.key, result.scenes, hashes.get(result.key));
  console.log(`${++done} of ${keys.length}: ${file} ${describeChange(file, text)}`);
  writeFileSync(file, text);
  wrongMarks.push(...checkMarks(result.key, readCommitted(result.key) ?? new Map()));
});
if (keys.length === 0) console.log('No lesson has been edited since its scenes were written.');

const used = all.map((key) => normalize(committedFileOf(key)));
for (const file of globSync('labs/{demos,lessons/*}/scenes/*.json')) {
  if (used.includes(file)) continue;
  rmSync(file);
  console.log(`Removed ${file}, which no lab or page uses.`);
}

if (wrongMarks.length > 0) {
  console.error(`\n${wrongMarks.join('\n\n')}\n\nFailed: correct \`marks\`, and run this again.`);
  process.exitCode = 1;
}

function describeChange(file: string, text: string): string {
  try {
    const before = readFileSync(file, 'utf8');
    const difference = findDifference(before, text);
    if (difference === undefined) return 'was rewritten, with the same scenes.';
    const steps = listChangedOutputs(before, text).join(', ');
    const advice = steps && `\n  Reread these steps in the article. Their output changed: ${steps}`;
    return `changed, first at ${difference}${advice}`;
  } catch {
    // The file is missing, or has a merge conflict.
    return 'is new.';
  }
}
