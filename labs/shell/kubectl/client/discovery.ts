import { findResource, kindOf } from '../../../cluster/api/index.ts';
import { loadKind } from '../../../cluster/client/on-demand-kinds/index.ts';
import { decodeJson, escapeUrl } from '../../../cluster/api/index.ts';
import { formatKlogLine } from '../../../cluster/logging/klog.ts';
import { HOUR, SECOND, type Process, type Task } from '../../../cluster/kernel/index.ts';
import { machineOf, parentPath } from '../../../cluster/machine/index.ts';
import type { Client } from './client.ts';
import { Failure } from '../cli/failure.ts';

export interface Resource {
  readonly group: string;
  readonly version: string;
  readonly kind: string;
  /** The plural name used in URL paths. */
  readonly name: string;
  readonly singular: string;
  readonly shortNames: readonly string[];
  readonly categories: readonly string[];
  readonly verbs: readonly string[];
  readonly isNamespaced: boolean;
  /** True if this isn't the group's preferred version. */
  readonly isOtherVersion?: boolean;
}

/** The parts of an APIGroupDiscoveryList that kubectl reads. */
interface GroupList {
  readonly items: readonly {
    readonly metadata: { readonly name?: string };
    readonly versions: readonly {
      readonly version: string;
      readonly resources?: readonly {
        readonly resource: string;
        readonly responseKind: { readonly kind: string };
        readonly scope: string;
        readonly singularResource: string;
        readonly verbs: readonly string[];
        readonly shortNames?: readonly string[];
        readonly categories?: readonly string[];
      }[];
    }[];
  }[];
}

const ACCEPT =
  'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList,' +
  'application/json;g=apidiscovery.k8s.io;v=v2beta1;as=APIGroupDiscoveryList,application/json';

const CACHE_TTL_US = 6 * HOUR;

/**
 * How many times discovery is tried. In real kubectl, the category expander, the shortcut expander
 * and the REST mappers each try it in turn.
 */
const ATTEMPTS = 4;

/**
 * API discovery: which resources the server offers. kubectl caches the result for six hours under
 * ~/.kube/cache, so most commands need only one request. An unknown resource name refreshes the
 * cache.
 *
 * Source: client-go discovery/cached/disk, restmapper
 */
export class Discovery {
  readonly #process: Process;
  readonly #client: Client;
  readonly #cachePath: string;
  #resources: readonly Resource[] | undefined;
  #isFresh = false;

