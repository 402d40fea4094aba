/**
 * The Web Worker host. It's the default, because it works in any current browser and needs no
 * network, account or special headers.
 *
 * Each profile has its own entry point, such as `etcd-worker.ts`. That is bundled into one file
 * with everything the first command needs, and loads the rest later.
 */
import { LabServer } from '../server/lab-server.ts';
import { workerClock } from './worker-clock.ts';
import { downloaded, prefetchModules } from '../modules/index.ts';
import type { Parts } from '../parts.ts';
import type { DemoRequest } from '../protocol/demo.ts';
import type { PrefetchRequest } from '../protocol/downloads.ts';
import type { ExperimentReply, ExperimentRequest } from '../protocol/experiment.ts';
import type { TestReply, TestRequest } from '../protocol/lab-file.ts';
import type { LabReply, LabRequest } from '../protocol/protocol.ts';
import type { ScrubReply, ScrubRequest } from '../protocol/scrub.ts';

/** Delays the prefetch, so that it doesn't slow down a command that was typed during boot. */
const PREFETCH_AFTER_MS = 3_000;

type WorkerRequest =
  LabRequest | TestRequest | DemoRequest | PrefetchRequest | ScrubRequest | ExperimentRequest;

/**
 * The subset of the worker scope used here. The project compiles with DOM types, not worker types.
 */
interface WorkerScope {
  readonly name: string;
  postMessage(reply: LabReply | TestReply | ScrubReply | ExperimentReply): void;
  onmessage: ((event: { readonly data: WorkerRequest }) => void) | null;
}

/**
 * Serves labs to the page that started this worker.
 *
 * The page may pass its first request as JSON in the worker's name. A posted message would be
 * delayed until the page, which is busy at that point, notices that the worker has started.
 */
export function serveInWorker(parts: Parts, onDemo?: (request: DemoRequest) => void): void {
  const scope = globalThis as unknown as WorkerScope;
  const server = new LabServer(workerClock(), (reply) => scope.postMessage(reply), parts);
  scope.onmessage = ({ data }) => {
    if (data.type === 'demo') return onDemo?.(data);
    if (data.type === 'prefetch')
      return void setTimeout(() => void prefetchModules(parts.modules), PREFETCH_AFTER_MS);
    if (data.type === 'scrub') {
      return void import('../scrub/index.ts').then(
        async ({ answerScrub }) => scope.postMessage(await answerScrub(data, parts)),
        (error: unknown) => scope.postMessage({ type: 'scrub-crashed', message: String(error) }),
      );
    }
    if (data.type === 'experiment') {
      return void import('../experiment/index.ts').then(
        async ({ answerExperiment }) =>
          scope.postMessage({ type: 'experimented', answer: await answerExperiment(data, parts) }),
        (error: unknown) =>
          scope.postMessage({ type: 'experiment-crashed', message: String(error) }),
      );
    }
    if (data.type !== 'test') return server.receive(data);
    downloaded('the test runner', import('../markdown/test-in-worker.ts')).then(
      ({ testInWorker }) => testInWorker(data.file, parts, (reply) => scope.postMessage(reply)),
      (error: unknown) => scope.postMessage({ type: 'test-crashed', message: String(error) }),
    );
  };
  if (scope.name === '') return;
  const first = JSON.parse(scope.name) as LabRequest;
  queueMicrotask(() => server.receive(first));
}
