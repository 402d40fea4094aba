/* What has happened to the lab's pods, from their events, which outlive them. */
import type { Event } from '../../cluster/api/index.ts';
import { listObjects } from '../kit/checks/api-objects.ts';
import type { LabView } from '../kit/definition/lesson.ts';

/**
 * Finds events by the start of their object's name. End `prefix` with a dot to match a whole name.
 */
export function eventsOf(view: LabView, prefix: string, pattern: RegExp): Event[] {
  const events = listObjects<Event>(view, `/registry/events/default/${prefix}`);
  return events.filter(({ message = '' }) => pattern.test(message));
}

export function countStarts(view: LabView, prefix: string): number {
  const started = eventsOf(view, prefix, /^Container started/);
  return started.reduce((sum, { count = 1 }) => sum + count, 0);
}

export function hasMoved(view: LabView, pod: string): boolean {
  const moves = eventsOf(view, `${pod}.`, /assigned .* to worker-2/);
  const started = eventsOf(view, `${pod}.`, /^Container started/);
  return moves.some(({ involvedObject: { uid } }) =>
    started.some(({ involvedObject }) => involvedObject.uid === uid),
  );
}
