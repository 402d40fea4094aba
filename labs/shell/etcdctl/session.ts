import {
  Condition,
  select,
  type Process,
  type Task,
  type Thread,
  type Wait,
} from '../../cluster/kernel/index.ts';
import {
  KeepAlive,
  prefixRangeEnd,
  Watch,
  type EtcdClient,
  type LeaseGrantResponse,
  type RangeRequest,
  type RangeResponse,
} from '../../cluster/client/etcd/index.ts';
import { RpcError } from '../../cluster/net/grpc/grpc.ts';

/** The error for an interrupted wait. Matches Go's `context.Canceled`. */
const CANCELED = new RpcError('Canceled', 'context canceled');

/**
 * A lease that is renewed for as long as the process runs. Locks and elections attach their keys to
 * it, so they are released if the holder dies.
 *
 * @see clientv3/concurrency/session.go
 */
export class Session {
  readonly client: EtcdClient;
  readonly lease: string;
  readonly #ended = new Condition();
  #isOver = false;

  private constructor(client: EtcdClient, lease: string, renewals: KeepAlive) {
    this.client = client;
    this.lease = lease;
    client.process.go(this.#keepAlive(renewals));
  }

  /** Grants a lease and starts renewing it. */
  static *open(
    client: EtcdClient,
    ttlSeconds: number,
    timeoutUs: number,
  ): Task<Session | RpcError> {
    const request = { ID: '0', TTL: ttlSeconds };
    const granted = yield* client.invoke<LeaseGrantResponse>('Lease/LeaseGrant', request, true);
    if (granted instanceof RpcError) return granted;
    return new Session(client, granted.ID, new KeepAlive(client, granted.ID, timeoutUs));
  }

  /** Fires when the lease has expired or can no longer be renewed. */
  get ended(): Wait<void> {
    return {
      arm: (wake, timers) => {
        if (!this.#isOver) return this.#ended.changed.arm(wake, timers);
        wake(undefined);
        return () => undefined;
      },
    };
  }

  *#keepAlive(renewals: KeepAlive): Task<void> {
    while (yield* renewals.receive());
    this.#isOver = true;
    this.#ended.notify();
  }
}

/** Returns a wait that fires on SIGINT or SIGTERM. Those signals no longer kill the process. */
export function interruption(process: Process): Wait<void> {
  const asked = new Condition();
  let isAsked = false;
  for (const signal of ['SIGINT', 'SIGTERM'] as const) {
    process.onSignal(signal, () => {
      isAsked = true;
      asked.notify();
    });
  }
  return {
    arm: (wake, timers) => {
      if (!isAsked) return asked.changed.arm(wake, timers);
      wake(undefined);
      return () => undefined;
    },
  };
}

/** Runs a task, but cancels it and returns `context canceled` if interrupted first. */
export function* unlessInterrupted<T>(
  process: Process,
  interrupted: Wait<void>,
  task: Task<T | RpcError>,
): Task<T | RpcError> {
  let result: T | RpcError = CANCELED;
  const thread: Thread = process.go(
    (function* () {
      result = yield* task;
    })(),
  );
  yield* select({ done: thread.done, interrupted });
  thread.cancel();
  return result;
}

/** A request for the oldest key under a prefix. See clientv3/op.go `WithFirstCreate`. */
export function firstCreated(prefix: string): RangeRequest {
  return {
    key: prefix,
    range_end: prefixRangeEnd(prefix),
    sort_target: 'CREATE',
    sort_order: 'ASCEND',
    limit: 1,
  };
}

/**
 * Waits until all keys under the prefix created up to `maxCreateRevision` are deleted. Each waiter
 * watches only its immediate predecessor, which avoids a thundering herd.
 *
 * @see clientv3/concurrency/key.go `waitDeletes`
 */
export function* waitDeletes(
  client: EtcdClient,
  prefix: string,
  maxCreateRevision: number,
): Task<RangeResponse | RpcError> {
  for (;;) {
    const latest = yield* client.range({
      ...firstCreated(prefix),
      sort_order: 'DESCEND',
      max_create_revision: maxCreateRevision,
    });
    if (latest instanceof RpcError || latest.kvs.length === 0) return latest;
    const start_revision = latest.header.revision;
    const watch = new Watch(client, { key: latest.kvs[0]!.key, start_revision }, false);
    for (let isGone = false; !isGone;) {
      const next = yield* watch.receive();
      if ('error' in next) return new RpcError('Unknown', next.error);
      isGone = next.events.some(({ type }) => type === 'DELETE');
    }
    watch.cancel();
  }
}
