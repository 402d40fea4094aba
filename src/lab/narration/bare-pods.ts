import type { PodState } from '../../../labs/host/protocol/protocol.ts';

/** Whether a pod should be running, and has no controller that would replace it. */
export function isBarePod({ owner, isOrphan, isFinished }: PodState): boolean {
  return !owner && !isOrphan && !isFinished;
}
