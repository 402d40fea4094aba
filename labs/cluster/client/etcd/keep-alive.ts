import { after, select, sleep, type Task } from '../../kernel/index.ts';
import { RpcError, type ClientStream } from '../../net/grpc/grpc.ts';
import { isHaltError, type EtcdClient } from './client.ts';
import { etcdError } from './errors.ts';
import type { LeaseKeepAliveResponse } from './messages.ts';

/** Source: clientv3/lease.go `retryConnWait` */
const INTERVAL_US = 500_000;
/** The minimum time that one attempt takes in a real client. */
const RETRY_DELAY_US = 1_000;

const METHOD = 'etcdserverpb.Lease/LeaseKeepAlive';
const HEADERS = { hasleader: 'true' };

/**
 * Renews a lease every third of its TTL, through any available member. It stops when the lease is
 * gone or no member has responded for a whole TTL. `receive` returns each response in turn, and
 * undefined once renewal has stopped.
 *
 * Source: clientv3/lease.go `KeepAlive`, `sendKeepAliveLoop`, `recvKeepAliveLoop`
 */
export class KeepAlive {
  readonly #client: EtcdClient;
  readonly #ID: string;
  #stream: ClientStream | undefined;
  #openedAtUs = 0;
  #nextUs: number;
  #deadlineUs: number;

  /** `timeoutUs` limits the wait for the first response. */
  constructor(client: EtcdClient, ID: string, timeoutUs: number) {
    this.#client = client;
    this.#ID = ID;
    this.#nextUs = client.process.nowUs;
    this.#deadlineUs = client.process.nowUs + timeoutUs;
  }

  *receive(): Task<LeaseKeepAliveResponse | undefined> {
    const { process } = this.#client;
    while (process.nowUs < this.#deadlineUs) {
      const stream = this.#stream ?? (yield* this.#open());
      if (stream === undefined) continue;
      const tickUs = INTERVAL_US - ((process.nowUs - this.#openedAtUs) % INTERVAL_US);
      const first = yield* select({ answer: stream.readable, tick: after(tickUs) });
      if (first.which === 'tick') {
        if (process.nowUs >= this.#nextUs) stream.send({ ID: this.#ID });
        continue;
      }
      const next = yield* stream.receive();
      if (next instanceof RpcError) {
        this.#stream = undefined;
        yield* sleep(INTERVAL_US);
        continue;
      }
      const answer = next.message as LeaseKeepAliveResponse;
      if (answer.TTL <= 0) break;
      this.#nextUs = process.nowUs + Math.floor((answer.TTL * 1_000_000) / 3);
      this.#deadlineUs = process.nowUs + answer.TTL * 1_000_000;
      return answer;
    }
    this.#deadlineUs = 0;
    this.#stream?.cancel();
    return undefined;
  }

  *#open(): Task<ClientStream | undefined> {
    const { channel, process } = this.#client;
    const login = yield* this.#client.headers();
    if (login instanceof RpcError) return undefined;
    const options = { headers: { ...login, ...HEADERS }, deadlineUs: this.#deadlineUs };
    const stream = yield* channel.stream(METHOD, { ID: this.#ID }, options);
    if (stream instanceof RpcError) return undefined;
    this.#openedAtUs = process.nowUs;
    this.#stream = stream;
    return stream;
  }
}

/** Renews a lease once. Returns an error if the lease is gone or the call can't be made. */
export function* keepAliveOnce(
  client: EtcdClient,
  ID: string,
): Task<LeaseKeepAliveResponse | RpcError> {
  for (;;) {
    const headers = yield* client.headers();
    if (headers instanceof RpcError) return headers;
    const stream = yield* client.channel.stream(METHOD, { ID }, { headers });
    if (stream instanceof RpcError) return stream;
    const next = yield* stream.receive();
    stream.cancel();
    if (!(next instanceof RpcError)) {
      const answer = next.message as LeaseKeepAliveResponse;
      return answer.TTL > 0 ? answer : etcdError('leaseNotFound');
    }
    if (isHaltError(next)) return next;
    // The real client retries immediately, but a loop with no pause would freeze virtual time.
    yield* sleep(RETRY_DELAY_US);
  }
}
