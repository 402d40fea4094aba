import { EPOCH_SECONDS } from '../kernel/index.ts';

/** An ID's timestamp has 40 bits of milliseconds, so it wraps after 35 years. Its counter has 8. */
const TIMESTAMP_RANGE = 2 ** 40;
const COUNTER_RANGE = 2 ** 8;

/**
 * Generates request and lease IDs that are unique across members and restarts.
 *
 * An ID is 16 hex digits: 4 from the member ID, 10 for the time in milliseconds, and 2 for a
 * counter that overflows into the time.
 *
 * @see etcd pkg/idutil/id.go `Generator`
 */
export class RequestIds {
  readonly #prefix: string;
  #suffix: number;

  constructor(memberId: string, wallUs: number) {
    this.#prefix = memberId.padStart(16, '0').slice(-4);
    const ms = EPOCH_SECONDS * 1_000 + Math.floor(wallUs / 1_000);
    this.#suffix = (ms % TIMESTAMP_RANGE) * COUNTER_RANGE;
  }

  next(): string {
    this.#suffix = (this.#suffix + 1) % (TIMESTAMP_RANGE * COUNTER_RANGE);
    return this.#prefix + this.#suffix.toString(16).padStart(12, '0');
  }
}
