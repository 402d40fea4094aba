import { matchesLabels, type KubeObject, type LabelSelector } from '../../api/index.ts';

/** Returns `namespace/name`, or just the name of a cluster-scoped object. */
export function objectKey({ metadata }: KubeObject): string {
  const { namespace, name = '' } = metadata;
  return namespace ? `${namespace}/${name}` : name;
}

/** A comparator that sorts objects in the same order as a lister. */
export function inKeyOrder(one: KubeObject, other: KubeObject): number {
  return objectKey(one) < objectKey(other) ? -1 : 1;
}

/**
 * Reads from an informer's cache. It makes no requests, so results may be slightly stale.
 *
 * Source: client-go tools/cache/listers.go
 */
export class Lister<T extends KubeObject> {
  readonly #objects: ReadonlyMap<string, T>;
  /** Sorted keys per namespace ('' for all), cached until an object is added or deleted. */
  readonly #keys = new Map<string, readonly string[]>();

  constructor(objects: ReadonlyMap<string, T>) {
    this.#objects = objects;
  }

  get(name: string, namespace?: string): T | undefined {
    return this.#objects.get(namespace ? `${namespace}/${name}` : name);
  }

  /** The informer calls this when it adds or deletes an object. */
  invalidateKeys({ metadata }: T): void {
    this.#keys.delete('');
    this.#keys.delete(metadata.namespace ?? '');
  }

  /** Returns the matching objects, sorted by key. */
  list(namespace = '', selector: LabelSelector = []): T[] {
    const all = this.#keysIn(namespace).map((key) => this.#objects.get(key)!);
    if (selector.length === 0) return all;
    return all.filter(({ metadata }) => matchesLabels(selector, metadata.labels));
  }

  #keysIn(namespace: string): readonly string[] {
    const known = this.#keys.get(namespace);
    if (known) return known;
    const all = [...this.#objects.keys()];
    const own = namespace === '' ? all : all.filter((key) => key.startsWith(`${namespace}/`));
    this.#keys.set(namespace, own.sort());
    return own;
  }
}
