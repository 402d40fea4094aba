import { sleep, type Process, type Task } from '../../kernel/index.ts';
import { Channel, RpcError, type PickedConnection } from '../../net/grpc/grpc.ts';
import { formatZap } from '../../logging/zap.ts';
import type { Headers } from '../../net/http/http.ts';
import type { Credentials } from '../../net/tls/files.ts';
import type { AuthenticateResponse } from './auth-messages.ts';
import { etcdError, isEtcdError } from './errors.ts';
import type * as pb from './messages.ts';
import { etcdReleaseOf } from './release.ts';

export interface EtcdClientOptions {
  /** Each is `http://host:port` or `host:port`. */
  readonly endpoints: readonly string[];
  /** Receives zap log lines, such as `retrying of unary invoker failed`. */
  readonly log?: (line: string) => void;
  readonly loggerName?: string;
  /** Creates the function that logs failed connections. It's called once per gRPC channel. */
  readonly logConnections?: () => (target: string, error: string) => void;
  /** Used if the first endpoint is `https://` or has no scheme. */
  readonly tls?: Credentials | undefined;
  readonly keepalive?: { readonly timeUs: number; readonly timeoutUs: number };
  /** Credentials that are exchanged for an auth token. `timeoutUs` limits that call. */
  readonly login?: {
    readonly name: string;
    readonly password: string;
    readonly timeoutUs: number;
  };
}

/** Authentication failed, so the client can't make any calls. */
export class LoginError extends RpcError {}

/** `deadlineUs` is an absolute virtual time. Without it, the call never times out. */
export interface CallOptions {
  readonly deadlineUs?: number | undefined;
}

/** Source: clientv3/options.go */
const UNARY_ATTEMPTS_MAX = 100;
const BACKOFF_BETWEEN_US = 25_000;
const BACKOFF_JITTER_US = 2_500;

/** Errors that make the client authenticate again. */
const STALE = ['userEmpty', 'invalidAuthToken', 'authOldRevision'] as const;

/** grpc-go raises any shorter keepalive time to this minimum. */
const KEEPALIVE_TIME_MIN_US = 10_000_000;

export type Reply<T> = T | RpcError;

/** See index.ts for how calls are balanced and retried. */
export class EtcdClient {
  readonly process: Process;
  readonly endpoints: readonly string[];
  readonly channel: Channel;
  readonly #options: EtcdClientOptions;
  readonly #target: string;
  #token: string | undefined;

  constructor(process: Process, options: EtcdClientOptions) {
    this.process = process;
    this.endpoints = options.endpoints;
    this.#options = options;
    this.channel = this.#dial(options.endpoints);
    const pointer = `0x${process.random.hex(10)}`;
    this.#target = `etcd-endpoints://${pointer}/${authority(options.endpoints[0] ?? '')}`;
  }

