import { Histogram } from './histogram.ts';

/** @see prometheus/client_golang `DefBuckets` */
const BOUNDS_US = [
  5_000, 10_000, 25_000, 50_000, 100_000, 250_000, 500_000, 1_000_000, 2_500_000, 5_000_000,
  10_000_000,
];

/**
 * Latency histograms per gRPC method. Only methods registered with `add` are recorded, and they are
 * only registered with `--metrics=extensive`.
 *
 * @see grpc-ecosystem/go-grpc-prometheus server_metrics.go
 */
export class CallTimes {
  readonly #methods = new Map<string, { readonly labels: string; readonly times: Histogram }>();

  /** @param name - The service and method, such as `KV/Range`. */
  add(name: string, type: 'unary' | 'server_stream' | 'bidi_stream'): void {
    const [service, method] = name.split('/');
    const where = `grpc_method="${method}",grpc_service="etcdserverpb.${service}"`;
    const labels = `${where},grpc_type="${type}"`;
    this.#methods.set(name, { labels, times: new Histogram(BOUNDS_US) });
  }

  /** Records a finished call, whether it succeeded or failed. */
  observe(name: string, tookUs: number): void {
    this.#methods.get(name)?.times.observe(tookUs);
  }

  /** Sorted by label, as in Prometheus output. */
  get series(): (readonly [labels: string, Histogram])[] {
    const series = [...this.#methods.values()].map(({ labels, times }) => [labels, times] as const);
    return series.sort(([a], [b]) => (a < b ? -1 : 1));
  }
}
