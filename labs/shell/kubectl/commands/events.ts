import { isStatus, type Event, type KubeList } from '../../../cluster/api/index.ts';
import type { Task } from '../../../cluster/kernel/index.ts';
import { alignTabs, tableStyle } from '../../tab-writer.ts';
import type { Client } from '../client/client.ts';
import { formatInterval, byEventTime } from './describe/events.ts';
import { DescribePage } from './describe/page.ts';
import { groupVersion } from '../client/discovery.ts';
import { Failure } from '../cli/failure.ts';
import { make, printFlags, type Flag } from '../cli/flags.ts';
import { checkOutput, formatOutput, isTableOutput, type ObjectList } from '../printers/output.ts';
import type { Session } from '../client/session.ts';

export const eventsFlags: readonly Flag[] = [
  ...printFlags,
  make.bool('watch', 'w'),
  make.bool('all-namespaces', 'A'),
  make.text('for'),
  make.list('types'),
  make.bool('no-headers'),
  make.count('chunk-size', '500'),
];

const CHUNK = '500';

/** `kubectl events`: lists events, oldest first. Source: kubectl pkg/cmd/events */
export function* events(session: Session): Task<number | Failure> {
  const fieldSelector = yield* readSubject(session);
  if (fieldSelector instanceof Failure) return fieldSelector;
  const wrong = session.text('output') === 'wide' ? undefined : checkOutput(session);
  if (wrong) return wrong;
  const types = session.list('types').flatMap((words) => words.toLowerCase().split(','));
  if (types.some((type) => type !== 'normal' && type !== 'warning')) {
    return new Failure('valid --types are Normal or Warning');
  }
  const client = yield* session.client();
  if (client instanceof Failure) return client;
  const namespace = session.isOn('all-namespaces') ? '' : `/namespaces/${session.namespace}`;
  const asked: EventQuery = {
    path: `/api/v1${namespace}/events`,
    query: fieldSelector === '' ? {} : { fieldSelector },
    isWanted: ({ type = '' }) => types.length === 0 || types.includes(type.toLowerCase()),
  };
  return session.isOn('watch')
    ? yield* follow(session, client, asked)
    : yield* list(session, client, asked);
}

interface EventQuery {
  readonly path: string;
  readonly query: Readonly<Record<string, string>>;
  isWanted(event: Event): boolean;
}

/** Converts `--for TYPE/NAME` to a field selector. Fails on an unknown type. */
function* readSubject(session: Session): Task<string | Failure> {
  const subject = session.text('for');
  if (subject === '') return '';
  const [type = '', name, ...more] = subject.split('/');
  if (name === undefined) return new Failure('--for must be in resource/name form');
  if (more.length > 0) {
    return new Failure('arguments in resource/name form may not have more than one slash');
  }
  const discovery = yield* session.discovery();
  if (discovery instanceof Failure) return discovery;
  const resource = yield* discovery.find(type);
  if (resource instanceof Failure) return new Failure(resource.text, resource.text);
  const of = `involvedObject.apiVersion=${groupVersion(resource)}`;
  return `involvedObject.kind=${resource.kind},${of},involvedObject.name=${name}`;
}

function* list(session: Session, client: Client, asked: EventQuery): Task<number | Failure> {
  const { isWanted, path } = asked;
  const query: Record<string, string> = { ...asked.query, limit: CHUNK };
  const items: Event[] = [];
  for (;;) {
    const page = yield* client.get<KubeList<Event>>(path, query);
    if (page instanceof Failure) return page;
    items.push(...page.items.filter(isWanted).map(withKind));
    const next = page.metadata.continue;
    if (next === undefined || next === '') break;
    query['continue'] = next;
  }
  if (items.length === 0) {
    const where = session.isOn('all-namespaces') ? '' : ` in ${session.namespace} namespace`;
    yield* session.process.warn(`No events found${where}.\n`);
    return 0;
  }
  items.sort(byEventTime);
  const text = isTableOutput(session)
    ? alignTabs(heading(session) + formatRows(session, items), tableStyle)
    : formatOutput(session, eventList(items));
  if (text instanceof Failure) return text;
  yield* session.process.print(text ?? '');
  return 0;
}

/** `--watch`: prints existing events in the server's order, then new ones as they occur. */
function* follow(session: Session, client: Client, asked: EventQuery): Task<number | Failure> {
  const next = yield* client.watch(asked.path, { ...asked.query, limit: CHUNK });
  if (next instanceof Failure) return next;
  const style = { ...tableStyle, remembered: [] };
  let before = heading(session);
  for (let event = yield* next(); event !== undefined; event = yield* next()) {
    const { object, type } = event;
    if (isStatus(object)) return 0;
    const received = withKind(object as Event);
    if (type === 'DELETED' || type === 'BOOKMARK' || !asked.isWanted(received)) continue;
    const text = isTableOutput(session)
      ? alignTabs(before + formatRows(session, [received]), style)
      : formatOutput(session, received);
    if (text instanceof Failure) return text;
    yield* session.process.print(text ?? '');
    before = '';
  }
  return 0;
}

function withKind(event: Event): Event {
  return { ...event, apiVersion: 'v1', kind: 'Event' };
}

/** `kubectl events` prints an EventList rather than a generic List. */
function eventList(items: readonly Event[]): ObjectList {
  const list = { apiVersion: 'v1', items, kind: 'EventList', metadata: {} };
  return list as unknown as ObjectList;
}

function heading(session: Session): string {
  if (session.isOn('no-headers')) return '';
  const first = session.isOn('all-namespaces') ? 'NAMESPACE\t' : '';
  return `${first}LAST SEEN\tTYPE\tREASON\tOBJECT\tMESSAGE\n`;
}

/** Source: event_printer.go `printOneEvent` */
function formatRows(session: Session, items: readonly Event[]): string {
  const page = new DescribePage(session.process.wallUs);
  return items
    .map((event) => {
      const { involvedObject: about, message = '', metadata, reason = '', type = '' } = event;
      const first = session.isOn('all-namespaces') ? [metadata.namespace ?? ''] : [];
      const object = `${about.kind ?? ''}/${about.name ?? ''}`;
      const cells = [...first, formatInterval(page, event), type, reason, object, message.trim()];
      return `${cells.join('\t')}\n`;
    })
    .join('');
}
