import { HEALTHY_SYNC_US, type Disk } from '../../kernel/index.ts';
import { diskBoundsUs, Histogram } from './histogram.ts';

/** @see etcd server/mvcc/backend/backend.go `defaultBatchInterval` */
const BATCH_INTERVAL_US = 100_000;
/** bbolt syncs the data pages, then the meta page. See bbolt tx.go `Commit`. */
const SYNCS = 2;

/**
 * Models the timing of backend commits. Writes are batched for 100 ms, and nothing can be applied
 * while a batch is syncing, so a slow disk delays even requests that Raft has already committed.
 *
 * The database exists only in snapshots here, so a commit does no actual disk I/O. On a healthy
 * disk, the wait of a few milliseconds is skipped.
 *
 * @see etcd server/mvcc/backend/backend.go, batch_tx.go
 */
export class BackendCommits {
  readonly durations = new Histogram(diskBoundsUs);
  readonly #disk: Disk;
  #dueUs: number | undefined;
  /** The duration of the pending commit. */
  #willTakeUs = 0;
  #safeAtUs = 0;

  constructor(disk: Disk) {
    this.#disk = disk;
  }

  /** Schedules a commit, unless one is already pending. */
  noteWrite(nowUs: number): void {
    this.settle(nowUs);
    if (this.#dueUs !== undefined) return;
    this.#dueUs = Math.max(nowUs + BATCH_INTERVAL_US, this.#safeAtUs);
    this.#willTakeUs = SYNCS * this.#disk.syncUs;
  }

  /** How long the next apply must wait for the current commit to finish. */
  waitUs(nowUs: number): number {
    this.settle(nowUs);
    return this.#disk.syncUs > HEALTHY_SYNC_US ? Math.max(0, this.#safeAtUs - nowUs) : 0;
  }

  /** Once the scheduled commit is due, records how long it takes and when it finishes. */
  settle(nowUs: number): void {
    if (this.#dueUs === undefined || this.#dueUs > nowUs) return;
    this.#safeAtUs = this.#dueUs + this.#willTakeUs;
    this.#dueUs = undefined;
    this.durations.observe(this.#willTakeUs);
  }
}
