import { wait, type Process, type Task } from '../../kernel/index.ts';

/** Runs tasks concurrently and returns their results in task order. */
export function* runConcurrently<T>(process: Process, tasks: readonly Task<T>[]): Task<T[]> {
  const results: T[] = [];
  const threads = tasks.map((task, at) => process.go(keep(task, results, at)));
  for (const thread of threads) yield* wait(thread.done);
  return results;
}

function* keep<T>(task: Task<T>, results: T[], at: number): Task<void> {
  results[at] = yield* task;
}
