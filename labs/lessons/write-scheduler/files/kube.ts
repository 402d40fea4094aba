// A small Kubernetes client. Each method is one HTTP request to `kubectl proxy`, which adds your
// credentials. You don't need to change this file.

export interface Metadata {
  name: string;
  namespace?: string;
  uid?: string;
  resourceVersion?: string;
  generation?: number;
  deletionTimestamp?: string;
  labels?: Record<string, string>;
  annotations?: Record<string, string>;
  ownerReferences?: OwnerReference[];
}

export interface OwnerReference {
  apiVersion: string;
  kind: string;
  name: string;
  uid: string;
  controller?: boolean;
}

export interface KubeObject {
  apiVersion?: string;
  kind?: string;
  metadata: Metadata;
}

// These interfaces list only the fields that the exercises use. Run `kubectl explain` for the rest.
export interface PodSpec {
  nodeName?: string;
  schedulerName?: string;
  nodeSelector?: Record<string, string>;
  tolerations?: { key?: string; operator?: string; value?: string; effect?: string }[];
  containers: {
    name: string;
    image: string;
    args?: string[];
    resources?: { requests?: Record<string, string> };
  }[];
}

export interface Pod extends KubeObject {
  spec: PodSpec;
  status: { phase: string };
}

export interface Node extends KubeObject {
  spec: { unschedulable?: boolean; taints?: { key: string; value?: string; effect: string }[] };
  status: { allocatable: Record<string, string>; conditions: { type: string; status: string }[] };
}

export interface Deployment extends KubeObject {
  spec: {
    replicas: number;
    selector: { matchLabels: Record<string, string> };
    template: { metadata: { labels: Record<string, string> }; spec: PodSpec };
  };
  status?: { readyReplicas?: number };
}

export interface Service extends KubeObject {
  spec: { selector: Record<string, string>; ports: { port: number; targetPort?: number }[] };
}

export interface ConfigMap extends KubeObject {
  data?: Record<string, string>;
}

/** Where the API serves objects of type `T`. */
export interface Kind<T extends KubeObject> {
  apiVersion: string;
  kind: string;
  plural: string;
  namespaced: boolean;
  /** Never set. It lets TypeScript infer what `list` and `get` return. */
  type?: T;
}

export function defineKind<T extends KubeObject>(
  apiVersion: string,
  kind: string,
  plural: string,
  { namespaced = true } = {},
): Kind<T> {
  return { apiVersion, kind, plural, namespaced };
}

export const Pod = defineKind<Pod>('v1', 'Pod', 'pods');
export const Node = defineKind<Node>('v1', 'Node', 'nodes', { namespaced: false });
export const Service = defineKind<Service>('v1', 'Service', 'services');
export const ConfigMap = defineKind<ConfigMap>('v1', 'ConfigMap', 'configmaps');
export const Deployment = defineKind<Deployment>('apps/v1', 'Deployment', 'deployments');

/** Narrows a list or a watch. Without a namespace, it covers all of them. */
export interface Filter {
  namespace?: string;
  labelSelector?: string;
  fieldSelector?: string;
}

export type EventType = 'ADDED' | 'MODIFIED' | 'DELETED';

/** The API server refused a request. `code` is the HTTP status, such as 404 or 409. */
export class ApiError extends Error {
  override name = 'ApiError';
  code: number;

  constructor(code: number, message: string) {
    super(`${message} (HTTP ${code})`);
    this.code = code;
  }
}

export const kube = {
  async list<T extends KubeObject>(kind: Kind<T>, filter: Filter = {}): Promise<T[]> {
    const { items } = await request<{ items: T[] }>('GET', listPath(kind, filter));
    // Items in a list of a built-in kind don't repeat their type.
    return items.map((item) => ({ apiVersion: kind.apiVersion, kind: kind.kind, ...item }));
  },

  /** Returns undefined if there is no such object. */
  async get<T extends KubeObject>(kind: Kind<T>, name: string, namespace = 'default') {
    try {
      return await request<T>('GET', objectPath(kind, { metadata: { name, namespace } }));
    } catch (error) {
      if (error instanceof ApiError && error.code === 404) return undefined;
      throw error;
    }
  },

  /**
   * Calls `handle` with ADDED for each existing object, and then for every change, one at a time.
   * It reconnects by itself, but changes can be missed while it's disconnected.
   */
  async watch<T extends KubeObject>(
    kind: Kind<T>,
    handle: (type: EventType, object: T) => unknown,
    filter: Filter = {},
  ): Promise<void> {
    for await (const { type, object } of events(kind, filter)) await handle(type, object);
  },

  create<T extends KubeObject>(kind: Kind<T>, object: T): Promise<T> {
    const path = collectionPath(kind, object?.metadata?.namespace ?? 'default');
    return request('POST', path, { apiVersion: kind.apiVersion, kind: kind.kind, ...object });
  },

  /** Sends a JSON merge patch: objects are merged, lists are replaced, and null removes a field. */
  patch<T extends KubeObject>(kind: Kind<T>, object: KubeObject, patch: object): Promise<T> {
    return request('PATCH', objectPath(kind, object), patch);
  },

  patchStatus<T extends KubeObject>(kind: Kind<T>, object: KubeObject, status: object): Promise<T> {
    return request('PATCH', `${objectPath(kind, object)}/status`, { status });
  },

  async delete<T extends KubeObject>(kind: Kind<T>, object: KubeObject): Promise<void> {
    await request('DELETE', objectPath(kind, object));
  },

  /** Assigns a pod to a node. It fails with 409 if the pod already has one. */
  async bind(pod: Pod, nodeName: string): Promise<void> {
    if (typeof nodeName !== 'string') {
      throw new TypeError('kube.bind needs the name of a node, such as node.metadata.name');
    }
    await request('POST', `${objectPath(Pod, pod)}/binding`, {
      apiVersion: 'v1',
      kind: 'Binding',
      metadata: { name: pod.metadata.name },
      target: { kind: 'Node', name: nodeName },
    });
  },
};

