import { parseTimestamp, type Pod } from '../api/index.ts';
import { formatRfc3339, SECOND } from '../kernel/index.ts';

/** Source: pkg/kubelet/active_deadline.go */
export const DEADLINE_STATUS = {
  reason: 'DeadlineExceeded',
  message: 'Pod was active on the node longer than the specified deadline',
};

/** The pod's `startTime` in wall-clock microseconds, if an earlier kubelet process set it. */
export function startedUsOf({ status }: Pod): number | undefined {
  const seconds = parseTimestamp(status?.startTime);
  return seconds && (seconds - parseTimestamp(formatRfc3339(0))!) * SECOND;
}

/**
 * When the pod reaches its `activeDeadlineSeconds`, on the wall clock. Infinity if the pod has no
 * deadline, or has already finished for another reason.
 */
export function deadlineUsOf({ spec, status }: Pod, startedUs: number): number {
  const isOver = status?.phase === 'Succeeded' || status?.phase === 'Failed';
  if (isOver && status.reason !== DEADLINE_STATUS.reason) return Infinity;
  return startedUs + (spec.activeDeadlineSeconds ?? Infinity) * SECOND;
}
