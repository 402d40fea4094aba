/* What has happened to a pod, from its events and its container's status. */
import { parseTimestamp, type Pod } from '../../cluster/api/index.ts';
import { EPOCH_SECONDS, SECOND } from '../../cluster/kernel/index.ts';
import type { Scene } from '../../observers/scene-shape.ts';
import { listObjects } from '../kit/checks/api-objects.ts';
import type { LabView } from '../kit/definition/lesson.ts';

interface PodEvent {
  readonly reason?: string;
  readonly message?: string;
  readonly involvedObject?: { readonly fieldPath?: string };
}

export function eventsOf(view: LabView, pod: string): readonly PodEvent[] {
  return listObjects<PodEvent>(view, `/registry/events/default/${pod}.`);
}

export function hasEvent(view: LabView, pod: string, pattern: RegExp): boolean {
  return eventsOf(view, pod).some(({ message = '' }) => pattern.test(message));
}

/** How many seconds the pod's first container has been running. */
export function uptimeOf(pod: Pod, { atUs, skippedUs = 0 }: Scene): number {
  const started = parseTimestamp(pod.status?.containerStatuses?.[0]?.state?.running?.startedAt);
  return started === undefined ? 0 : EPOCH_SECONDS + (atUs + skippedUs) / SECOND - started;
}
