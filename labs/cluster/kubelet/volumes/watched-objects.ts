import { configMapKind, secretKind, type Kind, type KubeObject } from '../../api/index.ts';
import { Informer } from '../../client/informer/informer.ts';
import type { Klog } from '../../logging/klog.ts';
import type { RestClient } from '../../client/rest/rest.ts';
import {
  after,
  MINUTE,
  SECOND,
  select,
  sleep,
  type Process,
  type Task,
} from '../../kernel/index.ts';

/** A ConfigMap or a Secret. A Secret's values are base64-encoded. */
export interface DataObject extends KubeObject {
  readonly data?: Readonly<Record<string, string>>;
  readonly binaryData?: Readonly<Record<string, string>>;
}

const kinds: Readonly<Record<'configmap' | 'secret', Kind<DataObject>>> = {
  configmap: configMapKind as unknown as Kind<DataObject>,
  secret: secretKind as unknown as Kind<DataObject>,
};

/** How long a pod waits for a new informer to sync. */
const SYNC_MAX_US = SECOND;
/** A watch is stopped after going unused for five pod sync periods. */
const IDLE_MAX_US = 5 * MINUTE;
const IDLE_CHECK_US = MINUTE;

interface Watched {
  readonly informer: Informer<DataObject>;
  /** The UIDs of the pods that have asked for the object. */
  readonly pods: Set<string>;
  askedAtUs: number;
}

/**
 * Caches the ConfigMaps and Secrets that this node's pods use. Each has its own watch, because a
 * kubelet isn't authorized to read any others. Pods that use the same object share its watch.
 *
 * A watch stops when the last of those pods has terminated, or after an idle period.
 *
 * Source: pkg/kubelet/util/manager/watch_based_manager.go
 */
export class WatchedObjects {
  readonly #process: Process;
  readonly #client: RestClient;
  readonly #log: Klog;
  readonly #watched = new Map<string, Watched>();

  constructor(process: Process, client: RestClient, log: Klog) {
    this.#process = process;
    this.#client = client;
    this.#log = log;
    process.go(this.#endIdle());
  }

  /** Returns the object, or the error message for the kubelet's event. */
  *get(
    kind: keyof typeof kinds,
    namespace: string,
    name: string,
    podUid: string,
  ): Task<DataObject | string> {
    const { informer, pods } = this.#watch(kind, namespace, name);
    pods.add(podUid);
    if (!informer.hasSynced) {
      const synced = this.#process.go(informer.synced());
      yield* select({ done: synced.done, late: after(SYNC_MAX_US) });
      synced.cancel();
    }
    if (!informer.hasSynced) {
      return `failed to sync ${kind} cache: timed out waiting for the condition`;
    }
    return informer.lister.get(name, namespace) ?? `${kind} "${name}" not found`;
  }

  /** Stops the watches that only this pod needed, which the Node authorizer will soon refuse. */
  forget(podUid: string): void {
    for (const [key, { informer, pods }] of this.#watched) {
      if (!pods.delete(podUid) || pods.size > 0) continue;
      informer.stop();
      this.#watched.delete(key);
    }
  }

  #watch(kind: keyof typeof kinds, namespace: string, name: string): Watched {
    const { nowUs } = this.#process;
    const key = `${kind}/${namespace}/${name}`;
    const known = this.#watched.get(key);
    if (known) {
      known.askedAtUs = nowUs;
      return known;
    }
    const informer = new Informer(this.#process, this.#client, kinds[kind], {
      namespace,
      fieldSelector: `metadata.name=${name}`,
      log: this.#log,
      name: `object-"${namespace}"/"${name}"`,
    });
    const watched = { informer, pods: new Set<string>(), askedAtUs: nowUs };
    this.#watched.set(key, watched);
    return watched;
  }

  *#endIdle(): Task<never> {
    for (;;) {
      yield* sleep(IDLE_CHECK_US);
      for (const [key, { askedAtUs, informer }] of this.#watched) {
        if (this.#process.nowUs - askedAtUs <= IDLE_MAX_US) continue;
        informer.stop();
        this.#watched.delete(key);
      }
    }
  }
}
