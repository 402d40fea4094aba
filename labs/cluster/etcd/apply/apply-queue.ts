import { sleep, type Process, type Task } from '../../kernel/index.ts';
import type { BackendCommits } from '../metrics/backend-commits.ts';
import type { Entry } from '../raft/index.ts';

/**
 * Entries that are committed but not yet applied. The queue is empty unless a slow disk is holding
 * up a backend commit.
 *
 * Entries are applied in order. A configuration change flushes the queue immediately, because Raft
 * must apply it before it can commit the next one.
 *
 * @see etcd pkg/schedule/schedule.go; the lock in server/mvcc/backend/batch_tx.go
 */
export class ApplyQueue {
  readonly #process: Process;
  readonly #commits: BackendCommits;
  readonly #apply: (entries: readonly Entry[], waitedUs: number) => void;
  #entries: Entry[] = [];

  /** @param apply - Receives the entries and how long the first of them waited. */
  constructor(
    process: Process,
    commits: BackendCommits,
    apply: (entries: readonly Entry[], waitedUs: number) => void,
  ) {
    this.#process = process;
    this.#commits = commits;
    this.#apply = apply;
  }

  push(entries: readonly Entry[]): void {
    const isWaiting = this.#entries.length > 0;
    this.#entries.push(...entries);
    if (entries.some(({ kind }) => kind === 'EntryConfChange')) this.flush();
    else if (isWaiting) return;
    else if (this.#commits.waitUs(this.#process.nowUs) === 0) this.flush();
    else this.#process.go(this.#wait());
  }

  /** Applies all queued entries without waiting for the backend. */
  flush(waitedUs = 0): void {
    const entries = this.#entries;
    this.#entries = [];
    if (entries.length === 0) return;
    this.#commits.noteWrite(this.#process.nowUs);
    this.#apply(entries, waitedUs);
  }

  *#wait(): Task<void> {
    const startUs = this.#process.nowUs;
    for (;;) {
      const waitUs = this.#commits.waitUs(this.#process.nowUs);
      if (waitUs === 0) break;
      yield* sleep(waitUs);
    }
    this.flush(this.#process.nowUs - startUs);
  }
}
