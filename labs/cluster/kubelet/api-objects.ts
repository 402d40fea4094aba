import type { Pod, Volume } from '../api/index.ts';
import type { Klog } from '../logging/klog.ts';
import type { RestClient } from '../client/rest/rest.ts';
import { loadModule, type Process, type Task } from '../kernel/index.ts';
import type { Machine } from '../machine/index.ts';
import { Tokens, type TokenSource } from './volumes/tokens.ts';
import type { VolumeLocation } from './volumes/volumes.ts';
import { WatchedObjects, type DataObject } from './volumes/watched-objects.ts';

const STANDALONE_ERROR = 'this kubelet has no API server configured';

/**
 * Fetches the API objects that this node's pods refer to: ConfigMaps, Secrets, claims and tokens.
 * On failure, methods return the message for the kubelet's event.
 */
export class ApiObjects {
  readonly #objects: WatchedObjects | undefined;
  readonly #tokens: Tokens | undefined;
  readonly #client: RestClient | undefined;
  /** Mounted claims and NFS volumes, by pod UID and volume name. */
  readonly #places = new Map<string, Map<string, VolumeLocation>>();

  /** `client` is undefined in standalone mode. */
  constructor(process: Process, client: RestClient | undefined, log: Klog) {
    this.#client = client;
    this.#objects = client && new WatchedObjects(process, client, log);
    this.#tokens = client && new Tokens(process, client, log);
  }

  *get(
    kind: 'configmap' | 'secret',
    namespace: string,
    name: string,
    podUid = '',
  ): Task<DataObject | string> {
    return this.#objects
      ? yield* this.#objects.get(kind, namespace, name, podUid)
      : STANDALONE_ERROR;
  }

  /** Gets a token for the pod's service account. */
  *token(pod: Pod, source: TokenSource): Task<{ readonly token: string } | string> {
    return this.#tokens ? yield* this.#tokens.get(pod, source) : STANDALONE_ERROR;
  }

  /** Mounts a claim or an NFS volume, once for each pod. */
  *mount(machine: Machine, pod: Pod, volume: Volume): Task<string | undefined> {
    if (this.placeOf(pod, volume)) return undefined;
    const { mountPersistent } = yield* loadModule('kubelet-volumes');
    const place = yield* mountPersistent(machine, this.#client, pod, volume);
    if (typeof place === 'string') return place;
    const { uid = '' } = pod.metadata;
    this.#places.set(uid, (this.#places.get(uid) ?? new Map()).set(volume.name, place));
    return undefined;
  }

  placeOf({ metadata: { uid = '' } }: Pod, { name }: Volume): VolumeLocation | undefined {
    return this.#places.get(uid)?.get(name);
  }

  /** Drops a removed pod's tokens, mounts and watches. */
  forget(podUid: string): void {
    this.#places.delete(podUid);
    this.#objects?.forget(podUid);
    this.#tokens?.forget(podUid);
  }
}
