// Generated from exercises/ by `npm run exercises`. Edit the files there.
export const exerciseFiles: Readonly<Record<string, string>> = {
  'drill.sh': `# Tests a running Website operator: bash drill.sh
# It uses its own Websites, and saves the first failure in the ConfigMap "drill" for the lab.
sites='drill-a drill-b drill-c drill-d'
failure=
# Empty if the operator runs outside the lab, where only you can stop and start it.
operator=$(pgrep -af '^node ' | tail -n 1 | cut -d ' ' -f 2-)

quietly() { "$@" >/dev/null 2>&1; }
field() { kubectl get "$1" -o "jsonpath=$2" 2>/dev/null; }
is() { [ "$(field "$1" "$2")" = "$3" ]; }
exists() { quietly kubectl get "$@"; }
gone() { ! exists "$1"; }
clean_up() { quietly kubectl delete website,deployment $sites --ignore-not-found; }
versions() { kubectl get website,deployment -o 'jsonpath={.items[*].metadata.resourceVersion}'; }
is_idle() { before=$(versions); sleep 3; [ "$(versions)" = "$before" ]; }

# The operator gets 15 seconds for all the checks of a phase.
phase() { echo "$1"; deadline=$(($(date +%s) + 15)); }

# check WHAT ADVICE COMMAND...
check() {
  local what=$1 advice=$2
  shift 2
  until "$@"; do
    if [ "$(date +%s)" -ge "$deadline" ]; then
      printf '  FAIL  %s\\n        %s\\n' "$what" "$advice"
      failure=\${failure:-$advice}
      return 1
    fi
    sleep 1
  done
  echo "  ok    $what"
}

finish() {
  quietly kubectl create configmap drill --from-literal="failure=$failure"
  clean_up
  if [ -n "$failure" ]; then echo 'The drill failed.'; exit 1; fi
  echo 'The drill passed.'
}

exists websites || { echo 'Websites are not available. Apply website-crd.yaml first.'; exit 1; }
quietly kubectl delete configmap drill
clean_up

phase 'Creating four Websites'
for site in $sites; do
  quietly kubectl create -f - <<EOF
apiVersion: example.com/v1
kind: Website
metadata: { name: $site }
spec: { message: drill, replicas: 1 }
EOF
done
check 'each gets a Deployment' 'New Websites got no Deployment. Is the operator running?' \\
  exists deployment $sites || finish
sleep 5

phase 'Deleting one Deployment and scaling another by hand'
quietly kubectl delete deployment drill-a
quietly kubectl scale deployment drill-b --replicas=3
check 'the deleted Deployment comes back' \\
  'A deleted Deployment stayed deleted. Its Website did not change, so watch Deployments too.' \\
  exists deployment/drill-a
check 'the scaled Deployment is reset' \\
  'A manual change was not undone. Patch the Deployment whenever it or its Website changes.' \\
  is deployment/drill-b '{.spec.replicas}' 1

echo 'Killing the operator, then editing one Website and deleting another'
if [ -n "$operator" ]; then pkill -9 -f '^node '; else read -rp 'Stop it, then press Enter: '; fi
quietly kubectl patch website drill-c --type=merge -p '{"spec":{"message":"edited","replicas":2}}'
quietly kubectl delete website drill-d
sleep 3
if is deployment/drill-c '{.spec.replicas}' 2; then
  failure='An operator was still running. Stop every copy when the drill asks.'
  echo "$failure"
  finish
fi
if [ -n "$operator" ]; then $operator & else read -rp 'Start it again, then press Enter: '; fi

phase 'The operator is back'
check 'the edit is applied' \\
  'An edit made during the outage was lost. After a restart, it arrives as ADDED, not MODIFIED.' \\
  is deployment/drill-c '{.spec.replicas} {..args[0]}' '2 -text=edited'
check "the deleted Website's Deployment is gone" \\
  'A Deployment outlived its Website. No DELETED event is replayed, so set an owner reference.' \\
  gone deployment/drill-d
check 'the status is up to date' \\
  'The status is missing or stale. Write readyReplicas and observedGeneration in every reconcile.' \\
  is website/drill-c '{.status.readyReplicas} {.status.observedGeneration}' '2 2'

phase 'Changing nothing'
check 'the operator stops writing' \\
  'The operator never settles. Each write triggers a reconcile, so write only what has changed.' \\
  is_idle
finish
`,
  'event-operator.ts': `// An operator that handles each kind of event. It looks reasonable, and it's wrong.
import { Deployment, kube } from './kube.ts';
import { deploymentFor, Website } from './website.ts';

await kube.watch(Website, async (type, site) => {
  const deployment = deploymentFor(site);
  try {
    if (type === 'ADDED') await kube.create(Deployment, deployment);
    if (type === 'MODIFIED') await kube.patch(Deployment, deployment, deployment);
    if (type === 'DELETED') await kube.delete(Deployment, deployment);
  } catch (error) {
    console.error(\`\${type} \${site.metadata.name}: \${error}\`);
  }
});
`,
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
  'operator.ts': `import { Deployment, kube } from './kube.ts';
import { createQueue } from './queue.ts';
import { deploymentFor, Website } from './website.ts';

// Makes the cluster match one Website. It isn't told what changed, so it has to look.
async function reconcile(name: string, namespace: string) {
  const site = await kube.get(Website, name, namespace);
  if (!site || site.metadata.deletionTimestamp) return;
  const desired = deploymentFor(site);
  // Part 2: make the Website the owner of \`desired\`.

  const actual = await kube.get(Deployment, name, namespace);
  // Part 1: create the Deployment if it's missing, and patch it otherwise. Remove this log line.
  console.log(
    \`\${name}: want \${desired.spec.replicas} replicas, have \${actual?.spec.replicas ?? 0}\`,
  );

  // Part 3: write the Website's status.
}

const enqueue = createQueue(reconcile);

const watches = [
  kube.watch(Website, (_type, site) => enqueue(site)),
  // What else should trigger a reconcile?
];
await Promise.all(watches);
`,
  'queue.ts': `// A small work queue. You don't need to change this file.
import type { KubeObject } from './kube.ts';

/** Limits how fast a bug can send requests. */
const PAUSE_MS = 100;
const RETRY_MS = 2000;

/**
 * Returns a function that queues an object's name. \`reconcile\` runs for one name at a time, and
 * again later if it throws. A name that's already waiting isn't added twice.
 */
export function createQueue(reconcile: (name: string, namespace: string) => Promise<unknown>) {
  const waiting = new Set<string>();
  let isWorking = false;

  async function add(key: string) {
    waiting.add(key);
    if (isWorking) return;
    isWorking = true;
    // A Set's iterator also visits the keys that are added along the way.
    for (const next of waiting) {
      waiting.delete(next);
      const [namespace = '', name = ''] = next.split('/');
      try {
        await reconcile(name, namespace);
      } catch (error) {
        console.error(\`Reconciling \${name} failed and will be retried:\`, error);
        setTimeout(() => add(next), RETRY_MS);
      }
      await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
    }
    isWorking = false;
  }

  return ({ metadata }: KubeObject): void => void add(\`\${metadata.namespace}/\${metadata.name}\`);
}
`,
  'solutions/kube.ts': `// Lets a solution import './kube.ts', so that it also works when it's copied over a skeleton.
export * from '../kube.ts';
`,
  'solutions/operator-create.ts': `import { Deployment, kube } from './kube.ts';
import { createQueue } from './queue.ts';
import { deploymentFor, Website } from './website.ts';

// Makes the cluster match one Website. It isn't told what changed, so it has to look.
async function reconcile(name: string, namespace: string) {
  const site = await kube.get(Website, name, namespace);
  if (!site || site.metadata.deletionTimestamp) return;
  const desired = deploymentFor(site);
  // Part 2: make the Website the owner of \`desired\`.

  const actual = await kube.get(Deployment, name, namespace);
  if (actual) await kube.patch(Deployment, actual, desired);
  else await kube.create(Deployment, desired);

  // Part 3: write the Website's status.
}

const enqueue = createQueue(reconcile);

const watches = [
  kube.watch(Website, (_type, site) => enqueue(site)),
  // What else should trigger a reconcile?
];
await Promise.all(watches);
`,
  'solutions/operator-own.ts': `import { Deployment, kube } from './kube.ts';
import { createQueue } from './queue.ts';
import { deploymentFor, Website } from './website.ts';

// Makes the cluster match one Website. It isn't told what changed, so it has to look.
async function reconcile(name: string, namespace: string) {
  const site = await kube.get(Website, name, namespace);
  if (!site || site.metadata.deletionTimestamp) return;
  const desired = deploymentFor(site);
  desired.metadata.ownerReferences = [
    {
      apiVersion: 'example.com/v1',
      kind: 'Website',
      name,
      uid: site.metadata.uid!,
      controller: true,
    },
  ];

  const actual = await kube.get(Deployment, name, namespace);
  if (actual) await kube.patch(Deployment, actual, desired);
  else await kube.create(Deployment, desired);

  // Part 3: write the Website's status.
}

const enqueue = createQueue(reconcile);

const watches = [
  kube.watch(Website, (_type, site) => enqueue(site)),
  // What else should trigger a reconcile?
];
await Promise.all(watches);
`,
  'solutions/operator-service.ts': `import { Deployment, kube, Service } from './kube.ts';
import { createQueue } from './queue.ts';
import { deploymentFor, Website } from './website.ts';

async function reconcile(name: string, namespace: string) {
  const site = await kube.get(Website, name, namespace);
  // A deleted Website needs no work: the garbage collector deletes what it owned.
  if (!site || site.metadata.deletionTimestamp) return;
  const desired = deploymentFor(site);
  desired.metadata.ownerReferences = [
    {
      apiVersion: 'example.com/v1',
      kind: 'Website',
      name,
      uid: site.metadata.uid!,
      controller: true,
    },
  ];

  const actual = await kube.get(Deployment, name, namespace);
  // A patch that changes nothing isn't stored, so it triggers no watch event.
  if (actual) await kube.patch(Deployment, actual, desired);
  else await kube.create(Deployment, desired);

  const service: Service = {
    metadata: desired.metadata,
    spec: { selector: { app: name }, ports: [{ port: 80, targetPort: 5678 }] },
  };
  if (await kube.get(Service, name, namespace)) await kube.patch(Service, service, service);
  else await kube.create(Service, service);

  await kube.patchStatus(Website, site, {
    readyReplicas: actual?.status?.readyReplicas ?? 0,
    observedGeneration: site.metadata.generation,
  });
}

const enqueue = createQueue(reconcile);

const watches = [
  kube.watch(Website, (_type, site) => enqueue(site)),
  // A Deployment has its Website's name, so this queues the owner.
  kube.watch(Deployment, (_type, deployment) => enqueue(deployment)),
  kube.watch(Service, (_type, service) => enqueue(service)),
];
await Promise.all(watches);
`,
  'solutions/operator-status.ts': `import { Deployment, kube } from './kube.ts';
import { createQueue } from './queue.ts';
import { deploymentFor, Website } from './website.ts';

async function reconcile(name: string, namespace: string) {
  const site = await kube.get(Website, name, namespace);
  // A deleted Website needs no work: the garbage collector deletes what it owned.
  if (!site || site.metadata.deletionTimestamp) return;
  const desired = deploymentFor(site);
  desired.metadata.ownerReferences = [
    {
      apiVersion: 'example.com/v1',
      kind: 'Website',
      name,
      uid: site.metadata.uid!,
      controller: true,
    },
  ];

  const actual = await kube.get(Deployment, name, namespace);
  // A patch that changes nothing isn't stored, so it triggers no watch event.
  if (actual) await kube.patch(Deployment, actual, desired);
  else await kube.create(Deployment, desired);

  await kube.patchStatus(Website, site, {
    readyReplicas: actual?.status?.readyReplicas ?? 0,
    observedGeneration: site.metadata.generation,
  });
}

const enqueue = createQueue(reconcile);

const watches = [
  kube.watch(Website, (_type, site) => enqueue(site)),
  // What else should trigger a reconcile?
];
await Promise.all(watches);
`,
  'solutions/operator.ts': `import { Deployment, kube } from './kube.ts';
import { createQueue } from './queue.ts';
import { deploymentFor, Website } from './website.ts';

async function reconcile(name: string, namespace: string) {
  const site = await kube.get(Website, name, namespace);
  // A deleted Website needs no work: the garbage collector deletes what it owned.
  if (!site || site.metadata.deletionTimestamp) return;
  const desired = deploymentFor(site);
  desired.metadata.ownerReferences = [
    {
      apiVersion: 'example.com/v1',
      kind: 'Website',
      name,
      uid: site.metadata.uid!,
      controller: true,
    },
  ];

  const actual = await kube.get(Deployment, name, namespace);
  // A patch that changes nothing isn't stored, so it triggers no watch event.
  if (actual) await kube.patch(Deployment, actual, desired);
  else await kube.create(Deployment, desired);

  await kube.patchStatus(Website, site, {
    readyReplicas: actual?.status?.readyReplicas ?? 0,
    observedGeneration: site.metadata.generation,
  });
}

const enqueue = createQueue(reconcile);

const watches = [
  kube.watch(Website, (_type, site) => enqueue(site)),
  // A Deployment has its Website's name, so this queues the owner.
  kube.watch(Deployment, (_type, deployment) => enqueue(deployment)),
];
await Promise.all(watches);
`,
  'solutions/queue.ts': `// Like kube.ts in this folder, it lets a solution use the skeleton's imports.
export * from '../queue.ts';
`,
  'solutions/website.ts': `// Like kube.ts in this folder, it lets a solution use the skeleton's imports.
export * from '../website.ts';
`,
  'website-crd.yaml': `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: websites.example.com
spec:
  group: example.com
  scope: Namespaced
  names:
    kind: Website
    plural: websites
    shortNames: [site]
  versions:
    - name: v1
      served: true
      storage: true
      subresources:
        status: {}
      additionalPrinterColumns:
        - { name: Replicas, type: integer, jsonPath: .spec.replicas }
        - { name: Ready, type: integer, jsonPath: .status.readyReplicas }
        - { name: Message, type: string, jsonPath: .spec.message }
        - { name: Age, type: date, jsonPath: .metadata.creationTimestamp }
      schema:
        openAPIV3Schema:
          description: A web server that answers every request with one message.
          type: object
          required: [spec]
          properties:
            spec:
              description: The desired state, written by the user.
              type: object
              required: [message]
              properties:
                message:
                  description: The text to serve.
                  type: string
                  minLength: 1
                replicas:
                  description: How many pods to run.
                  type: integer
                  minimum: 0
                  maximum: 5
                  default: 1
            status:
              description: The observed state, written by the operator.
              type: object
              properties:
                readyReplicas:
                  description: How many pods are ready.
                  type: integer
                observedGeneration:
                  description: The metadata.generation that this status describes.
                  type: integer
                lastUpdateTime:
                  description: When the status last changed. Optional.
                  type: string
                  format: date-time
`,
  'website.ts': `// The TypeScript side of website-crd.yaml. You don't need to change this file.
import { defineKind, type Deployment, type KubeObject } from './kube.ts';

export interface Website extends KubeObject {
  spec: { message: string; replicas: number };
  status?: { readyReplicas?: number; observedGeneration?: number; lastUpdateTime?: string };
}

export const Website = defineKind<Website>('example.com/v1', 'Website', 'websites');

/** The Deployment that a Website should have. Its pods serve the message on port 5678. */
export function deploymentFor({ metadata, spec }: Website): Deployment {
  const { name, namespace = 'default' } = metadata;
  const labels = { app: name };
  const container = { name: 'web', image: 'hashicorp/http-echo', args: [\`-text=\${spec.message}\`] };
  return {
    metadata: { name, namespace, labels },
    spec: {
      replicas: spec.replicas,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { containers: [container] } },
    },
  };
}
`,
  'website.yaml': `apiVersion: example.com/v1
kind: Website
metadata:
  name: hello
spec:
  message: Hello from my operator
  replicas: 2
`,
};