  /** Creates a client with the same options but separate connections. */
  another(): EtcdClient {
    return new EtcdClient(this.process, this.#options);
  }

  close(): void {
    this.channel.close();
  }

  range(request: pb.RangeRequest, options?: CallOptions): Task<Reply<pb.RangeResponse>> {
    return this.#call('etcdserverpb.KV/Range', request, true, options);
  }

  put(request: pb.PutRequest, options?: CallOptions): Task<Reply<pb.PutResponse>> {
    return this.#call('etcdserverpb.KV/Put', request, false, options);
  }

  deleteRange(
    request: pb.DeleteRangeRequest,
    options?: CallOptions,
  ): Task<Reply<pb.DeleteRangeResponse>> {
    return this.#call('etcdserverpb.KV/DeleteRange', request, false, options);
  }

  txn(request: pb.TxnRequest, options?: CallOptions): Task<Reply<pb.TxnResponse>> {
    return this.#call('etcdserverpb.KV/Txn', request, false, options);
  }

  compact(
    request: pb.CompactionRequest,
    options?: CallOptions,
  ): Task<Reply<pb.CompactionResponse>> {
    return this.#call('etcdserverpb.KV/Compact', request, false, options);
  }

  memberList(options?: CallOptions, linearizable = true): Task<Reply<pb.MemberListResponse>> {
    return this.#call('etcdserverpb.Cluster/MemberList', { linearizable }, true, options);
  }

  memberAdd(
    request: pb.MemberAddRequest,
    options?: CallOptions,
  ): Task<Reply<pb.MemberAddResponse>> {
    return this.#call('etcdserverpb.Cluster/MemberAdd', request, false, options);
  }

  memberRemove(
    request: pb.MemberRemoveRequest,
    options?: CallOptions,
  ): Task<Reply<pb.MemberListResponse>> {
    return this.#call('etcdserverpb.Cluster/MemberRemove', request, false, options);
  }

  memberUpdate(
    request: pb.MemberUpdateRequest,
    options?: CallOptions,
  ): Task<Reply<pb.MemberListResponse>> {
    return this.#call('etcdserverpb.Cluster/MemberUpdate', request, false, options);
  }

  memberPromote(
    request: pb.MemberPromoteRequest,
    options?: CallOptions,
  ): Task<Reply<pb.MemberListResponse>> {
    return this.#call('etcdserverpb.Cluster/MemberPromote', request, false, options);
  }

  alarmList(options?: CallOptions): Task<Reply<pb.AlarmResponse>> {
    const all = { action: 'GET', memberID: '0', alarm: 'NONE' };
    return this.#call('etcdserverpb.Maintenance/Alarm', all, true, options);
  }

  moveLeader(request: pb.MoveLeaderRequest, options?: CallOptions): Task<Reply<object>> {
    return this.#call('etcdserverpb.Maintenance/MoveLeader', request, true, options);
  }

  /**
   * Calls any unary method, for example `invoke('Lease/LeaseGrant', { ID: '0', TTL: 10 }, true)`.
   * Set `isRepeatable` if the call is idempotent.
   */
  invoke<T>(
    method: string,
    request: unknown,
    isRepeatable: boolean,
    options?: CallOptions,
  ): Task<Reply<T>> {
    return this.#call(`etcdserverpb.${method}`, request, isRepeatable, options);
  }

  /** Queries a single endpoint over a dedicated connection. */
  status(endpoint: string, options?: CallOptions): Task<Reply<pb.StatusResponse>> {
    return this.#callOne(endpoint, 'etcdserverpb.Maintenance/Status', {}, options);
  }

  defragment(endpoint: string, options?: CallOptions): Task<Reply<object>> {
    return this.#callOne(endpoint, 'etcdserverpb.Maintenance/Defragment', {}, options, false);
  }

  hashKV(
    endpoint: string,
    revision: number,
    options?: CallOptions,
  ): Task<Reply<pb.HashKVResponse>> {
    return this.#callOne(endpoint, 'etcdserverpb.Maintenance/HashKV', { revision }, options);
  }

  #dial(endpoints: readonly string[]): Channel {
    const { keepalive } = this.#options;
    return new Channel(this.process, {
      targets: endpoints.map(targetOf),
      onConnectError: this.#options.logConnections?.(),
      tls: credentialsFor(endpoints[0] ?? '', this.#options.tls),
      ...(keepalive && {
        keepalive: { ...keepalive, timeUs: Math.max(keepalive.timeUs, KEEPALIVE_TIME_MIN_US) },
      }),
    });
  }

  *#callOne<T>(
    endpoint: string,
    method: string,
    request: unknown,
    options?: CallOptions,
    isRepeatable = true,
  ): Task<Reply<T>> {
    const channel = this.#dial([endpoint]);
    const reply = yield* this.#attempts<T>(channel, method, request, isRepeatable, options);
    channel.close();
    return reply;
  }

