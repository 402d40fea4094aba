import type { Event, KubeList } from '../../../../cluster/api/index.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import { Failure } from '../../cli/failure.ts';
import type { DescribePage } from './page.ts';
import type { DescribeContext } from './view.ts';

/** The `involvedObject` to fetch events for. */
export interface EventSubject {
  readonly kind: string;
  readonly name: string;
  readonly namespace: string;
  readonly uid: string;
}

/**
 * Returns undefined if events are turned off or can't be fetched. `describeEvents` then omits the
 * Events section.
 */
export function* fetchEvents(
  view: DescribeContext,
  subject: EventSubject,
): Task<Event[] | undefined> {
  if (!view.hasEvents) return undefined;
  const { kind, name, namespace, uid } = subject;
  const inside = namespace === '' ? '' : `/namespaces/${namespace}`;
  const terms = {
    'involvedObject.kind': kind,
    'involvedObject.name': name,
    'involvedObject.namespace': namespace,
    'involvedObject.uid': uid,
  };
  const fieldSelector = Object.entries(terms)
    .filter(([, value]) => value !== '')
    .map(([field, value]) => `${field}=${value}`)
    .join(',');
  const query = { fieldSelector, limit: '500' };
  const list = yield* view.client.get<KubeList<Event>>(`/api/v1${inside}/events`, query);
  return list instanceof Failure ? undefined : list.items;
}

/** Source: kubectl pkg/describe/describe.go `DescribeEvents` */
export function describeEvents(page: DescribePage, events: readonly Event[] | undefined): void {
  if (events === undefined) return;
  if (events.length === 0) {
    page.line(0, 'Events:', '<none>');
    return;
  }
  page.flush();
  page.line(0, 'Events:');
  page.line(1, 'Type', 'Reason', 'Age', 'From', 'Message');
  page.line(1, '----', '------', '----', '----', '-------');
  for (const event of [...events].sort(byEventTime)) {
    const { involvedObject, message = '', reason, source, type } = event;
    const from = source?.component || event.reportingComponent;
    const field = involvedObject.fieldPath ? `${involvedObject.fieldPath}: ` : '';
    page.line(1, type, reason, formatInterval(page, event), from, field + message.trim());
  }
}

/** Events from the same second compare equal, so they keep the server's chronological order. */
export function byEventTime(a: Event, b: Event): number {
  const latest = ({ eventTime, lastTimestamp, series }: Event): string =>
    series?.lastObservedTime ?? lastTimestamp ?? eventTime ?? '';
  return Number(latest(a) > latest(b)) - Number(latest(b) > latest(a));
}

/** For example, `3s`, or `3s (x2 over 5s)` for a repeated event. */
export function formatInterval(page: DescribePage, event: Event): string {
  const { count = 0, eventTime, firstTimestamp, lastTimestamp, series } = event;
  const first = page.since(eventTime ?? firstTimestamp);
  if (series) return `${page.since(series.lastObservedTime)} (x${series.count} over ${first})`;
  return count > 1 ? `${page.since(lastTimestamp)} (x${count} over ${first})` : first;
}
