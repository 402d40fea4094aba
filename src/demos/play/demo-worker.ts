/* The one worker that runs a page's live demos. It starts when the first of them connects. */
import type { DemoAction, DemoReply } from '../../../labs/host/protocol/demo.ts';
import { isDownloadMessage } from '../../../labs/host/protocol/downloads.ts';
import { addresses } from '../../lab/session/worker-host.ts';
import { reportFailure } from '../report-failure.ts';

export type Send = (action: DemoAction) => void;

interface DemoWorker {
  readonly worker: Worker;
  readonly listeners: Map<string, (reply: DemoReply) => void>;
}

let current: DemoWorker | undefined;

/** A demo gets no reply after `demo-failed`, and has to connect again. */
export function connectDemo(id: string, onReply: (reply: DemoReply) => void): Send {
  const { listeners, worker } = (current ??= startWorker());
  listeners.set(id, onReply);
  return (action) => worker.postMessage({ type: 'demo', id, ...action }, []);
}

function startWorker(): DemoWorker {
  const worker = new Worker(addresses.kubernetes, { type: 'module' });
  const listeners: DemoWorker['listeners'] = new Map();
  const deliver = (reply: DemoReply): void => {
    // The worker also greets a page as if it wanted a lab.
    const onReply = listeners.get(reply.id);
    if (reply.type === 'demo-failed') {
      // A worker remembers a failed import, so it only finishes the demos that it has.
      if (current?.worker === worker) current = undefined;
      listeners.delete(reply.id);
      if (listeners.size === 0) worker.terminate();
    }
    onReply?.(reply);
  };
  worker.onmessage = ({ data }: MessageEvent<DemoReply>) => deliver(data);
  worker.onerror = (event) => {
    event.preventDefault();
    for (const id of listeners.keys())
      deliver({ type: 'demo-failed', id, message: event.message ?? '' });
  };
  return { worker, listeners };
}

/** Tells the reader, who may be offline or have an outdated page. */
export function explainFailure(message: string, retry: () => void): void {
  // A worker whose own script didn't load has no message.
  if (message === '' || isDownloadMessage(message))
    reportFailure('The live cluster', message, addresses.kubernetes, retry);
}
