import type { Proxy } from './configuration.ts';
import { Rate, ConnectionCounters } from './counters.ts';

export class Frontend {
  readonly proxy: Proxy;
  readonly tally = new ConnectionCounters();
  /** `requests` and `statuses` count only the requests that HAProxy answers itself. */
  readonly requests = new Rate();
  readonly statuses = new Map<number, number>();

  constructor(proxy: Proxy) {
    this.proxy = proxy;
  }

  /** The number of requests that HAProxy has answered itself. */
  get answers(): number {
    return [...this.statuses.values()].reduce((sum, count) => sum + count, 0);
  }

  noteAnswer(status: number, nowUs: number): void {
    this.requests.add(nowUs);
    this.statuses.set(status, (this.statuses.get(status) ?? 0) + 1);
  }
}
