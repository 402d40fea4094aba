// Generated from exercises/ by `npm run exercises`. Edit the files there.
export const exerciseFiles: Readonly<Record<string, string>> = {
  'kube.ts': `// A small Kubernetes client. Each method is one HTTP request to \`kubectl proxy\`, which adds your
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

// These interfaces list only the fields that the exercises use. Run \`kubectl explain\` for the rest.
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

/** Where the API serves objects of type \`T\`. */
export interface Kind<T extends KubeObject> {
  apiVersion: string;
  kind: string;
  plural: string;
  namespaced: boolean;
  /** Never set. It lets TypeScript infer what \`list\` and \`get\` return. */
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

/** The API server refused a request. \`code\` is the HTTP status, such as 404 or 409. */
export class ApiError extends Error {
  override name = 'ApiError';
  code: number;

  constructor(code: number, message: string) {
    super(\`\${message} (HTTP \${code})\`);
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
   * Calls \`handle\` with ADDED for each existing object, and then for every change, one at a time.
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
    return request('PATCH', \`\${objectPath(kind, object)}/status\`, { status });
  },

  async delete<T extends KubeObject>(kind: Kind<T>, object: KubeObject): Promise<void> {
    await request('DELETE', objectPath(kind, object));
  },

  /** Assigns a pod to a node. It fails with 409 if the pod already has one. */
  async bind(pod: Pod, nodeName: string): Promise<void> {
    if (typeof nodeName !== 'string') {
      throw new TypeError('kube.bind needs the name of a node, such as node.metadata.name');
    }
    await request('POST', \`\${objectPath(Pod, pod)}/binding\`, {
      apiVersion: 'v1',
      kind: 'Binding',
      metadata: { name: pod.metadata.name },
      target: { kind: 'Node', name: nodeName },
    });
  },
};

const server = process.env['KUBE_API'] ?? 'http://localhost:8001';
// The API server records this name as the manager of the fields that the program writes.
const program = encodeURIComponent(process.argv[1]?.split(/[\\\\/]/).at(-1) ?? 'node');

function collectionPath(kind: Kind<KubeObject>, namespace?: string): string {
  if (typeof kind?.plural !== 'string') {
    throw new TypeError('the first argument must be a kind from kube.ts, such as Pod or Node');
  }
  const root = kind.apiVersion.includes('/') ? '/apis' : '/api';
  const scope = kind.namespaced && namespace ? \`/namespaces/\${namespace}\` : '';
  return \`\${root}/\${kind.apiVersion}\${scope}/\${kind.plural}\`;
}

function objectPath(kind: Kind<KubeObject>, object: KubeObject): string {
  const collection = collectionPath(kind, object?.metadata?.namespace ?? 'default');
  if (!object?.metadata?.name) {
    throw new TypeError(\`expected an object with metadata.name, but got \${JSON.stringify(object)}\`);
  }
  return \`\${collection}/\${object.metadata.name}\`;
}

function listPath(kind: Kind<KubeObject>, filter: Filter, more: object = {}): string {
  const { namespace, ...selectors } = filter;
  const query = Object.entries({ ...selectors, ...more })
    .filter(([, value]) => value)
    .map(([key, value]) => \`\${key}=\${encodeURIComponent(value)}\`);
  return collectionPath(kind, namespace) + (query.length > 0 ? \`?\${query.join('&')}\` : '');
}

async function send(method: string, path: string, body?: object): Promise<Response> {
  const response = await fetch(server + path, {
    method,
    headers: {
      'user-agent': \`\${program}/v1 (exercise)\`,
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
      console.error(\`The watch on \${kind.plural} failed and will be retried: \${error}\`);
    }
    await new Promise((resolve) => setTimeout(resolve, 1000));
  }
}

async function* lines(response: Response): AsyncGenerator<string> {
  const decoder = new TextDecoder();
  let rest = '';
  for await (const chunk of response.body as unknown as AsyncIterable<Uint8Array>) {
    const complete = (rest + decoder.decode(chunk, { stream: true })).split('\\n');
    rest = complete.pop() ?? '';
    yield* complete.filter(Boolean);
  }
}
`,
  'scheduler-tests/batch.yaml': `apiVersion: batch/v1
kind: Job
metadata:
  name: batch
spec:
  completions: 12
  parallelism: 12
  # One failed pod fails the whole Job.
  backoffLimit: 0
  template:
    spec:
      schedulerName: my-scheduler
      restartPolicy: Never
      containers:
        - name: work
          image: busybox
          command: [sleep, '5']
          resources:
            requests:
              cpu: '1'
`,
  'scheduler-tests/bind.yaml': `apiVersion: apps/v1
kind: Deployment
metadata:
  name: mine
spec:
  replicas: 2
  selector:
    matchLabels:
      app: mine
  template:
    metadata:
      labels:
        app: mine
    spec:
      schedulerName: my-scheduler
      containers:
        - name: nginx
          image: nginx
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: theirs
spec:
  replicas: 1
  selector:
    matchLabels:
      app: theirs
  template:
    metadata:
      labels:
        app: theirs
    spec:
      schedulerName: other-scheduler
      containers:
        - name: nginx
          image: nginx
`,
  'scheduler-tests/binding.json': `{
  "apiVersion": "v1",
  "kind": "Binding",
  "metadata": { "name": "hello" },
  "target": { "kind": "Node", "name": "worker-3" }
}
`,
  'scheduler-tests/filter.yaml': `apiVersion: apps/v1
kind: Deployment
metadata:
  name: careful
spec:
  replicas: 3
  selector:
    matchLabels:
      app: careful
  template:
    metadata:
      labels:
        app: careful
    spec:
      schedulerName: my-scheduler
      containers:
        - name: nginx
          image: nginx
`,
  'scheduler-tests/hello.yaml': `apiVersion: v1
kind: Pod
metadata:
  name: hello
spec:
  schedulerName: my-scheduler
  containers:
    - name: nginx
      image: nginx
`,
  'scheduler-tests/score.yaml': `apiVersion: apps/v1
kind: Deployment
metadata:
  name: spread
spec:
  replicas: 9
  selector:
    matchLabels:
      app: spread
  template:
    metadata:
      labels:
        app: spread
    spec:
      schedulerName: my-scheduler
      containers:
        - name: nginx
          image: nginx
`,
  'scheduler.ts': `// Start this with \`node --watch scheduler.ts &\`. It restarts when you save.
import { ApiError, kube, Node, Pod } from './kube.ts';

const NAME = 'my-scheduler';

async function schedule(pod: Pod): Promise<void> {
  const nodes = await kube.list(Node);

  // 2. Filter: keep the nodes that can take a new pod.

  // 3. Score: pick the node with the fewest pods.

  // 1. Bind: call kube.bind with the pod and a node's name.
  console.log(\`\${pod.metadata.name} needs one of \${nodes.length} nodes\`);
}

console.log(\`\${NAME} is watching for pods\`);
await kube.watch(Pod, async (type, pod) => {
  if (type === 'DELETED' || pod.spec.nodeName) return;
  // 1. Bind: return here if the pod asks for another scheduler.
  try {
    await schedule(pod);
  } catch (error) {
    // The pod may have been bound or deleted since this event was sent.
    if (!(error instanceof ApiError)) throw error;
    console.error(error.message);
  }
});
`,
  'solutions/kube.ts': `// Lets a solution import './kube.ts', so that it also works when it's copied over a skeleton.
export * from '../kube.ts';
`,
  'solutions/scheduler-bind.ts': `// Binds every pod to the first node.
import { ApiError, kube, Node, Pod } from './kube.ts';

const NAME = 'my-scheduler';

async function schedule(pod: Pod): Promise<void> {
  const nodes = await kube.list(Node);
  const node = nodes[0];
  if (!node) return console.log(\`no node fits \${pod.metadata.name}\`);
  await kube.bind(pod, node.metadata.name);
  console.log(\`\${pod.metadata.name} -> \${node.metadata.name}\`);
}

console.log(\`\${NAME} is watching for pods\`);
await kube.watch(Pod, async (type, pod) => {
  if (type === 'DELETED' || pod.spec.nodeName) return;
  if (pod.spec.schedulerName !== NAME) return;
  try {
    await schedule(pod);
  } catch (error) {
    // The pod may have been bound or deleted since this event was sent.
    if (!(error instanceof ApiError)) throw error;
    console.error(error.message);
  }
});
`,
  'solutions/scheduler-filter.ts': `// Binds every pod to the first feasible node.
import { ApiError, kube, Node, Pod } from './kube.ts';

const NAME = 'my-scheduler';

function isFeasible({ spec, status }: Node): boolean {
  const isReady = status.conditions.some((c) => c.type === 'Ready' && c.status === 'True');
  const isTainted = spec.taints?.some((taint) => taint.effect !== 'PreferNoSchedule');
  return isReady && !spec.unschedulable && !isTainted;
}

async function schedule(pod: Pod): Promise<void> {
  const nodes = (await kube.list(Node)).filter(isFeasible);
  const node = nodes[0];
  if (!node) return console.log(\`no node fits \${pod.metadata.name}\`);
  await kube.bind(pod, node.metadata.name);
  console.log(\`\${pod.metadata.name} -> \${node.metadata.name}\`);
}

console.log(\`\${NAME} is watching for pods\`);
await kube.watch(Pod, async (type, pod) => {
  if (type === 'DELETED' || pod.spec.nodeName) return;
  if (pod.spec.schedulerName !== NAME) return;
  try {
    await schedule(pod);
  } catch (error) {
    // The pod may have been bound or deleted since this event was sent.
    if (!(error instanceof ApiError)) throw error;
    console.error(error.message);
  }
});
`,
  'solutions/scheduler-score.ts': `// Binds every pod to the feasible node with the fewest pods.
import { ApiError, kube, Node, Pod } from './kube.ts';

const NAME = 'my-scheduler';

function isFeasible({ spec, status }: Node): boolean {
  const isReady = status.conditions.some((c) => c.type === 'Ready' && c.status === 'True');
  const isTainted = spec.taints?.some((taint) => taint.effect !== 'PreferNoSchedule');
  return isReady && !spec.unschedulable && !isTainted;
}

async function schedule(pod: Pod): Promise<void> {
  const nodes = (await kube.list(Node)).filter(isFeasible);
  const pods = (await kube.list(Pod)).filter((p) => !p.metadata.deletionTimestamp);
  const count = (n: Node) => pods.filter((p) => p.spec.nodeName === n.metadata.name).length;
  const node = nodes.sort((a, b) => count(a) - count(b))[0];
  if (!node) return console.log(\`no node fits \${pod.metadata.name}\`);
  await kube.bind(pod, node.metadata.name);
  console.log(\`\${pod.metadata.name} -> \${node.metadata.name}\`);
}

console.log(\`\${NAME} is watching for pods\`);
await kube.watch(Pod, async (type, pod) => {
  if (type === 'DELETED' || pod.spec.nodeName) return;
  if (pod.spec.schedulerName !== NAME) return;
  try {
    await schedule(pod);
  } catch (error) {
    // The pod may have been bound or deleted since this event was sent.
    if (!(error instanceof ApiError)) throw error;
    console.error(error.message);
  }
});
`,
  'solutions/scheduler.ts': `// The finished scheduler. It also respects CPU requests, and retries pods that didn't fit.
import { ApiError, kube, Node, Pod } from './kube.ts';

const NAME = 'my-scheduler';

function isFeasible({ spec, status }: Node): boolean {
  const isReady = status.conditions.some((c) => c.type === 'Ready' && c.status === 'True');
  const isTainted = spec.taints?.some((taint) => taint.effect !== 'PreferNoSchedule');
  return isReady && !spec.unschedulable && !isTainted;
}

const isWaiting = ({ spec }: Pod) => !spec.nodeName && spec.schedulerName === NAME;
const isFinished = ({ status }: Pod) => ['Succeeded', 'Failed'].includes(status.phase);
const millicores = (cpu = '0') => parseFloat(cpu) * (cpu.endsWith('m') ? 1 : 1000);

function requested(pods: Pod[]): number {
  const containers = pods.flatMap((p) => p.spec.containers);
  return containers.reduce((sum, c) => sum + millicores(c.resources?.requests?.['cpu']), 0);
}

async function scheduleWaitingPods(): Promise<void> {
  const nodes = (await kube.list(Node)).filter(isFeasible);
  const pods = (await kube.list(Pod)).filter((p) => !isFinished(p));
  const podsOn = (n: Node) => pods.filter((p) => p.spec.nodeName === n.metadata.name);
  // A terminating pod still holds its CPU, but it's about to leave, so the score ignores it.
  const count = (n: Node) => podsOn(n).filter((p) => !p.metadata.deletionTimestamp).length;

  for (const pod of pods.filter(isWaiting)) {
    const node = nodes
      .filter((n) => requested([...podsOn(n), pod]) <= millicores(n.status.allocatable['cpu']))
      .sort((a, b) => count(a) - count(b))[0];
    if (!node) continue;
    await kube.bind(pod, node.metadata.name);
    // The list is older than this binding, so record it for the pods that follow.
    pod.spec.nodeName = node.metadata.name;
    console.log(\`\${pod.metadata.name} -> \${node.metadata.name}\`);
  }
}

console.log(\`\${NAME} is watching for pods\`);
await kube.watch(Pod, async (type, pod) => {
  // A pod that finishes or is deleted makes room for one that's waiting.
  const isGone = type === 'DELETED' || isFinished(pod);
  if (!isGone && !isWaiting(pod)) return;
  try {
    await scheduleWaitingPods();
  } catch (error) {
    // A pod may have been bound or deleted since it was listed.
    if (!(error instanceof ApiError)) throw error;
    console.error(error.message);
  }
});
`,
};
