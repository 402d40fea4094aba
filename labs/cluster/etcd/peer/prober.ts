import { formatRfc3339, SECOND, sleep, type Task } from '../../kernel/index.ts';
import { isStreamEnd, respond, type HttpStream } from '../../net/http/http.ts';
import { formatDuration } from '../../logging/zap.ts';
import { exponentialBounds, Histogram } from '../metrics/histogram.ts';
import { dialPeer } from './peer-dial.ts';
import type { PeerContext } from './peer.ts';
import type { Id } from '../raft/index.ts';

const PATH = '/raft/probing';
/** @see rafthttp/probing_status.go `statusMonitoringInterval`, `statusErrorInterval` */
const HEALTHY_INTERVAL_US = 30 * SECOND;
const ERROR_INTERVAL_US = 5 * SECOND;
/** Real etcd runs one prober per round tripper, so each peer is reported twice. */
const ROUND_TRIPPERS = ['ROUND_TRIPPER_SNAPSHOT', 'ROUND_TRIPPER_RAFT_MESSAGE'];

/**
 * Periodically checks that a peer is reachable and measures the round-trip time.
 *
 * Real etcd probes every 4 s and reports a smoothed average. We probe only when a report is due,
 * and report that single measurement. Clock drift isn't checked.
 *
 * @see etcd server/etcdserver/api/rafthttp/probing_status.go; xiang90/probing
 */
export class Prober {
  readonly #context: PeerContext;
  readonly #id: Id;
  /** Round-trip times, in buckets from 0.1 ms to 3.2768 s. See rafthttp/metrics.go. */
  readonly times = new Histogram(exponentialBounds(100, 2, 16));
  #isStopped = false;

  constructor(context: PeerContext, id: Id) {
    this.#context = context;
    this.#id = id;
  }

  stop(): void {
    this.#isStopped = true;
  }

  /** @param url - Called before each probe, since the peer's URL can change. */
  *run(url: () => string): Task<void> {
    let intervalUs = ERROR_INTERVAL_US;
    for (;;) {
      yield* sleep(intervalUs);
      if (this.#isStopped) return;
      const result = yield* this.#ask(url());
      if (this.#isStopped) return;
      const isHealthy = typeof result === 'number';
      for (const name of ROUND_TRIPPERS) {
        if (!isHealthy) this.#warn(name, result);
        this.times.observe(isHealthy ? result : 0);
      }
      intervalUs = isHealthy ? HEALTHY_INTERVAL_US : ERROR_INTERVAL_US;
    }
  }

  /** Returns the round-trip time in microseconds, or an error message. */
  *#ask(url: string): Task<number | string> {
    const { process, dialTimeoutUs } = this.#context;
    const link = yield* dialPeer(this.#context, url, dialTimeoutUs);
    if (typeof link === 'string') return link;
    const startUs = process.nowUs;
    const request = { method: 'GET', path: PATH, headers: {} };
    const frame = yield* link.open(`http/GET ${PATH}`, { request, isEnd: true }).receive();
    link.close();
    return isStreamEnd(frame) ? frame.end : process.nowUs - startUs;
  }

  #warn(name: string, error: string): void {
    const message = 'prober detected unhealthy status';
    this.#context.log.warn('rafthttp/probing_status.go:68', message, {
      'round-tripper-name': name,
      'remote-peer-id': this.#id,
      rtt: formatDuration(0),
      error,
    });
  }
}

export function isProbe({ request }: HttpStream): boolean {
  return request?.path === PATH;
}

/** @see xiang90/probing server.go `NewHandler` */
export function answerProbe(stream: HttpStream, wallUs: number): void {
  const body = JSON.stringify({ OK: true, Now: formatRfc3339(wallUs) });
  respond(stream, 200, { 'Content-Type': 'text/plain; charset=utf-8' }, `${body}\n`);
}
