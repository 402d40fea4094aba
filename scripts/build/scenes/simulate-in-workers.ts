// Runs labs for their scenes, on several cores.
import { once } from 'node:events';
import { availableParallelism } from 'node:os';
import { Worker } from 'node:worker_threads';
import type { Scenes } from '../../../src/figures/scenes/scene-file.ts';

/** The steps that are needed, by the keys of scene-cache.ts. Undefined means every scene. */
export type FigurePlan = ReadonlyMap<string, readonly string[] | undefined>;

export interface Work {
  readonly plan: FigurePlan;
  /** A shared counter of the labs that a worker has taken. */
  readonly taken: Int32Array;
}

export type Result = { key: string; scenes: Scenes<unknown> } | { key: string; error: string };

/** Each worker spends several seconds loading and warming up its own simulator. */
const MAX_WORKERS = 4;
const MIN_LABS_PER_WORKER = 5;

export async function simulateInWorkers(
  plan: FigurePlan,
  onResult: (result: Result) => void,
): Promise<void> {
  const workerData: Work = { plan, taken: new Int32Array(new SharedArrayBuffer(4)) };
  const runWorker = (): Promise<unknown> => {
    const worker = new Worker(new URL('worker.ts', import.meta.url), {
      workerData,
      // The simulator creates many short-lived objects.
      resourceLimits: { maxYoungGenerationSizeMb: 192 },
    });
    return once(worker.on('message', onResult), 'exit');
  };
  const useful = Math.ceil(plan.size / MIN_LABS_PER_WORKER);
  const length = Math.min(availableParallelism(), MAX_WORKERS, useful);
  await Promise.all(Array.from({ length }, runWorker));
}
