/*
 * Runs the drill matrix and prints the recorded and simulated results side by side:
 *
 *     npx -c "node tests/fidelity/drills/run.ts [ROW] [--seeds N]"
 *
 * ROW is part of a row's name. Exits with status 1 if a recorded value is outside the simulated
 * range and misses.ts doesn't explain it.
 */
import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import { Worker } from 'node:worker_threads';
import type { SummariesByProbe } from './measures.ts';
import type { DrillResult, Job } from './drill-worker.ts';
import { recordingsOf } from './recorded.ts';
import { findRows } from './rows.ts';
import { formatRow } from './table.ts';

const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: { seeds: { type: 'string', default: '200' } },
});
const rows = findRows(positionals[0]);
const jobs: Job[] = rows.flatMap((row) => {
  const { windowUs } = recordingsOf(row)[0]!;
  return Array.from({ length: Number(values.seeds) }, (_, at) => ({
    row: row.name,
    windowUs,
    seed: `${at + 1}`,
  }));
});

const started = performance.now();
const results = await runAll(jobs);
let isMissed = false;
for (const row of rows) {
  const drills = results.filter((done) => done.row === row.name).map((done) => done.summaries);
  const { text, hasUnexplained } = formatRow(row, recordingsOf(row), drills);
  process.stdout.write(`${text}\n`);
  isMissed ||= hasUnexplained;
}
const seconds = (performance.now() - started) / 1_000;
process.stdout.write(`${jobs.length} drills in ${seconds.toFixed(0)} s\n`);
process.exitCode = isMissed ? 1 : 0;

/** Runs the jobs on one worker thread per CPU. */
async function runAll(
  all: readonly Job[],
): Promise<{ row: string; summaries: SummariesByProbe }[]> {
  const waiting = [...all];
  const done: DrillResult[] = [];
  const work = (): Promise<void> =>
    new Promise((resolve, reject) => {
      const worker = new Worker(new URL('./drill-worker.ts', import.meta.url));
      const next = (): void => {
        const job = waiting.shift();
        if (job) worker.postMessage(job);
        else void worker.terminate().then(() => resolve());
      };
      worker.on('error', reject);
      worker.on('message', (result: DrillResult) => {
        done.push(result);
        next();
      });
      next();
    });
  await Promise.all(Array.from({ length: availableParallelism() }, work));
  return done;
}
