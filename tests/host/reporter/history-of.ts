import { mergeHistory, type HistoryReply } from '../../../labs/host/protocol/history.ts';
import type { LabReply, Scene } from '../../../labs/host/protocol/protocol.ts';
import type { LabHarness } from '../lab-harness.ts';

/** The history that a page has after these replies. */
export function historyOf(replies: readonly LabReply[]): HistoryReply {
  return replies.filter((reply) => reply.type === 'history').reduce(mergeHistory);
}

export function lookBack(lab: LabHarness, atUs: number): Scene {
  lab.send({ type: 'look-back', atUs });
  return lab.all('past').at(-1)!.scene;
}
