import type { KubeObject } from '../../api/index.ts';
import { objectKey } from './lister.ts';

/** Returns an object's index key, or undefined to leave the object out of the index. */
export type IndexFunction<T> = (object: T) => string | undefined;

/**
 * A secondary index over an informer's cache.
 *
 * Source: client-go tools/cache/thread_safe_store.go `storeIndex`
 */
export class ObjectIndex<T extends KubeObject> {
  readonly #groups = new Map<string, Map<string, T>>();
  readonly #keyOf: IndexFunction<T>;

  constructor(keyOf: IndexFunction<T>) {
    this.#keyOf = keyOf;
  }

  /** Returns the objects in insertion order. */
  get(key: string): T[] {
    return [...(this.#groups.get(key)?.values() ?? [])];
  }

  /** Adds or updates an object. `old` is its previous version, which may have had another key. */
  set(object: T, old?: T): void {
    const key = this.#keyOf(object);
    if (old && this.#keyOf(old) !== key) this.delete(old);
    if (key === undefined) return;
    const group = this.#groups.get(key) ?? new Map<string, T>();
    this.#groups.set(key, group.set(objectKey(object), object));
  }

  delete(object: T): void {
    const key = this.#keyOf(object);
    const group = key === undefined ? undefined : this.#groups.get(key);
    group?.delete(objectKey(object));
    if (group?.size === 0) this.#groups.delete(key!);
  }
}
