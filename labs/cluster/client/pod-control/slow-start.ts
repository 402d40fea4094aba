import type { ReconcileContext } from '../controller/index.ts';
import type { Task } from '../../kernel/index.ts';
import { runConcurrently } from './run-concurrently.ts';

/** The number of pods created, and the first error. */
export interface BatchResult {
  readonly made: number;
  readonly fault: string | undefined;
}

/**
 * Creates pods in batches of 1, 2, 4 and so on, stopping after the first batch with an error. This
 * avoids sending many requests that would all fail the same way. Each task creates one pod and
 * returns its error message, if any.
 *
 * Source: pkg/controller/replicaset/replica_set.go `slowStartBatch`
 */
export function* slowStartBatch(
  { expectations, key, process }: ReconcileContext,
  tasks: readonly Task<string | undefined>[],
): Task<BatchResult> {
  expectations.expectCreations(key, tasks.length);
  let made = 0;
  for (let [at, size] = [0, 1]; at < tasks.length; at += size, size *= 2) {
    const faults = yield* runConcurrently(process, tasks.slice(at, at + size));
    const failed = faults.filter((fault) => fault !== undefined);
    made += faults.length - failed.length;
    if (failed.length === 0) continue;
    for (let unseen = tasks.length - made; unseen > 0; unseen--) expectations.sawCreation(key);
    return { made, fault: failed[0] };
  }
  return { made, fault: undefined };
}
