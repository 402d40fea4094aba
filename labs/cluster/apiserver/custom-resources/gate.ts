// This file is always loaded. It imports the rest of the folder on demand.
import {
  crdKind,
  findResource,
  qualifiedResourceOf,
  usageMarkerKind,
  type Kind,
} from '../../api/index.ts';
import type { EtcdClient } from '../../client/etcd/index.ts';
import { loadKind } from '../../client/on-demand-kinds/index.ts';
import { loadModule, wait, type Process, type Task } from '../../kernel/index.ts';
import type { Klog } from '../../logging/klog.ts';
import type { ApiRequest } from '../pipeline/request.ts';
import type { Registry } from '../registry/registry.ts';
import type { Storage } from '../storage/storage.ts';
import type { Transformer } from '../storage/transformer.ts';
import type { WatchCache } from '../watch/cache.ts';
import type * as extension from './index.ts';

/** The parts of the API server that the custom resource code uses. */
export interface ServerDependencies {
  readonly process: Process;
  readonly client: EtcdClient;
  readonly transformer: Transformer;
  readonly log: Klog;
  readonly builtIn: ReadonlyMap<Kind, Registry>;
  makeRegistry(this: void, storage: Storage, cache: WatchCache): Registry;
}

/** Loads the custom resource code on demand, once the first CRD has been created. */
export class CustomResourceGate {
  loaded: extension.CustomResources | undefined;
  readonly #parts: ServerDependencies;

  constructor(parts: ServerDependencies) {
    this.#parts = parts;
    parts.process.go(this.#awaitUse());
  }

  /** Returns the custom resource module, if the request could involve a custom resource. */
  *openFor({ info, deadlineUs }: ApiRequest): Task<extension.CustomResources | undefined> {
    if (info.isResourceRequest && findResource(info.group, info.version, info.resource))
      return undefined;
    if (!this.#isUsed() && !info.path.startsWith(`/openapi/v3/apis/${crdKind.group}`))
      return undefined;
    yield* this.#load();
    // Wait for the CRD cache to fill, or an existing custom resource could get a 404.
    yield* this.#parts.builtIn.get(crdKind)!.cache.start(deadlineUs);
    return this.loaded;
  }

  #isUsed(): boolean {
    const marks = this.#parts.builtIn.get(usageMarkerKind)!;
    return marks.cache.get(marks.key('', qualifiedResourceOf(crdKind))) !== undefined;
  }

  *#awaitUse(): Task<void> {
    const { cache } = this.#parts.builtIn.get(usageMarkerKind)!;
    while (!this.#isUsed()) yield* wait(cache.changed);
    yield* this.#load();
  }

  *#load(): Task<void> {
    if (this.loaded) return;
    yield* loadKind(crdKind);
    const { CustomResources } = yield* loadModule('custom-resources');
    this.loaded ??= new CustomResources(this.#parts);
  }
}
