// `npm run costs` records how long each file took in the last `npm test` and `npm run test:full`.
import { existsSync, rmSync } from 'node:fs';
import { lastRunFileOf, readDurations, RECORDED_FILE, writeDurations } from './runner/durations.ts';

const lastRuns = [lastRunFileOf('quick'), lastRunFileOf('full')].filter((file) => existsSync(file));
if (lastRuns.length === 0) {
  console.error('There are no new times to record. Run `npm test` or `npm run test:full` first.');
  process.exitCode = 1;
} else {
  const measured = lastRuns.map((file) => readDurations(file));
  writeDurations(RECORDED_FILE, Object.assign({}, readDurations(), ...measured));
  for (const file of lastRuns) rmSync(file);
  console.log('Recorded tests/durations.json.');
}
