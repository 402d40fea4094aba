/*
 * Keeps the results across a reload, in the tab's session storage. It's a cache: only the build
 * that wrote it reads it, so a corrected simulator never shows an earlier one's verdicts.
 */
import type { Workloads } from '../../labs/designer/workloads.ts';
import type { FailureReply } from '../../labs/host/protocol/drill.ts';
import drillWorker from '../../labs/host/worker/drill-worker.ts?worker&url';
import { readTabText, writeTabText } from '../storage/tab-storage.ts';

/** By design and failure. */
export type Replies = ReadonlyMap<string, FailureReply>;

interface Stored {
  readonly inputs: string;
  readonly replies: [string, FailureReply][];
}

/** The number is the format's version. */
const KEY = 'quorate:designer-results:1';

/** Returns none if they're damaged, or were simulated with other workloads or another build. */
export function readReplies(workloads: Workloads | undefined): Replies {
  try {
    const { inputs, replies } = JSON.parse(readTabText(KEY) ?? '{}') as Stored;
    return new Map(inputs === formatInputs(workloads) ? replies : []);
  } catch {
    return new Map();
  }
}

/** Returns false if the browser refuses. */
export function storeReplies(replies: Replies, workloads: Workloads | undefined): boolean {
  const stored: Stored = { inputs: formatInputs(workloads), replies: [...replies] };
  return writeTabText(KEY, replies.size > 0 ? JSON.stringify(stored) : undefined);
}

/** The worker's URL has a hash of its code. Another tab can replace the stored workloads. */
function formatInputs(workloads: Workloads | undefined): string {
  return JSON.stringify([drillWorker, workloads]);
}
