import { resourcePath } from '../rest/resource.ts';
import { usedKindKind, type Kind, type KubeObject } from '../../api/index.ts';
import { Condition, wait, type Process, type Task, type Thread } from '../../kernel/index.ts';
import type { Klog } from '../../logging/klog.ts';
import { Lister, objectKey } from './lister.ts';
import { ObjectIndex, type IndexFunction } from './object-index.ts';
import { Reflector, type ReflectorStore } from './reflector.ts';
import type { RestClient } from '../rest/rest.ts';

/** What somebody wants to hear of. Called in the informer's thread: it must not wait. */
export interface EventHandler<T> {
  onAdd?(object: T): void;
  onUpdate?(old: T, object: T): void;
  onDelete?(object: T): void;
}

export interface InformerOptions {
  readonly namespace?: string;
  readonly fieldSelector?: string;
  readonly labelSelector?: string;
  readonly log?: Pick<Klog, 'error'>;
  /** What the log calls it, where it is none of a program's shared ones. */
  readonly name?: string;
}

/**
 * A local copy of a collection, for as many readers as want one, who are told of each change.
 *
 * Shape:   `const pods = new Informer(process, client, podKind).indexedBy(nodeKey)`; then
 *          `yield* pods.synced()`, and `pods.byIndex(nodeKey, 'worker-1')`
 * Source:  client-go tools/cache/shared_informer.go
 * Differs: no resync; handlers run one after another in the reflector's thread
 */
export class Informer<T extends KubeObject> implements ReflectorStore<T> {
  readonly lister: Lister<T>;
  readonly #objects = new Map<string, T>();
  readonly #indexes = new Map<IndexFunction<T>, ObjectIndex<T>>();
  readonly #handlers: EventHandler<T>[] = [];
  readonly #changed = new Condition();
  readonly #reflector: Reflector<T>;
  readonly #thread: Thread;
  #hasSynced = false;

  constructor(
    process: Process,
    client: RestClient,
    kind: Kind<T>,
    { namespace, fieldSelector, labelSelector, log, name }: InformerOptions = {},
  ) {
    this.lister = new Lister(this.#objects);
    this.#reflector = new Reflector<T>(process, {
      client,
      path: resourcePath(kind, namespace),
      query: {
        ...(fieldSelector !== undefined && { fieldSelector }),
        ...(labelSelector !== undefined && { labelSelector }),
      },
      store: this,
      typeName: `*${kind.version}.${kind.kind}`,
      // A real component's log would never name the lab's own kind.
      ...(log && kind.group !== usedKindKind.group && { log }),
      ...(name !== undefined && { name }),
    });
    this.#thread = process.go(this.#reflector.run());
  }

  get hasSynced(): boolean {
    return this.#hasSynced;
  }

  /** Lets go of the collection: the copy stays as it is. */
  stop(): void {
    this.#thread.cancel();
    this.#reflector.close();
  }

  /** Waits until the copy is whole for the first time. */
  *synced(): Task<void> {
    while (!this.#hasSynced) yield* wait(this.#changed.changed);
  }

  /** Keeps the objects by what each of these functions says, too. Who shares one, shares it. */
  indexedBy(...functions: readonly IndexFunction<T>[]): this {
    for (const keyOf of functions) {
      if (this.#indexes.has(keyOf)) continue;
      const index = new ObjectIndex(keyOf);
      for (const object of this.#objects.values()) index.set(object);
      this.#indexes.set(keyOf, index);
    }
    return this;
  }

  /** What has this key in an index, in the order in which it came. */
  byIndex(keyOf: IndexFunction<T>, key: string): T[] {
    const index = this.#indexes.get(keyOf);
    if (!index) throw new Error(`Index with name ${keyOf.name} does not exist`);
    return index.get(key);
  }

  /** Adds a handler; it hears of what is there already at once. */
  onEvent(handler: EventHandler<T>): void {
    this.#handlers.push(handler);
    for (const object of this.#objects.values()) handler.onAdd?.(object);
  }

  replace(objects: readonly T[]): void {
    const gone = new Map(this.#objects);
    for (const object of objects) {
      gone.delete(objectKey(object));
      this.apply('MODIFIED', object);
    }
    for (const object of gone.values()) this.apply('DELETED', object);
    this.#hasSynced = true;
    this.#changed.notify();
  }

  apply(type: 'ADDED' | 'MODIFIED' | 'DELETED', object: T): void {
    const key = objectKey(object);
    const known = this.#objects.get(key);
    const isOther = known !== undefined && known.metadata.uid !== object.metadata.uid;
    // Another object has the name by now, and nobody has heard of the end of the first.
    if (isOther && type !== 'DELETED') this.apply('DELETED', known);
    const old = this.#objects.get(key);
    if (type === 'DELETED') {
      if (old === undefined) return;
      this.#objects.delete(key);
      this.lister.reorder(old);
      for (const index of this.#indexes.values()) index.delete(old);
      for (const handler of this.#handlers) handler.onDelete?.(object);
      return;
    }
    this.#objects.set(key, object);
    if (old === undefined) this.lister.reorder(object);
    for (const index of this.#indexes.values()) index.set(object, old);
    const isSameVersion = old?.metadata.resourceVersion === object.metadata.resourceVersion;
    for (const handler of this.#handlers) {
      if (old === undefined) handler.onAdd?.(object);
      else if (!isSameVersion) handler.onUpdate?.(old, object);
    }
  }
}