const server = process.env['KUBE_API'] ?? 'http://localhost:8001';
// The API server records this name as the manager of the fields that the program writes.
const program = encodeURIComponent(process.argv[1]?.split(/[\\/]/).at(-1) ?? 'node');

function collectionPath(kind: Kind<KubeObject>, namespace?: string): string {
  if (typeof kind?.plural !== 'string') {
    throw new TypeError('the first argument must be a kind from kube.ts, such as Pod or Node');
  }
  const root = kind.apiVersion.includes('/') ? '/apis' : '/api';
  const scope = kind.namespaced && namespace ? `/namespaces/${namespace}` : '';
  return `${root}/${kind.apiVersion}${scope}/${kind.plural}`;
}

function objectPath(kind: Kind<KubeObject>, object: KubeObject): string {
  const collection = collectionPath(kind, object?.metadata?.namespace ?? 'default');
  if (!object?.metadata?.name) {
    throw new TypeError(`expected an object with metadata.name, but got ${JSON.stringify(object)}`);
  }
  return `${collection}/${object.metadata.name}`;
}

function listPath(kind: Kind<KubeObject>, filter: Filter, more: object = {}): string {
  const { namespace, ...selectors } = filter;
  const query = Object.entries({ ...selectors, ...more })
    .filter(([, value]) => value)
    .map(([key, value]) => `${key}=${encodeURIComponent(value)}`);
  return collectionPath(kind, namespace) + (query.length > 0 ? `?${query.join('&')}` : '');
}

async function send(method: string, path: string, body?: object): Promise<Response> {
  const response = await fetch(server + path, {
    method,
    headers: {
      'user-agent': `${program}/v1 (exercise)`,
      'content-type': method === 'PATCH' ? 'application/merge-patch+json' : 'application/json',
    },
    ...(body && { body: JSON.stringify(body) }),
  });
  if (response.ok) return response;
  const text = await response.text();
  throw new ApiError(
    response.status,
    text.startsWith('{') ? JSON.parse(text).message : text.trim(),
  );
}

async function request<T>(method: string, path: string, body?: object): Promise<T> {
  const response = await send(method, path, body);
  return (await response.json()) as T;
}

/** A watch is one long response with a line of JSON for each event. */
async function* events<T extends KubeObject>(
  kind: Kind<T>,
  filter: Filter,
): AsyncGenerator<{ type: EventType; object: T }> {
  let resourceVersion: string | undefined;
  for (;;) {
    const path = listPath(kind, filter, { watch: true, resourceVersion });
    try {
      for await (const line of lines(await send('GET', path))) {
        const event = JSON.parse(line);
        // After an error, such as an expired resourceVersion, start again from the current state.
        resourceVersion = event.object.metadata?.resourceVersion;
        if (event.type === 'ERROR') break;
        yield event;
      }
    } catch (error) {
      if (error instanceof ApiError && error.code === 410) resourceVersion = undefined;
      else if (error instanceof ApiError && error.code < 429) throw error;
      console.error(`The watch on ${kind.plural} failed and will be retried: ${error}`);
    }
    await new Promise((resolve) => setTimeout(resolve, 1000));
  }
}

async function* lines(response: Response): AsyncGenerator<string> {
  const decoder = new TextDecoder();
  let rest = '';
  for await (const chunk of response.body as unknown as AsyncIterable<Uint8Array>) {
    const complete = (rest + decoder.decode(chunk, { stream: true })).split('\n');
    rest = complete.pop() ?? '';
    yield* complete.filter(Boolean);
  }
}
