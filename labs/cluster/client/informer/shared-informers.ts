import type { Kind, KubeObject } from '../../api/index.ts';
import type { Process, Task } from '../../kernel/index.ts';
import { Informer } from './informer.ts';
import type { Klog } from '../../logging/klog.ts';
import type { RestClient } from '../rest/rest.ts';

/**
 * Shares one informer per kind and namespace among a program's controllers, so each collection is
 * watched and cached only once.
 *
 * Source: client-go informers/factory.go
 */
export class SharedInformers {
  readonly #process: Process;
  readonly #client: RestClient;
  readonly #log: Klog;
  readonly #informers = new Map<string, unknown>();

  constructor(process: Process, client: RestClient, log: Klog) {
    this.#process = process;
    this.#client = client;
    this.#log = log;
  }

  /** Returns the informer for a kind, starting it on first use. */
  of<T extends KubeObject>(kind: Kind<T>, namespace?: string): Informer<T> {
    const key = `${kind.group}/${kind.plural}/${namespace ?? ''}`;
    const known = this.#informers.get(key) as Informer<T> | undefined;
    if (known) return known;
    const options = { log: this.#log, ...(namespace !== undefined && { namespace }) };
    const informer = new Informer(this.#process, this.#client, kind, options);
    this.#informers.set(key, informer);
    return informer;
  }
}

export function* allSynced(...informers: { synced(): Task<void> }[]): Task<void> {
  for (const informer of informers) yield* informer.synced();
}
