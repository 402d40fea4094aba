import {
  decodeJson,
  failure,
  isStatus,
  type Status,
  type WatchEvent,
} from '../../../cluster/api/index.ts';
import {
  isStreamEnd,
  type Frame,
  type HttpResponse,
  type HttpStream,
} from '../../../cluster/net/http/http.ts';
import { formatKlogLine } from '../../../cluster/logging/klog.ts';
import { describeStreamEnd } from '../../../cluster/client/rest/error.ts';
import { describeRequest, openWatch } from '../../../cluster/client/rest/resource.ts';
import {
  pathWithQuery,
  RestError,
  type Method,
  type RestClient,
  type RestOptions,
} from '../../../cluster/client/rest/rest.ts';
import {
  loadModule,
  SECOND,
  sleep,
  type ClientFacts,
  type Task,
} from '../../../cluster/kernel/index.ts';
import { connectionFailure, Failure, statusFailure } from '../cli/failure.ts';

const WATCH_RETRIES = 10;

export type Query = Readonly<Record<string, string>>;

export interface Call {
  readonly query?: Query;
  readonly body?: object | string;
  readonly contentType?: string;
  readonly accept?: string;
  readonly timeoutUs?: number;
}

/** The value of `--request-timeout`. `text` is the form sent to the server, such as `5s`. */
export interface TimeoutFlag {
  readonly text: string;
  readonly us: number;
}

/** Waits for the next watch event. Returns undefined once the watch has ended. */
export type NextEvent = () => Task<WatchEvent | undefined>;

/** kubectl's API client. Logs requests at `-v=6` and above. */
export class Client {
  readonly #rest: RestClient;
  readonly #verbosity: number;
  readonly #limit: TimeoutFlag | undefined;
  /** Server warnings already printed, so that each appears only once. */
  readonly #warned = new Set<string>();

  constructor(rest: RestClient, verbosity: number, limit: TimeoutFlag | undefined) {
    this.#rest = rest;
    this.#verbosity = verbosity;
    this.#limit = limit;
  }

  get server(): string {
    return this.#rest.config.server;
  }

  /**
   * Sends a request and decodes the JSON response. Connection and API errors are returned as a
   * `Failure`.
   */
  *call<T>(method: Method, path: string, call: Call = {}): Task<T | Failure> {
    const response = yield* this.#request(method, path, call);
    if (response instanceof Failure) return response;
    const value = decodeJson(response.body);
    if (isStatus(value) && value.status === 'Failure') return statusFailure(value);
    if (response.status < 400 && value !== undefined) return value as T;
    return statusFailure(genericStatus(response, path, method));
  }

  get<T>(path: string, query: Query = {}, accept?: string): Task<T | Failure> {
    return this.call('GET', path, { query, ...(accept !== undefined && { accept }) });
  }

  /** Sends a request and returns the response body undecoded. */
  *raw(method: Method, path: string, call: Call = {}): Task<string | Failure> {
    const response = yield* this.#request(method, path, call);
    if (response instanceof Failure) return response;
    if (response.status < 400) return response.body;
    const value = decodeJson(response.body);
    return statusFailure(isStatus(value) ? value : genericStatus(response));
  }

  *watch(path: string, query: Query, accept?: string): Task<NextEvent | Failure> {
    // Source: client-go rest/request.go `Watch`, which obeys Retry-After like any other request.
    const retries = this.#rest.process.kernel.settings.hasExactTools ? WATCH_RETRIES : 0;
    for (let retry = 0; ; retry++) {
      const next = yield* this.#watchOnce(path, query, accept);
      const seconds = next instanceof Failure ? next.status?.details?.retryAfterSeconds : undefined;
      if (seconds === undefined || retry === retries) return next;
      yield* sleep(seconds * SECOND);
    }
  }