  constructor(process: Process, client: Client, home: string) {
    this.#process = process;
    this.#client = client;
    const host = client.server.replace(/^https?:\/\//, '').replace(/[^\w.-]/g, '_');
    this.#cachePath = `${home}/.kube/cache/discovery/${host}/aggregated.json`;
  }

  /** All resources, sorted by group name with the core group first. */
  *resources(): Task<readonly Resource[] | Failure> {
    if (this.#resources) return this.#resources;
    const cached = this.#readCache();
    if (cached) return (this.#resources = readResources(cached));
    return yield* this.refresh();
  }

  /** Queries the server, bypassing the cache. */
  *refresh(): Task<readonly Resource[] | Failure> {
    const lists: GroupList[] = [];
    for (const path of ['/api', '/apis']) {
      const options = { query: { timeout: '32s' }, accept: ACCEPT, timeoutUs: 32 * SECOND };
      const list = yield* this.#client.call<GroupList>('GET', path, options);
      if (list instanceof Failure) return yield* this.#logFailure(list);
      lists.push(list);
    }
    const items = lists.flatMap((list) => list.items);
    this.#writeCache({ items });
    this.#isFresh = true;
    return (this.#resources = readResources({ items }));
  }

  /**
   * Resolves a resource name such as `pods`, `pod`, `po` or `leases.coordination.k8s.io`. Fails if
   * the server has no such resource.
   */
  *find(word: string): Task<Resource | Failure> {
    const resources = yield* this.#retry(() => this.resources());
    if (resources instanceof Failure) return resources;
    const found = match(resources, word);
    if (found) return yield* withSchema(found);
    if (!this.#isFresh) {
      const fresh = yield* this.refresh();
      if (fresh instanceof Failure) return fresh;
      const now = match(fresh, word);
      if (now) return yield* withSchema(now);
    }
    return new Failure(`the server doesn't have a resource type "${word.split('.')[0]}"`);
  }

  *findKind(apiVersion: string, kind: string): Task<Resource | undefined | Failure> {
    const fits = (one: Resource): boolean => one.kind === kind && groupVersion(one) === apiVersion;
    const resources = yield* this.#retry(() => this.resources());
    if (resources instanceof Failure) return resources;
    yield* loadKind(kindOf({ apiVersion, kind, metadata: {} }));
    const found = resources.find(fits);
    if (found || this.#isFresh) return found;
    const fresh = yield* this.refresh();
    return fresh instanceof Failure ? fresh : fresh.find(fits);
  }

  /** Mimics real kubectl, where each mapper retries discovery before the command fails. */
  *#retry<T>(attempt: () => Task<T | Failure>): Task<T | Failure> {
    for (let left = ATTEMPTS - 1; ; left--) {
      const result = yield* attempt();
      if (!(result instanceof Failure) || left === 0) return result;
    }
  }

  *#logFailure(failed: Failure): Task<Failure> {
    const text = JSON.stringify(`couldn't get current server API group list: ${failed.text}`);
    const line = `"Unhandled Error" err=${text}`;
    yield* this.#process.warn(formatKlogLine(this.#process, 'E', 'memcache.go:265', line));
    return failed;
  }

  #readCache(): GroupList | undefined {
    const { files } = machineOf(this.#process);
    const status = files.stat(this.#cachePath);
    if (!status || this.#process.wallUs - status.modifiedAtUs > CACHE_TTL_US) return undefined;
    return decodeJson(files.read(this.#cachePath) ?? '') as GroupList | undefined;
  }

  #writeCache(list: GroupList): void {
    const { files } = machineOf(this.#process);
    files.makeDirectory(parentPath(this.#cachePath), true);
    files.write(this.#cachePath, `${JSON.stringify(list)}\n`);
  }
}

/** For example, `v1` or `coordination.k8s.io/v1`. */
export function groupVersion({ group, version }: Resource): string {
  return group === '' ? version : `${group}/${version}`;
}

/** The `TYPE` in `TYPE/NAME` output, such as `pod` or `lease.coordination.k8s.io`. */
export function kindPrefix({ group, kind }: Resource): string {
  return group === '' ? kind.toLowerCase() : `${kind.toLowerCase()}.${group}`;
}

/** The URL path of a collection, or of the named object in it. */
export function resourcePath(resource: Resource, namespace: string, name?: string): string {
  const root = resource.group === '' ? '/api' : '/apis';
  const inside = resource.isNamespaced && namespace !== '' ? `/namespaces/${namespace}` : '';
  const last = name === undefined ? '' : `/${escapeSegment(name)}`;
  return `${root}/${groupVersion(resource)}${inside}/${resource.name}${last}`;
}

/** Source: Go net/url `PathEscape` */
function escapeSegment(name: string): string {
  return escapeUrl(name).replace(/%(?:24|26|2B|3A|3D|40)/g, decodeURIComponent);
}

function readResources({ items }: GroupList): Resource[] {
  const groups = [...items].sort((a, b) => {
    const [left, right] = [a.metadata.name ?? '', b.metadata.name ?? ''];
    return left < right ? -1 : left > right ? 1 : 0;
  });
  return groups.flatMap(({ metadata, versions }) =>
    versions.flatMap(({ version, resources = [] }, at) =>
      resources.map((one) => ({
        group: metadata.name ?? '',
        version,
        kind: one.responseKind.kind,
        name: one.resource,
        singular: one.singularResource,
        shortNames: one.shortNames ?? [],
        categories: one.categories ?? [],
        verbs: one.verbs,
        isNamespaced: one.scope === 'Namespaced',
        ...(at > 0 && { isOtherVersion: true }),
      })),
    ),
  );
}

/** Accepts `deployments`, `deployments.apps` or `deployments.v1.apps`. */
function parseResource(word: string): [name: string, group: string] {
  const [name = '', ...rest] = word.toLowerCase().split('.');
  return [name, rest.join('.').replace(/^v\d\w*\.?/, '')];
}

function match(resources: readonly Resource[], word: string): Resource | undefined {
  const [name, group] = parseResource(word);
  const version = /^[^.]+\.(v\d\w*)\./.exec(word)?.[1];
  return resources.find(
    (one) =>
      (version === undefined || one.version === version) &&
      [one.name, one.singular, one.kind.toLowerCase(), ...one.shortNames].includes(name) &&
      one.group.startsWith(group),
  );
}

/** Loads the kind's schema, which kubectl needs to compute patches and for `kubectl explain`. */
function* withSchema(resource: Resource): Task<Resource> {
  yield* loadKind(findResource(resource.group, resource.version, resource.name));
  return resource;
}
