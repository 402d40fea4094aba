/*
 * A client that measures an API outage from outside the cluster, by repeating one request and
 * recording each outcome. It behaves like the client that recorded the real clusters.
 * api-client.ts pairs a read with a write, for drills.
 */
import {
  HttpLink,
  requestHttp,
  type HttpResponse,
  type RequestHead,
} from '../../cluster/net/http/http.ts';
import type { RestConfig } from '../../cluster/client/rest/rest.ts';
import { dialTls } from '../../cluster/net/tls/tls.ts';
import {
  after,
  MILLISECOND,
  select,
  sleep,
  type Process,
  type Program,
  type Task,
} from '../../cluster/kernel/index.ts';

/** A request that is sent periodically. */
export interface Probe {
  /** The probe's name in the recordings of real clusters: `lb.get`, `a0.readyz`. */
  readonly name: string;
  readonly address: string;
  readonly method: 'GET' | 'PATCH';
  readonly path: string;
  /** The body of the n-th request. */
  readonly body?: (number: number) => string;
  readonly periodUs: number;
  readonly limitUs: number;
  /** The delay before the first request. */
  readonly offsetUs: number;
}

/** One request and its outcome. Times are virtual. */
export interface Sample {
  readonly startUs: number;
  endUs: number | undefined;
  /** `ok` or the error. Undefined while the request is in flight. */
  outcome: string | undefined;
}

const PORT = 6_443;

/**
 * Sends requests open-loop: each starts on schedule, even if earlier ones are still waiting. Every
 * request uses a new connection, and none is retried.
 */
export function probeProgram(probe: Probe, config: RestConfig, samples: Sample[]): Program {
  return function* (process) {
    yield* sleep(probe.offsetUs);
    for (let number = 1; ; number++) {
      const sample: Sample = { startUs: process.nowUs, endUs: undefined, outcome: undefined };
      samples.push(sample);
      process.go(askOnce(process, probe, config, number, sample));
      yield* sleep(probe.periodUs);
    }
  };
}

/**
 * Random delay before a request's first packet, to match the real recordings. On a healthy cluster,
 * their response times ranged from 5 to 40 ms.
 */
const LATENESS_MAX_US = 20 * MILLISECOND;

function* askOnce(
  process: Process,
  probe: Probe,
  config: RestConfig,
  number: number,
  sample: Sample,
): Task<void> {
  let outcome = 'timeout';
  const asking = process.go(ask(process, probe, config, number, (result) => (outcome = result)));
  const first = yield* select({ done: asking.done, late: after(probe.limitUs) });
  if (first.which === 'late') asking.cancel();
  sample.endUs = process.nowUs;
  sample.outcome = outcome;
}

function* ask(
  process: Process,
  { address, method, path, body, limitUs }: Probe,
  { authorities, certificate }: RestConfig,
  number: number,
  done: (outcome: string) => void,
): Task<void> {
  yield* sleep(process.random.int(0, LATENESS_MAX_US));
  const dialled = yield* dialTls(process, address, PORT, {
    // Verify this name, because API server certificates don't list the load balancer's address.
    serverName: 'kubernetes',
    authorities,
    certificate,
    timeoutUs: limitUs,
    handshakeTimeoutUs: limitUs,
  });
  if ('error' in dialled) {
    done(dialled.cause === 'ECONNREFUSED' ? 'refused' : dialled.cause);
    return;
  }
  const link = new HttpLink(dialled.connection);
  try {
    const headers = { 'content-type': 'application/merge-patch+json', accept: 'application/json' };
    const head: RequestHead = { method, path, headers };
    const answer = yield* requestHttp(link, head, body?.(number));
    const end = link.end?.end === 'ECONNRESET' ? 'reset' : 'EOF';
    done(answer === undefined ? end : describe(answer));
  } finally {
    link.close();
  }
}

/**
 * Summarizes a response in one line, such as `ok` or `500 etcdserver: request timed out`. For a
 * failed health check, it lists the checks that failed: `500 etcd,etcd-readiness`.
 */
function describe({ status, body }: HttpResponse): string {
  if (status < 300) return 'ok';
  const failed = [...body.matchAll(/^\[-\](\S+) failed/gm)].map(([, check]) => check);
  if (failed.length > 0) return `${status} ${failed.join(',')}`;
  const { message } = JSON.parse(body) as { message?: string };
  return `${status} ${message ?? ''}`;
}
