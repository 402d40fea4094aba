import type { ReadReply, ReadRequest } from '../../../labs/host/protocol/lab-file.ts';
import address from '../../../labs/host/worker/lab-file-worker.ts?worker&url';

/** Includes the worker's download. An ordinary file takes milliseconds. */
const READ_LIMIT_MS = 20_000;
const TOO_SLOW = 'The file took too long to read. Split it, or simplify its formatting.';

/** An idle worker, kept so that an editor can read its text after each pause in typing. */
let spare: Worker | undefined;

/** Reads a Markdown file in a worker. Rejects if the worker can't be downloaded. */
export function readLabFile(request: ReadRequest): Promise<ReadReply> {
  const worker = spare ?? new Worker(address, { type: 'module' });
  spare = undefined;
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => {
      worker.terminate();
      resolve({ mistake: { line: 1, message: TOO_SLOW } });
    }, READ_LIMIT_MS);
    worker.onmessage = ({ data }: MessageEvent<ReadReply>) => {
      clearTimeout(timer);
      spare?.terminate();
      spare = worker;
      resolve(data);
    };
    worker.onerror = (event) => {
      event.preventDefault();
      clearTimeout(timer);
      worker.terminate();
      reject(new Error('The lab couldn’t be loaded. Check your connection and reload.'));
    };
    worker.postMessage(request);
  });
}
