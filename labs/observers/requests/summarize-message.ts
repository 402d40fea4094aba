/* Summarizes etcd, Kubernetes watch and Raft messages for the request log. */
import type { Message as RaftMessage } from '../../cluster/etcd/raft/index.ts';

/** The fields of an etcd request that identify its key or lease. */
interface EtcdRequest {
  readonly key?: string;
  readonly range_end?: string;
  readonly ID?: string;
  readonly compare?: readonly { readonly key: string }[];
  readonly success?: readonly object[];
  readonly create?: EtcdRequest;
}

/** The key that an etcd request acts on. A trailing `…` marks a range. */
export function etcdKeyOf(request: unknown): string {
  if (typeof request !== 'object' || request === null) return '';
  const { compare, create, key, range_end: end, success } = request as EtcdRequest;
  if (create !== undefined) return etcdKeyOf(create);
  if (key !== undefined) return end ? `${key}…` : key;
  const compared = compare?.[0]?.key;
  if (compared !== undefined) return compared;
  const [operation] = success ?? [];
  if (operation !== undefined) return etcdKeyOf(Object.values(operation)[0]);
  const { ID: lease } = request as EtcdRequest;
  return lease === undefined ? '' : `lease ${lease}`;
}

/** Summarizes the events in an etcd watch response, as in `PUT /registry/pods/default/web`. */
export function etcdEventsOf(reply: unknown): readonly string[] {
  if (typeof reply !== 'object' || reply === null || !('events' in reply)) return [];
  const events = reply.events as readonly { type: string; kv: { key: string } }[];
  return events.map(({ type, kv }) => `${type} ${kv.key}`);
}

interface WatchedObject {
  readonly kind?: string;
  readonly metadata?: { readonly name?: string; readonly namespace?: string };
  readonly rows?: readonly { readonly object?: WatchedObject }[];
}

/** Summarizes an API server watch event, as in `ADDED Pod default/web`. */
export function apiEventOf(line: unknown): string | undefined {
  if (typeof line !== 'string' || !line.startsWith('{"type":')) return undefined;
  const { type, object } = JSON.parse(line) as { type: string; object: WatchedObject };
  // In a Table response, the object is inside the row.
  const { kind = '', metadata } = object.rows?.[0]?.object ?? object;
  const name = [metadata?.namespace, metadata?.name].filter(Boolean).join('/');
  return `${type} ${kind} ${name}`.trim();
}

/** Summarizes a Raft message by the keys that it writes, or else by its index or term. */
export function summarizeRaft(message: RaftMessage): string {
  if ('entries' in message && message.entries.length > 0) {
    return message.entries.map(({ data }) => writtenBy(data)).join(', ');
  }
  if (message.type === 'MsgApp') return `commit index ${message.commit}`;
  if (message.type === 'MsgAppResp') return `log index ${message.index}`;
  return `term ${message.term}`;
}

function writtenBy(data: string): string {
  if (data === '') return 'first entry of a new leader';
  const { request = {} } = JSON.parse(data) as { request?: object };
  const [kind = 'membership change', what] = Object.entries(request)[0] ?? [];
  return `${kind} ${etcdKeyOf(what)}`.trim();
}
