/* A worker thread for run.ts. Runs the drills it receives and posts back their summaries. */
import { parentPort } from 'node:worker_threads';
import '../../setup.ts';
import { drill } from './drill.ts';
import { summarize, type SummariesByProbe } from './measures.ts';
import { rows } from './rows.ts';

export interface Job {
  readonly row: string;
  readonly windowUs: number;
  readonly seed: string;
}

export interface DrillResult extends Job {
  readonly summaries: SummariesByProbe;
}

parentPort!.on('message', (job: Job) => {
  const row = rows.find(({ name }) => name === job.row)!;
  const summaries = summarize(drill(row, job.windowUs, job.seed));
  parentPort!.postMessage({ ...job, summaries } satisfies DrillResult);
});
