import { RestClient, type RestError } from '../client/rest/rest.ts';
import { SECOND, sleep, type Task } from '../kernel/index.ts';
import type { Klog } from '../logging/klog.ts';
import { formatDuration } from '../logging/zap.ts';
import type { HttpResponse, HttpStream } from '../net/http/http.ts';

/** Waits longer than a second are logged, at most once in ten seconds. Source: rest/request.go */
const LONG_WAIT_US = SECOND;
const LOG_INTERVAL_US = 10 * SECOND;

/** Allows `burst` requests at once, then `qps` per second. A negative `qps` means no limit. */
export class TokenBucket {
  readonly #intervalUs: number;
  readonly #burst: number;
  /** When the bucket will be full again. */
  #fullAtUs = 0;

  constructor(qps: number, burst: number) {
    this.#intervalUs = qps > 0 ? Math.round(SECOND / qps) : 0;
    this.#burst = burst;
  }

  /** Takes a token and returns how long to wait for it. */
  reserve(nowUs: number): number {
    this.#fullAtUs = Math.max(this.#fullAtUs, nowUs) + this.#intervalUs;
    return Math.max(0, this.#fullAtUs - this.#burst * this.#intervalUs - nowUs);
  }
}

/** Limits how often throttling is logged. All clients in a process share one instance. */
export interface ThrottleLog {
  readonly log: Klog;
  nextAtUs: number;
}

/** Applies `--kube-api-qps` and `--kube-api-burst` to one controller. Watches aren't limited. */
export class RateLimitedClient extends RestClient {
  readonly #inner: RestClient;
  readonly #bucket: TokenBucket;
  readonly #throttleLog: ThrottleLog;
  readonly #logger: string;

  constructor(inner: RestClient, bucket: TokenBucket, throttleLog: ThrottleLog, logger: string) {
    super(inner.process, inner.config);
    this.#inner = inner;
    this.#bucket = bucket;
    this.#throttleLog = throttleLog;
    this.#logger = logger;
  }

  override *request(...call: Parameters<RestClient['request']>): Task<HttpResponse | RestError> {
    const waitUs = this.#bucket.reserve(this.process.nowUs);
    if (waitUs > 0) yield* sleep(waitUs);
    if (waitUs > LONG_WAIT_US && this.process.nowUs >= this.#throttleLog.nextAtUs) {
      this.#throttleLog.nextAtUs = this.process.nowUs + LOG_INTERVAL_US;
      this.#throttleLog.log.info('request.go:752', 'Waited before sending request', {
        logger: this.#logger,
        delay: formatDuration(waitUs),
        reason: 'client-side throttling, not priority and fairness',
        verb: call[0],
        URL: this.config.server + call[1],
      });
    }
    return yield* this.#inner.request(...call);
  }

  override open(...call: Parameters<RestClient['open']>): Task<HttpStream | RestError> {
    return this.#inner.open(...call);
  }

  override close(): void {
    this.#inner.close();
  }
}
