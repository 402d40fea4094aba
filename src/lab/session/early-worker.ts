import type { LabReply } from '../../../labs/host/protocol/protocol.ts';

/** A worker that was started from the page's head: see scripts/site/early-worker.mjs. */
interface EarlyWorker {
  readonly address: string;
  readonly name: string;
  readonly worker: Worker;
  /** The replies that the worker has sent so far. */
  readonly replies: readonly LabReply[];
  readonly hasFailed?: boolean;
}

/** Takes over the early worker if it's the one asked for, and otherwise starts a new one. */
export function takeWorker(address: string, name: string): Pick<EarlyWorker, 'worker' | 'replies'> {
  const scope = globalThis as { quorateEarlyWorker?: EarlyWorker };
  const early = scope.quorateEarlyWorker;
  delete scope.quorateEarlyWorker;
  if (early?.address === address && early.name === name && !early.hasFailed) return early;
  early?.worker.terminate();
  return { worker: new Worker(address, { type: 'module', name }), replies: [] };
}
