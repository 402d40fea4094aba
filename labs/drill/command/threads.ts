/* Simulates failures in worker threads, each of which runs this same program. */
import { once } from 'node:events';
import { availableParallelism } from 'node:os';
import process from 'node:process';
import { parentPort, Worker } from 'node:worker_threads';
import { failuresOf } from '../../designer/failures.ts';
import type { Drill, FailureResult } from '../../designer/results.ts';
import type { FailureReply, FailureRequest } from '../../host/protocol/drill.ts';

/** Each thread holds a whole cluster, and CI runners are often short of memory. */
const THREADS_MAX = 2;

/** The results are in the order of `failuresOf`, so that two reports can be compared. */
export async function runFailures(
  subject: Omit<Drill, 'results'>,
  onProgress: (done: number, total: number) => void,
): Promise<{ results: FailureResult[]; errors: string[] }> {
  const failures = failuresOf(subject.design, subject.workloads);
  const replies: FailureReply[] = [];
  // The threads share this iterator, so each failure goes to whichever is free.
  const queue = failures.entries();
  let done = 0;
  const work = async (worker: Worker): Promise<void> => {
    for (const [at, failure] of queue) {
      worker.postMessage({ ...subject, failure } satisfies FailureRequest);
      [replies[at]] = (await once(worker, 'message')) as [FailureReply];
      onProgress(++done, failures.length);
    }
  };
  const workers = Array.from(
    { length: Math.min(THREADS_MAX, availableParallelism()) },
    () => new Worker(process.argv[1]!, { argv: ['--drill'] }),
  );
  onProgress(0, failures.length);
  try {
    await Promise.all(workers.map(work));
  } finally {
    await Promise.all(workers.map((worker) => worker.terminate()));
  }
  return {
    results: replies.flatMap((reply) => ('result' in reply ? reply.result : [])),
    errors: replies.flatMap((reply, at) =>
      'error' in reply ? `${failures[at]!.title}: ${reply.error}` : [],
    ),
  };
}

export async function serveFailures(): Promise<void> {
  const { runFailureInNode } = await import('../run-in-node.ts');
  const reply = (message: FailureReply): void => parentPort!.postMessage(message);
  parentPort!.on('message', (request: FailureRequest) => {
    runFailureInNode(request).then(
      (result) => reply({ result }),
      (error: unknown) => reply({ error: String(error) }),
    );
  });
}