  #call<T>(
    method: string,
    request: unknown,
    isRepeatable: boolean,
    options?: CallOptions,
  ): Task<Reply<T>> {
    return this.#attempts(this.channel, method, request, isRepeatable, options);
  }

  /**
   * Retries a call until it succeeds, the deadline passes or a retry would be unsafe. Reads can be
   * retried. A write is retried only if it was never sent, or an etcd learner member rejected it.
   *
   * Source: clientv3/retry_interceptor.go `unaryClientInterceptor`, `isSafeRetry`
   */
  *#attempts<T>(
    channel: Channel,
    method: string,
    request: unknown,
    isRepeatable: boolean,
    { deadlineUs }: CallOptions = {},
  ): Task<Reply<T>> {
    const { process } = this;
    for (let attempt = 0; ; attempt++) {
      const headers = this.#options.login && (yield* this.headers());
      if (headers instanceof RpcError) return headers;
      const waitUs = this.#backoff(attempt);
      if (waitUs > 0) yield* sleep(waitUs);
      const picked: PickedConnection = { remote: undefined, local: undefined };
      const reply = yield* channel.unary(method, request, { deadlineUs, picked, headers });
      if (!(reply instanceof RpcError)) return reply as T;
      this.#warn(reply, method, picked, attempt);
      if (attempt + 1 >= UNARY_ATTEMPTS_MAX) return reply;
      if (reply.code === 'DeadlineExceeded' || reply.code === 'Canceled') {
        if (deadlineUs !== undefined && process.nowUs >= deadlineUs) return reply;
      } else if (this.#maybeForgetToken(reply) || this.#canTryVoter(reply)) continue;
      else if (!isRepeatable || reply.code !== 'Unavailable') return reply;
    }
  }

  /** Returns the headers for a call, authenticating first if the client needs a token. */
  *headers(): Task<Headers | LoginError> {
    const { login } = this.#options;
    if (login === undefined) return {};
    if (this.#token === undefined) {
      const { name, password, timeoutUs } = login;
      const method = 'etcdserverpb.Auth/Authenticate';
      const deadlineUs = this.process.nowUs + timeoutUs;
      const picked: PickedConnection = { remote: undefined, local: undefined };
      const options = { deadlineUs, picked };
      const reply = yield* this.channel.unary(method, { name, password }, options);
      if (reply instanceof RpcError) {
        this.#warn(reply, method, picked, 0);
        if (reply.message !== etcdError('authNotEnabled').message) {
          return new LoginError(reply.code, reply.message);
        }
        this.#token = '';
      } else this.#token = (reply as AuthenticateResponse).token;
    }
    return this.#token === '' ? {} : { token: this.#token };
  }

  #canTryVoter({ message }: RpcError): boolean {
    return this.endpoints.length > 1 && message === etcdError('notSupportedForLearner').message;
  }

  /**
   * Drops the auth token if logging in again could fix the error. Source: clientv3
   * `shouldRefreshToken`
   */
  #maybeForgetToken({ message }: RpcError): boolean {
    const isStale = STALE.some((name) => etcdError(name).message === message);
    if (!isStale || this.#options.login === undefined) return false;
    this.#token = undefined;
    return true;
  }

  /**
   * Returns the delay before a retry. The client pauses only after trying a quorum of endpoints.
   *
   * Source: clientv3/utils.go `roundRobinQuorumBackoff`
   */
  #backoff(attempt: number): number {
    const quorum = Math.floor(this.endpoints.length / 2) + 1;
    if (attempt === 0 || attempt % quorum !== 0) return 0;
    const { random } = this.process;
    return BACKOFF_BETWEEN_US + random.int(-BACKOFF_JITTER_US, BACKOFF_JITTER_US + 1);
  }

  #warn(error: RpcError, method: string, picked: PickedConnection, attempt: number): void {
    const { log, loggerName } = this.#options;
    if (!log) return;
    const { remote, local } = picked;
    const { process } = this;
    process.kernel.changes?.noteClient(process, () => ({ rpcCode: error.code, server: remote }));
    const auth = credentialsFor(this.endpoints[0] ?? '', this.#options.tls) ? 'tls' : 'insecure';
    const peer =
      remote === undefined
        ? 'Peer{Addr: <nil>, LocalAddr: <nil>, AuthInfo: <nil>}'
        : `Peer{Addr: '${remote}', LocalAddr: '${local}', AuthInfo: '${auth}'}`;
    const { logsMethod, version } = etcdReleaseOf(this.process);
    const call = logsMethod ? { method: `/${method}` } : { peer };
    const fields = { target: this.#target, ...call, attempt, error: error.toString() };
    const message = 'retrying of unary invoker failed';
    const caller = logsMethod
      ? `v3@v${version}/retry_interceptor.go:65`
      : 'v3/retry_interceptor.go:66';
    log(formatZap(this.process.wallUs, 'warn', caller, message, fields, loggerName));
  }
}

/** True if retrying can't help. Source: clientv3 `isHaltErr` */
export function isHaltError(error: RpcError): boolean {
  return error.code !== 'Unavailable' && error.code !== 'Internal';
}

export function isNoLeader(error: RpcError): boolean {
  return isEtcdError(error) && error.message === etcdError('noLeader').message;
}

/** Converts an endpoint to a gRPC target. Schemes other than HTTP and HTTPS aren't stripped. */
function targetOf(endpoint: string): string {
  return /^https?:/.test(endpoint) ? authority(endpoint) : endpoint;
}

/**
 * The first endpoint's scheme decides whether TLS is used for all endpoints.
 *
 * Source: clientv3/client.go `credentialsForEndpoint`; internal/endpoint `RequiresCredentials`
 */
function credentialsFor(endpoint: string, tls: Credentials | undefined): Credentials | undefined {
  if (endpoint.startsWith('http://')) return undefined;
  return endpoint.startsWith('https://') ? (tls ?? { authorities: [] }) : tls;
}

/** An endpoint without its scheme. Source: clientv3/client.go `authority`. */
export function authority(endpoint: string): string {
  const at = endpoint.indexOf('://');
  return at < 0 ? endpoint : endpoint.slice(at + 3).replace(/\/$/, '');
}
