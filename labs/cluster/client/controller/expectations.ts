import { MINUTE, type Process } from '../../kernel/index.ts';

/** After this long, the expected watch events are assumed lost. Source: `ExpectationsTimeout` */
const TIMEOUT_US = 5 * MINUTE;

interface Expected {
  creations: number;
  readonly deletions: Set<string>;
  readonly sinceUs: number;
}

/**
 * Tracks, per key, the creations and deletions that a controller has requested but not yet seen in
 * its cache.
 *
 * Source: controller_utils.go `UIDTrackingControllerExpectations`
 */
export class Expectations {
  readonly #process: Process;
  readonly #expected = new Map<string, Expected>();

  constructor(process: Process) {
    this.#process = process;
  }

  /** True once every expected change was observed or timed out, so the cache is safe to act on. */
  isMet(key: string): boolean {
    const expected = this.#expected.get(key);
    if (!expected) return true;
    const isSatisfied = expected.creations <= 0 && expected.deletions.size === 0;
    return isSatisfied || this.#process.nowUs - expected.sinceUs > TIMEOUT_US;
  }

  expectCreations(key: string, creations: number): void {
    this.expect(key, creations, []);
  }

  expectDeletions(key: string, uids: readonly string[]): void {
    this.expect(key, 0, uids);
  }

  /** Replaces the key's expectations. `uids` are the objects expected to be deleted. */
  expect(key: string, creations: number, uids: readonly string[]): void {
    this.#expected.set(key, { creations, deletions: new Set(uids), sinceUs: this.#process.nowUs });
  }

  /** Also call this when a creation fails, since no watch event will arrive for it. */
  sawCreation(key: string): void {
    const expected = this.#expected.get(key);
    if (expected) expected.creations--;
  }

  sawDeletion(key: string, uid: string): void {
    this.#expected.get(key)?.deletions.delete(uid);
  }

  forget(key: string): void {
    this.#expected.delete(key);
  }
}
