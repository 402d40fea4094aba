import type { Pod } from '../../api/index.ts';

/**
 * Pods whose tracking finalizer has been removed but still shows in the cache. Remembering them
 * prevents counting them twice.
 *
 * Source: pkg/controller/job/tracking_utils.go `uidTrackingExpectations`
 */
export class FinalizerExpectations {
  readonly #removed = new Map<string, Set<string>>();

  expect(key: string, uids: readonly string[]): void {
    this.#removed.set(key, new Set([...(this.#removed.get(key) ?? []), ...uids]));
  }

  has(key: string, uid: string): boolean {
    return this.#removed.get(key)?.has(uid) ?? false;
  }

  /** Clears the expectation. Also called if the removal failed, since it will never be observed. */
  markObserved(key: string, uid: string): void {
    const uids = this.#removed.get(key);
    uids?.delete(uid);
    if (uids?.size === 0) this.#removed.delete(key);
  }

  /** Forgets every pod except those that the cache still shows with the finalizer. */
  retain(key: string, tracked: readonly Pod[]): void {
    const uids = new Set(tracked.map(({ metadata }) => metadata.uid));
    for (const uid of this.#removed.get(key) ?? []) if (!uids.has(uid)) this.markObserved(key, uid);
  }
}
