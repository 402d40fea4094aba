import type { Lookup } from './compactor.ts';
import type { KeptLease } from './lease-keeper.ts';

/** A client request and its response. Times are virtual. */
export interface Operation {
  readonly client: string;
  readonly kind: 'put' | 'get';
  /** Any member may answer a serializable get from its local state. */
  readonly isSerializable: boolean;
  readonly key: string;
  readonly startUs: number;
  /** For a put, the value written, unique in the run. For a get, the value read, if any. */
  value: string | undefined;
  /** Undefined if there was no response, in which case a put may or may not have been applied. */
  endUs: number | undefined;
  /** The revision in the response header. For a put, that is the revision it created. */
  revision: number;
  /** For a get that found a value: the revision that wrote it. */
  modRevision: number;
}

/** A write in the cluster's history, read back at the end of the run. */
export interface Change {
  readonly revision: number;
  readonly key: string;
  readonly value: string;
}

/** What the clients observed, in request order, and the cluster's final history. */
export interface History {
  readonly operations: readonly Operation[];
  readonly changes: readonly Change[];
  readonly leases: readonly KeptLease[];
  /** The events that a watch delivered during the run. */
  readonly watchEvents: readonly Change[];
  readonly lookups: readonly Lookup[];
}

export function formatOperation(operation: Operation): string {
  const { client, kind, isSerializable, key, value, revision, startUs, endUs } = operation;
  const what = kind === 'put' ? `put ${key}=${value}` : `get ${key} → ${value ?? 'nothing'}`;
  const end = endUs === undefined ? 'no answer' : `${seconds(endUs)}, revision ${revision}`;
  const how = isSerializable ? ' (serializable)' : '';
  return `${client} ${what}${how} (${seconds(startUs)} to ${end})`;
}

function seconds(atUs: number): string {
  return `${(atUs / 1_000_000).toFixed(3)} s`;
}
