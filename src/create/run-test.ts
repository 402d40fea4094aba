import type { MarkdownLab, TestReply, TestRequest } from '../../labs/host/protocol/lab-file.ts';
import { addresses } from '../lab/session/worker-host.ts';

/** Tests a file in a worker of its own, and returns a function that cancels the test. */
export function runTest(file: MarkdownLab, receive: (reply: TestReply) => void): () => void {
  const worker = new Worker(addresses[file.topology.profile], { type: 'module' });
  const stop = (): void => {
    worker.onmessage = worker.onerror = null;
    worker.terminate();
  };
  worker.onmessage = ({ data }: MessageEvent<TestReply>) => {
    if (data.type === 'test-ended' || data.type === 'test-crashed') stop();
    receive(data);
  };
  worker.onerror = (event) => {
    event.preventDefault();
    stop();
    receive({ type: 'test-crashed', message: 'Check your connection and reload.' });
  };
  worker.postMessage({ type: 'test', file } satisfies TestRequest);
  return stop;
}