  *#watchOnce(path: string, query: Query, accept?: string): Task<NextEvent | Failure> {
    const whole = { ...query, ...this.#timeoutQuery(), watch: 'true' };
    const options = { query: whole, ...(accept !== undefined && { accept }) };
    this.#note({ stage: 'stream', path });
    const watch = yield* openWatch(this.#rest, path, options);
    yield* this.#log('GET', path, options, { status: isStatus(watch) ? watch.code : 200 }, 0);
    if (watch instanceof RestError) return connectionFailure(watch, this.server);
    if (isStatus(watch)) return statusFailure(watch);
    const { process } = this.#rest;
    const endUs = this.#limit && process.nowUs + this.#limit.us;
    return function* () {
      const event = yield* watch.next(endUs && Math.max(0, endUs - process.nowUs));
      if (event !== 'timeout') return event as WatchEvent | undefined;
      watch.stop();
      return undefined;
    };
  }

  /**
   * Opens a streaming GET request.
   *
   * @returns a `Failure` if the request fails, or else a function that waits for the next chunk.
   * That function returns undefined at the end of the stream, and a `Failure` if the connection
   * drops.
   */
  *stream(path: string, query: Query): Task<(() => Task<string | Failure | undefined>) | Failure> {
    const startUs = this.#rest.process.nowUs;
    this.#note({ stage: 'stream', path });
    const opened = yield* this.#rest.open('GET', path, { query });
    if (opened instanceof RestError) return connectionFailure(opened, this.server);
    const next = function* (): Task<Frame | Failure> {
      const frame = yield* opened.receive();
      if (!isStreamEnd(frame)) return frame;
      return new Failure(describeStreamEnd(frame, opened).text);
    };
    const first = yield* next();
    if (first instanceof Failure) return first;
    const status = first.response?.status ?? 0;
    yield* this.#log('GET', path, { query }, { ...first.response, status }, startUs);
    if (status >= 400) {
      const body = typeof first.data === 'string' ? first.data : '';
      const value = decodeJson(body);
      return statusFailure(isStatus(value) ? value : genericStatus({ status, headers: {}, body }));
    }
    let waiting: Frame | undefined = first;
    let isOver = false;
    return function* () {
      while (!isOver) {
        const frame: Frame | Failure = waiting ?? (yield* next());
        waiting = undefined;
        isOver = frame instanceof Failure || frame.isEnd === true;
        if (frame instanceof Failure) return frame;
        if (typeof frame.data === 'string' && frame.data !== '') return frame.data;
      }
      return undefined;
    };
  }

  /**
   * Opens a bidirectional stream that the API server proxies to a node. Tries a WebSocket upgrade
   * (GET) first and falls back to SPDY (POST). Fails if the server is unreachable or refuses both.
   *
   * Source: client-go tools/remotecommand/fallback.go, transport/spdy
   */
  *openUpgradedStream(path: string): Task<HttpStream | Failure> {
    this.#note({ stage: 'stream', path });
    let refusal = new Failure('');
    for (const method of ['GET', 'POST'] as const) {
      const startUs = this.#rest.process.nowUs;
      const stream = yield* this.#rest.open(method, path, { isUpgrade: true });
      if (stream instanceof RestError) return connectionFailure(stream, this.server);
      const first = yield* stream.receive();
      if (isStreamEnd(first)) return new Failure(describeStreamEnd(first, stream).text);
      const status = first.response?.status ?? 0;
      yield* this.#log(method, path, { isUpgrade: true }, { ...first.response, status }, startUs);
      this.#note({ status: { code: status } });
      if (status === 101) return stream;
      const body = typeof first.data === 'string' ? first.data : '';
      const value = decodeJson(body);
      refusal = isStatus(value)
        ? statusFailure(value)
        : new Failure(`unable to upgrade connection: ${body.trim()}`);
    }
    return refusal;
  }

  *#request(method: Method, path: string, call: Call): Task<HttpResponse | Failure> {
    const { process } = this.#rest;
    const startUs = process.nowUs;
    const query = { ...call.query, ...this.#timeoutQuery() };
    const timeoutUs = this.#limit?.us ?? call.timeoutUs;
    this.#note({ stage: 'request', path });
    const result = yield* this.#rest.request(method, path, { ...call, query, timeoutUs });
    if (result instanceof RestError) {
      yield* this.#log(method, path, { ...call, query }, { status: 0 }, startUs);
      return connectionFailure(result, this.server);
    }
    this.#note({ stage: 'response', path, status: { code: result.status } });
    yield* this.#log(method, path, { ...call, query }, result, startUs);
    for (const [, serverText = ''] of (result.headers['warning'] ?? '').matchAll(WARNING)) {
      const warning = `Warning: ${serverText.replace(/\\(.)/g, '$1')}\n`;
      if (!this.#warned.has(warning)) yield* process.warn(warning);
      this.#warned.add(warning);
    }
    return result;
  }

  #note(facts: ClientFacts): void {
    const { process } = this.#rest;
    process.kernel.changes?.noteClient(process, () => ({ status: undefined, ...facts }));
  }

  #timeoutQuery(): Query {
    return this.#limit === undefined ? {} : { timeout: this.#limit.text };
  }

  *#log(
    method: Method,
    path: string,
    options: RestOptions,
    { status, headers: received = {}, body }: Partial<HttpResponse> & { status: number },
    startUs: number,
  ): Task<void> {
    if (this.#verbosity < 6) return;
    const { process } = this.#rest;
    const { formatRequestLog } = yield* loadModule('kubectl-request-log');
    const { body: sent = '', query } = options;
    const lines = formatRequestLog(this.#verbosity, {
      method,
      url: this.server + pathWithQuery(path, query),
      sent: this.#rest.headersFor(options),
      sentBody: typeof sent === 'string' ? sent : JSON.stringify(sent),
      status,
      received,
      ...(body !== undefined && { receivedBody: body }),
      milliseconds: startUs === 0 ? 0 : Math.floor((process.nowUs - startUs) / (SECOND / 1_000)),
    });
    for (const [source, text] of lines) {
      yield* process.warn(formatKlogLine(process, 'I', source, text));
    }
  }
}

/**
 * Matches one entry of a comma-separated `Warning` header: `299 - "unknown field \\"spec.x\\""`.
 */
const WARNING = /299 \S+ "((?:[^"\\]|\\.)*)"/g;

const genericReasons: Readonly<Record<number, readonly [string, string]>> = {
  401: ['Unauthorized', 'the server has asked for the client to provide credentials'],
  404: ['NotFound', 'the server could not find the requested resource'],
  405: ['MethodNotAllowed', 'the server does not allow this method on the requested resource'],
  429: [
    'TooManyRequests',
    'the server has received too many requests and has asked us to try again later',
  ],
  503: ['ServiceUnavailable', 'the server is currently unable to handle the request'],
  504: [
    'Timeout',
    'the server was unable to return a response in the time allotted, but may still be ' +
      'processing ' +
      'the request',
  ],
};

/**
 * Builds a Status for an error response whose body isn't one.
 *
 * Source: api/errors `NewGenericServerResponse`
 */
function genericStatus({ body, status }: HttpResponse, path = '', method = ''): Status {
  const known = genericReasons[status];
  const what = status === 429 || status === 503 ? describeRequest(method, path) : '';
  if (known) return failure(status, known[0], known[1] + what);
  const serverText = JSON.stringify(body.trim());
  const why = `an error on the server (${serverText}) has prevented the request from succeeding`;
  return failure(status, status === 403 ? 'Forbidden' : 'InternalError', why);
}
