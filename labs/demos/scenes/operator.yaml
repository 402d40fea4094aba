figure:
  {
    "goal": "Create a Website, and see what its operator does",
    "draws": {"type":"operator","components":["kube-apiserver"],"traffic":["pods"],"podPlaces":2},
    "experiment": [{"uses":["create"],"label":"Create a Website"},{"uses":["delete"],"label":"Delete its Deployment"}],
    "panels": [{"id":"operator","cluster":"stacked-1-2"}],
    "controls": [{"id":"create","label":"Create a Website","isSwitch":false},{"id":"delete","label":"Delete its Deployment","isSwitch":false}],
    "isCyclic": false,
    "clips": [
      {
        "frames": [
          {
            "atMs": 0,
            "patch": {
              "text": "**The operator is watching for Websites.** There are none yet.",
              "speed": 1,
              "isGoalMet": false,
              "off": ["delete"],
              "panels": [
                {
                  "atUs": 42430000,
                  "text": "**The operator is watching for Websites.** There are none yet.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true}
                  ],
                  "components": [{"host":"cp-1","name":"kube-apiserver","status":"running"}],
                  "etcd": {"members":1,"available":1,"needed":1,"hasQuorum":true},
                  "backends": [],
                  "verdicts": {},
                  "pods": [],
                  "rules": [],
                  "wantedPods": 0,
                  "operator": {"name":"operator.ts","status":"running"}
                }
              ]
            }
          }
        ],
        "requests": [],
        "durationMs": 250,
        "loop": [],
        "loopMs": 11000,
        "uses": [],
        "runs": [
          {
            "endUs": 54430000,
            "record": [
              {
                "atUs": 26280000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl delete -f web.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl delete -f web.yaml","code":0}]
              },
              {
                "atUs": 26380000,
                "input": {
                  "type": "write-file",
                  "machine": "workstation",
                  "path": "/root/kube.ts",
                  "text": "// A small Kubernetes client. Each method is one HTTP request to `kubectl proxy`, which adds your\n// credentials. You don't need to change this file.\n\nexport interface Metadata {\n  name: string;\n  namespace?: string;\n  uid?: string;\n  resourceVersion?: string;\n  generation?: number;\n  deletionTimestamp?: string;\n  labels?: Record<string, string>;\n  annotations?: Record<string, string>;\n  ownerReferences?: OwnerReference[];\n}\n\nexport interface OwnerReference {\n  apiVersion: string;\n  kind: string;\n  name: string;\n  uid: string;\n  controller?: boolean;\n}\n\nexport interface KubeObject {\n  apiVersion?: string;\n  kind?: string;\n  metadata: Metadata;\n}\n\n// These interfaces list only the fields that the exercises use. Run `kubectl explain` for the rest.\nexport interface PodSpec {\n  nodeName?: string;\n  schedulerName?: string;\n  nodeSelector?: Record<string, string>;\n  tolerations?: { key?: string; operator?: string; value?: string; effect?: string }[];\n  containers: {\n    name: string;\n    image: string;\n    args?: string[];\n    resources?: { requests?: Record<string, string> };\n  }[];\n}\n\nexport interface Pod extends KubeObject {\n  spec: PodSpec;\n  status: { phase: string };\n}\n\nexport interface Node extends KubeObject {\n  spec: { unschedulable?: boolean; taints?: { key: string; value?: string; effect: string }[] };\n  status: { allocatable: Record<string, string>; conditions: { type: string; status: string }[] };\n}\n\nexport interface Deployment extends KubeObject {\n  spec: {\n    replicas: number;\n    selector: { matchLabels: Record<string, string> };\n    template: { metadata: { labels: Record<string, string> }; spec: PodSpec };\n  };\n  status?: { readyReplicas?: number };\n}\n\nexport interface Service extends KubeObject {\n  spec: { selector: Record<string, string>; ports: { port: number; targetPort?: number }[] };\n}\n\nexport interface ConfigMap extends KubeObject {\n  data?: Record<string, string>;\n}\n\n/** Where the API serves objects of type `T`. */\nexport interface Kind<T extends KubeObject> {\n  apiVersion: string;\n  kind: string;\n  plural: string;\n  namespaced: boolean;\n  /** Never set. It lets TypeScript infer what `list` and `get` return. */\n  type?: T;\n}\n\nexport function defineKind<T extends KubeObject>(\n  apiVersion: string,\n  kind: string,\n  plural: string,\n  { namespaced = true } = {},\n): Kind<T> {\n  return { apiVersion, kind, plural, namespaced };\n}\n\nexport const Pod = defineKind<Pod>('v1', 'Pod', 'pods');\nexport const Node = defineKind<Node>('v1', 'Node', 'nodes', { namespaced: false });\nexport const Service = defineKind<Service>('v1', 'Service', 'services');\nexport const ConfigMap = defineKind<ConfigMap>('v1', 'ConfigMap', 'configmaps');\nexport const Deployment = defineKind<Deployment>('apps/v1', 'Deployment', 'deployments');\n\n/** Narrows a list or a watch. Without a namespace, it covers all of them. */\nexport interface Filter {\n  namespace?: string;\n  labelSelector?: string;\n  fieldSelector?: string;\n}\n\nexport type EventType = 'ADDED' | 'MODIFIED' | 'DELETED';\n\n/** The API server refused a request. `code` is the HTTP status, such as 404 or 409. */\nexport class ApiError extends Error {\n  override name = 'ApiError';\n  code: number;\n\n  constructor(code: number, message: string) {\n    super(`${message} (HTTP ${code})`);\n    this.code = code;\n  }\n}\n\nexport const kube = {\n  async list<T extends KubeObject>(kind: Kind<T>, filter: Filter = {}): Promise<T[]> {\n    const { items } = await request<{ items: T[] }>('GET', listPath(kind, filter));\n    // Items in a list of a built-in kind don't repeat their type.\n    return items.map((item) => ({ apiVersion: kind.apiVersion, kind: kind.kind, ...item }));\n  },\n\n  /** Returns undefined if there is no such object. */\n  async get<T extends KubeObject>(kind: Kind<T>, name: string, namespace = 'default') {\n    try {\n      return await request<T>('GET', objectPath(kind, { metadata: { name, namespace } }));\n    } catch (error) {\n      if (error instanceof ApiError && error.code === 404) return undefined;\n      throw error;\n    }\n  },\n\n  /**\n   * Calls `handle` with ADDED for each existing object, and then for every change, one at a time.\n   * It reconnects by itself, but changes can be missed while it's disconnected.\n   */\n  async watch<T extends KubeObject>(\n    kind: Kind<T>,\n    handle: (type: EventType, object: T) => unknown,\n    filter: Filter = {},\n  ): Promise<void> {\n    for await (const { type, object } of events(kind, filter)) await handle(type, object);\n  },\n\n  create<T extends KubeObject>(kind: Kind<T>, object: T): Promise<T> {\n    const path = collectionPath(kind, object?.metadata?.namespace ?? 'default');\n    return request('POST', path, { apiVersion: kind.apiVersion, kind: kind.kind, ...object });\n  },\n\n  /** Sends a JSON merge patch: objects are merged, lists are replaced, and null removes a field. */\n  patch<T extends KubeObject>(kind: Kind<T>, object: KubeObject, patch: object): Promise<T> {\n    return request('PATCH', objectPath(kind, object), patch);\n  },\n\n  patchStatus<T extends KubeObject>(kind: Kind<T>, object: KubeObject, status: object): Promise<T> {\n    return request('PATCH', `${objectPath(kind, object)}/status`, { status });\n  },\n\n  async delete<T extends KubeObject>(kind: Kind<T>, object: KubeObject): Promise<void> {\n    await request('DELETE', objectPath(kind, object));\n  },\n\n  /** Assigns a pod to a node. It fails with 409 if the pod already has one. */\n  async bind(pod: Pod, nodeName: string): Promise<void> {\n    if (typeof nodeName !== 'string') {\n      throw new TypeError('kube.bind needs the name of a node, such as node.metadata.name');\n    }\n    await request('POST', `${objectPath(Pod, pod)}/binding`, {\n      apiVersion: 'v1',\n      kind: 'Binding',\n      metadata: { name: pod.metadata.name },\n      target: { kind: 'Node', name: nodeName },\n    });\n  },\n};\n\nconst server = process.env['KUBE_API'] ?? 'http://localhost:8001';\n// The API server records this name as the manager of the fields that the program writes.\nconst program = encodeURIComponent(process.argv[1]?.split(/[\\\\/]/).at(-1) ?? 'node');\n\nfunction collectionPath(kind: Kind<KubeObject>, namespace?: string): string {\n  if (typeof kind?.plural !== 'string') {\n    throw new TypeError('the first argument must be a kind from kube.ts, such as Pod or Node');\n  }\n  const root = kind.apiVersion.includes('/') ? '/apis' : '/api';\n  const scope = kind.namespaced && namespace ? `/namespaces/${namespace}` : '';\n  return `${root}/${kind.apiVersion}${scope}/${kind.plural}`;\n}\n\nfunction objectPath(kind: Kind<KubeObject>, object: KubeObject): string {\n  const collection = collectionPath(kind, object?.metadata?.namespace ?? 'default');\n  if (!object?.metadata?.name) {\n    throw new TypeError(`expected an object with metadata.name, but got ${JSON.stringify(object)}`);\n  }\n  return `${collection}/${object.metadata.name}`;\n}\n\nfunction listPath(kind: Kind<KubeObject>, filter: Filter, more: object = {}): string {\n  const { namespace, ...selectors } = filter;\n  const query = Object.entries({ ...selectors, ...more })\n    .filter(([, value]) => value)\n    .map(([key, value]) => `${key}=${encodeURIComponent(value)}`);\n  return collectionPath(kind, namespace) + (query.length > 0 ? `?${query.join('&')}` : '');\n}\n\nasync function send(method: string, path: string, body?: object): Promise<Response> {\n  const response = await fetch(server + path, {\n    method,\n    headers: {\n      'user-agent': `${program}/v1 (exercise)`,\n      'content-type': method === 'PATCH' ? 'application/merge-patch+json' : 'application/json',\n    },\n    ...(body && { body: JSON.stringify(body) }),\n  });\n  if (response.ok) return response;\n  const text = await response.text();\n  throw new ApiError(\n    response.status,\n    text.startsWith('{') ? JSON.parse(text).message : text.trim(),\n  );\n}\n\nasync function request<T>(method: string, path: string, body?: object): Promise<T> {\n  const response = await send(method, path, body);\n  return (await response.json()) as T;\n}\n\n/** A watch is one long response with a line of JSON for each event. */\nasync function* events<T extends KubeObject>(\n  kind: Kind<T>,\n  filter: Filter,\n): AsyncGenerator<{ type: EventType; object: T }> {\n  let resourceVersion: string | undefined;\n  for (;;) {\n    const path = listPath(kind, filter, { watch: true, resourceVersion });\n    try {\n      for await (const line of lines(await send('GET', path))) {\n        const event = JSON.parse(line);\n        // After an error, such as an expired resourceVersion, start again from the current state.\n        resourceVersion = event.object.metadata?.resourceVersion;\n        if (event.type === 'ERROR') break;\n        yield event;\n      }\n    } catch (error) {\n      if (error instanceof ApiError && error.code === 410) resourceVersion = undefined;\n      else if (error instanceof ApiError && error.code < 429) throw error;\n      console.error(`The watch on ${kind.plural} failed and will be retried: ${error}`);\n    }\n    await new Promise((resolve) => setTimeout(resolve, 1000));\n  }\n}\n\nasync function* lines(response: Response): AsyncGenerator<string> {\n  const decoder = new TextDecoder();\n  let rest = '';\n  for await (const chunk of response.body as unknown as AsyncIterable<Uint8Array>) {\n    const complete = (rest + decoder.decode(chunk, { stream: true })).split('\\n');\n    rest = complete.pop() ?? '';\n    yield* complete.filter(Boolean);\n  }\n}\n"
                },
                "isAtPrompt": true
              },
              {
                "atUs": 26380000,
                "input": {
                  "type": "write-file",
                  "machine": "workstation",
                  "path": "/root/queue.ts",
                  "text": "// A small work queue. You don't need to change this file.\nimport type { KubeObject } from './kube.ts';\n\n/** Limits how fast a bug can send requests. */\nconst PAUSE_MS = 100;\nconst RETRY_MS = 2000;\n\n/**\n * Returns a function that queues an object's name. `reconcile` runs for one name at a time, and\n * again later if it throws. A name that's already waiting isn't added twice.\n */\nexport function createQueue(reconcile: (name: string, namespace: string) => Promise<unknown>) {\n  const waiting = new Set<string>();\n  let isWorking = false;\n\n  async function add(key: string) {\n    waiting.add(key);\n    if (isWorking) return;\n    isWorking = true;\n    // A Set's iterator also visits the keys that are added along the way.\n    for (const next of waiting) {\n      waiting.delete(next);\n      const [namespace = '', name = ''] = next.split('/');\n      try {\n        await reconcile(name, namespace);\n      } catch (error) {\n        console.error(`Reconciling ${name} failed and will be retried:`, error);\n        setTimeout(() => add(next), RETRY_MS);\n      }\n      await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));\n    }\n    isWorking = false;\n  }\n\n  return ({ metadata }: KubeObject): void => void add(`${metadata.namespace}/${metadata.name}`);\n}\n"
                },
                "isAtPrompt": true
              },
              {
                "atUs": 26380000,
                "input": {
                  "type": "write-file",
                  "machine": "workstation",
                  "path": "/root/website.ts",
                  "text": "// The TypeScript side of website-crd.yaml. You don't need to change this file.\nimport { defineKind, type Deployment, type KubeObject } from './kube.ts';\n\nexport interface Website extends KubeObject {\n  spec: { message: string; replicas: number };\n  status?: { readyReplicas?: number; observedGeneration?: number; lastUpdateTime?: string };\n}\n\nexport const Website = defineKind<Website>('example.com/v1', 'Website', 'websites');\n\n/** The Deployment that a Website should have. Its pods serve the message on port 5678. */\nexport function deploymentFor({ metadata, spec }: Website): Deployment {\n  const { name, namespace = 'default' } = metadata;\n  const labels = { app: name };\n  const container = { name: 'web', image: 'hashicorp/http-echo', args: [`-text=${spec.message}`] };\n  return {\n    metadata: { name, namespace, labels },\n    spec: {\n      replicas: spec.replicas,\n      selector: { matchLabels: labels },\n      template: { metadata: { labels }, spec: { containers: [container] } },\n    },\n  };\n}\n"
                },
                "isAtPrompt": true
              },
              {
                "atUs": 26380000,
                "input": {
                  "type": "write-file",
                  "machine": "workstation",
                  "path": "/root/website-crd.yaml",
                  "text": "apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata:\n  name: websites.example.com\nspec:\n  group: example.com\n  scope: Namespaced\n  names:\n    kind: Website\n    plural: websites\n    shortNames: [site]\n  versions:\n    - name: v1\n      served: true\n      storage: true\n      subresources:\n        status: {}\n      additionalPrinterColumns:\n        - { name: Replicas, type: integer, jsonPath: .spec.replicas }\n        - { name: Ready, type: integer, jsonPath: .status.readyReplicas }\n        - { name: Message, type: string, jsonPath: .spec.message }\n        - { name: Age, type: date, jsonPath: .metadata.creationTimestamp }\n      schema:\n        openAPIV3Schema:\n          description: A web server that answers every request with one message.\n          type: object\n          required: [spec]\n          properties:\n            spec:\n              description: The desired state, written by the user.\n              type: object\n              required: [message]\n              properties:\n                message:\n                  description: The text to serve.\n                  type: string\n                  minLength: 1\n                replicas:\n                  description: How many pods to run.\n                  type: integer\n                  minimum: 0\n                  maximum: 5\n                  default: 1\n            status:\n              description: The observed state, written by the operator.\n              type: object\n              properties:\n                readyReplicas:\n                  description: How many pods are ready.\n                  type: integer\n                observedGeneration:\n                  description: The metadata.generation that this status describes.\n                  type: integer\n                lastUpdateTime:\n                  description: When the status last changed. Optional.\n                  type: string\n                  format: date-time\n"
                },
                "isAtPrompt": true
              },
              {
                "atUs": 26380000,
                "input": {
                  "type": "write-file",
                  "machine": "workstation",
                  "path": "/root/website.yaml",
                  "text": "apiVersion: example.com/v1\nkind: Website\nmetadata:\n  name: hello\nspec:\n  message: Hello from my operator\n  replicas: 2\n"
                },
                "isAtPrompt": true
              },
              {
                "atUs": 26380000,
                "input": {
                  "type": "write-file",
                  "machine": "workstation",
                  "path": "/root/operator.ts",
                  "text": "import { Deployment, kube } from './kube.ts';\nimport { createQueue } from './queue.ts';\nimport { deploymentFor, Website } from './website.ts';\n\nasync function reconcile(name: string, namespace: string) {\n  const site = await kube.get(Website, name, namespace);\n  // A deleted Website needs no work: the garbage collector deletes what it owned.\n  if (!site || site.metadata.deletionTimestamp) return;\n  const desired = deploymentFor(site);\n  desired.metadata.ownerReferences = [\n    {\n      apiVersion: 'example.com/v1',\n      kind: 'Website',\n      name,\n      uid: site.metadata.uid!,\n      controller: true,\n    },\n  ];\n\n  const actual = await kube.get(Deployment, name, namespace);\n  // A patch that changes nothing isn't stored, so it triggers no watch event.\n  if (actual) await kube.patch(Deployment, actual, desired);\n  else await kube.create(Deployment, desired);\n\n  await kube.patchStatus(Website, site, {\n    readyReplicas: actual?.status?.readyReplicas ?? 0,\n    observedGeneration: site.metadata.generation,\n  });\n}\n\nconst enqueue = createQueue(reconcile);\n\nconst watches = [\n  kube.watch(Website, (_type, site) => enqueue(site)),\n  // A Deployment has its Website's name, so this queues the owner.\n  kube.watch(Deployment, (_type, deployment) => enqueue(deployment)),\n];\nawait Promise.all(watches);\n"
                },
                "isAtPrompt": true
              },
              {
                "atUs": 26380000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl apply -f website-crd.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl apply -f website-crd.yaml","code":0}]
              },
              {
                "atUs": 28430000,
                "input": {"type":"type","terminal":"workstation","text":"node operator.ts &\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"node operator.ts &","code":0}],
                "decisions": [["math-random/workstation","3633884976"]]
              }
            ],
            "seed": "stacked-1-2;revision=2;generation=9;decisions=[[\"etcd-leader\",\"cp-1\"],[\"lease/kube-scheduler\",\"cp-1\"],[\"lease/kube-controller-manager\",\"cp-1\"],[\"cidr/cp-1\",\"10.244.0.0/24\"],[\"node/kube-system/coredns-5f666556b4-jcqxw\",\"cp-1\"],[\"node/kube-system/coredns-5f666556b4-bxnx7\",\"cp-1\"],[\"ip/kube-system/coredns-5f666556b4-bxnx7\",\"10.244.0.2\"],[\"ip/kube-system/coredns-5f666556b4-jcqxw\",\"10.244.0.3\"],[\"backend-picks/cp-1\",\"1/351\"],[\"cidr/worker-2\",\"10.244.1.0/24\"],[\"cidr/worker-1\",\"10.244.2.0/24\"],[\"backend-picks/worker-2\",\"1/431\"],[\"backend-picks/worker-1\",\"1/412\"]]"
          }
        ]
      },
      {
        "frames": [
          {
            "atMs": 0,
            "patch": {
              "text": "**The operator is watching for Websites.** There are none yet.",
              "speed": 1,
              "isGoalMet": false,
              "off": ["create","delete"],
              "panels": [
                {
                  "atUs": 54434586,
                  "text": "**The operator is watching for Websites.** There are none yet.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true}
                  ],
                  "components": [{"host":"cp-1","name":"kube-apiserver","status":"running"}],
                  "etcd": {"members":1,"available":1,"needed":1,"hasQuorum":true},
                  "backends": [],
                  "verdicts": {},
                  "pods": [],
                  "rules": [],
                  "wantedPods": 0,
                  "operator": {"name":"operator.ts","status":"running"}
                }
              ]
            }
          },
          {
            "atMs": 1300,
            "patch": {
              "text": "**The operator sees the new Website**, and creates a Deployment for it.",
              "panels": {"0":{"atUs":54437131,"operator":{"website":{"name":"hello","desired":2}}}}
            }
          },
          {
            "atMs": 3900,
            "patch": {
              "panels": {
                "0": {
                  "atUs": 54454219,
                  "pods": [
                    {"name":"hello","status":"Pending","isReady":false,"isRunning":false,"restarts":0,"isNew":true,"node":"worker-1"},
                    {"name":"hello","status":"Pending","isReady":false,"isRunning":false,"restarts":0,"isNew":true}
                  ],
                  "operator": {"deployment":{"name":"hello","desired":2,"ready":0}}
                }
              }
            }
          },
          {"atMs":5200,"patch":{"panels":{"0":{"atUs":54458319,"pods":{"0":{"status":"ContainerCreating"},"1":{"node":"worker-2"}}}}}},
          {
            "atMs": 6500,
            "patch": {"panels":{"0":{"atUs":54480000,"text":"**The operator sees the new Website**, and creates a Deployment for it.","pods":{"1":{"status":"ContainerCreating"}}}}}
          },
          {
            "atMs": 7750,
            "patch": {"panels":{"0":{"atUs":55730000,"pods":{"1":{"status":"Running","isReady":true,"isRunning":true,"ip":"10.244.1.2"}},"operator":{"deployment":{"ready":1}}}}}
          },
          {
            "atMs": 8000,
            "patch": {
              "text": "**The operator turned your Website into a Deployment**, and Kubernetes started its 2 pods.",
              "isGoalMet": true,
              "off": ["create"],
              "panels": {
                "0": {
                  "atUs": 55980000,
                  "text": "**The operator turned your Website into a Deployment**, and Kubernetes started its 2 pods.",
                  "pods": {"0":{"status":"Running","isReady":true,"isRunning":true,"ip":"10.244.2.2"}},
                  "operator": {"deployment":{"ready":2}}
                }
              }
            }
          }
        ],
        "requests": [
          {"atMs":0,"kind":"pods","hops":["you","lb/haproxy","cp-1/kube-apiserver"],"panel":0},
          {"atMs":1300,"kind":"pods","hops":["cp-1/kube-apiserver","lb/haproxy","workstation/operator.ts"],"panel":0},
          {"atMs":2600,"kind":"pods","hops":["workstation/operator.ts","lb/haproxy","cp-1/kube-apiserver"],"panel":0},
          {"atMs":3900,"kind":"pods","hops":["cp-1/kube-apiserver","lb/haproxy","worker-1/kubelet"],"panel":0},
          {"atMs":5200,"kind":"pods","hops":["cp-1/kube-apiserver","lb/haproxy","worker-2/kubelet"],"panel":0}
        ],
        "durationMs": 8250,
        "loop": [],
        "loopMs": 11000,
        "uses": [{"id":"create","atUs":54430000}],
        "runs": [
          {
            "endUs": 67980000,
            "record": [
              {
                "atUs": 26280000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl delete -f web.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl delete -f web.yaml","code":0}]
              },
              {
                "atUs": 26380000,
                "input": {
                  "type": "write-file",
                  "machine": "workstation",
                  "path": "/root/kube.ts",
                  "text": "// A small Kubernetes client. Each method is one HTTP request to `kubectl proxy`, which adds your\n// credentials. You don't need to change this file.\n\nexport interface Metadata {\n  name: string;\n  namespace?: string;\n  uid?: string;\n  resourceVersion?: string;\n  generation?: number;\n  deletionTimestamp?: string;\n  labels?: Record<string, string>;\n  annotations?: Record<string, string>;\n  ownerReferences?: OwnerReference[];\n}\n\nexport interface OwnerReference {\n  apiVersion: string;\n  kind: string;\n  name: string;\n  uid: string;\n  controller?: boolean;\n}\n\nexport interface KubeObject {\n  apiVersion?: string;\n  kind?: string;\n  metadata: Metadata;\n}\n\n// These interfaces list only the fields that the exercises use. Run `kubectl explain` for the rest.\nexport interface PodSpec {\n  nodeName?: string;\n  schedulerName?: string;\n  nodeSelector?: Record<string, string>;\n  tolerations?: { key?: string; operator?: string; value?: string; effect?: string }[];\n  containers: {\n    name: string;\n    image: string;\n    args?: string[];\n    resources?: { requests?: Record<string, string> };\n  }[];\n}\n\nexport interface Pod extends KubeObject {\n  spec: PodSpec;\n  status: { phase: string };\n}\n\nexport interface Node extends KubeObject {\n  spec: { unschedulable?: boolean; taints?: { key: string; value?: string; effect: string }[] };\n  status: { allocatable: Record<string, string>; conditions: { type: string; status: string }[] };\n}\n\nexport interface Deployment extends KubeObject {\n  spec: {\n    replicas: number;\n    selector: { matchLabels: Record<string, string> };\n    template: { metadata: { labels: Record<string, string> }; spec: PodSpec };\n  };\n  status?: { readyReplicas?: number };\n}\n\nexport interface Service extends KubeObject {\n  spec: { selector: Record<string, string>; ports: { port: number; targetPort?: number }[] };\n}\n\nexport interface ConfigMap extends KubeObject {\n  data?: Record<string, string>;\n}\n\n/** Where the API serves objects of type `T`. */\nexport interface Kind<T extends KubeObject> {\n  apiVersion: string;\n  kind: string;\n  plural: string;\n  namespaced: boolean;\n  /** Never set. It lets TypeScript infer what `list` and `get` return. */\n  type?: T;\n}\n\nexport function defineKind<T extends KubeObject>(\n  apiVersion: string,\n  kind: string,\n  plural: string,\n  { namespaced = true } = {},\n): Kind<T> {\n  return { apiVersion, kind, plural, namespaced };\n}\n\nexport const Pod = defineKind<Pod>('v1', 'Pod', 'pods');\nexport const Node = defineKind<Node>('v1', 'Node', 'nodes', { namespaced: false });\nexport const Service = defineKind<Service>('v1', 'Service', 'services');\nexport const ConfigMap = defineKind<ConfigMap>('v1', 'ConfigMap', 'configmaps');\nexport const Deployment = defineKind<Deployment>('apps/v1', 'Deployment', 'deployments');\n\n/** Narrows a list or a watch. Without a namespace, it covers all of them. */\nexport interface Filter {\n  namespace?: string;\n  labelSelector?: string;\n  fieldSelector?: string;\n}\n\nexport type EventType = 'ADDED' | 'MODIFIED' | 'DELETED';\n\n/** The API server refused a request. `code` is the HTTP status, such as 404 or 409. */\nexport class ApiError extends Error {\n  override name = 'ApiError';\n  code: number;\n\n  constructor(code: number, message: string) {\n    super(`${message} (HTTP ${code})`);\n    this.code = code;\n  }\n}\n\nexport const kube = {\n  async list<T extends KubeObject>(kind: Kind<T>, filter: Filter = {}): Promise<T[]> {\n    const { items } = await request<{ items: T[] }>('GET', listPath(kind, filter));\n    // Items in a list of a built-in kind don't repeat their type.\n    return items.map((item) => ({ apiVersion: kind.apiVersion, kind: kind.kind, ...item }));\n  },\n\n  /** Returns undefined if there is no such object. */\n  async get<T extends KubeObject>(kind: Kind<T>, name: string, namespace = 'default') {\n    try {\n      return await request<T>('GET', objectPath(kind, { metadata: { name, namespace } }));\n    } catch (error) {\n      if (error instanceof ApiError && error.code === 404) return undefined;\n      throw error;\n    }\n  },\n\n  /**\n   * Calls `handle` with ADDED for each existing object, and then for every change, one at a time.\n   * It reconnects by itself, but changes can be missed while it's disconnected.\n   */\n  async watch<T extends KubeObject>(\n    kind: Kind<T>,\n    handle: (type: EventType, object: T) => unknown,\n    filter: Filter = {},\n  ): Promise<void> {\n    for await (const { type, object } of events(kind, filter)) await handle(type, object);\n  },\n\n  create<T extends KubeObject>(kind: Kind<T>, object: T): Promise<T> {\n    const path = collectionPath(kind, object?.metadata?.namespace ?? 'default');\n    return request('POST', path, { apiVersion: kind.apiVersion, kind: kind.kind, ...object });\n  },\n\n  /** Sends a JSON merge patch: objects are merged, lists are replaced, and null removes a field. */\n  patch<T extends KubeObject>(kind: Kind<T>, object: KubeObject, patch: object): Promise<T> {\n    return request('PATCH', objectPath(kind, object), patch);\n  },\n\n  patchStatus<T extends KubeObject>(kind: Kind<T>, object: KubeObject, status: object): Promise<T> {\n    return request('PATCH', `${objectPath(kind, object)}/status`, { status });\n  },\n\n  async delete<T extends KubeObject>(kind: Kind<T>, object: KubeObject): Promise<void> {\n    await request('DELETE', objectPath(kind, object));\n  },\n\n  /** Assigns a pod to a node. It fails with 409 if the pod already has one. */\n  async bind(pod: Pod, nodeName: string): Promise<void> {\n    if (typeof nodeName !== 'string') {\n      throw new TypeError('kube.bind needs the name of a node, such as node.metadata.name');\n    }\n    await request('POST', `${objectPath(Pod, pod)}/binding`, {\n      apiVersion: 'v1',\n      kind: 'Binding',\n      metadata: { name: pod.metadata.name },\n      target: { kind: 'Node', name: nodeName },\n    });\n  },\n};\n\nconst server = process.env['KUBE_API'] ?? 'http://localhost:8001';\n// The API server records this name as the manager of the fields that the program writes.\nconst program = encodeURIComponent(process.argv[1]?.split(/[\\\\/]/).at(-1) ?? 'node');\n\nfunction collectionPath(kind: Kind<KubeObject>, namespace?: string): string {\n  if (typeof kind?.plural !== 'string') {\n    throw new TypeError('the first argument must be a kind from kube.ts, such as Pod or Node');\n  }\n  const root = kind.apiVersion.includes('/') ? '/apis' : '/api';\n  const scope = kind.namespaced && namespace ? `/namespaces/${namespace}` : '';\n  return `${root}/${kind.apiVersion}${scope}/${kind.plural}`;\n}\n\nfunction objectPath(kind: Kind<KubeObject>, object: KubeObject): string {\n  const collection = collectionPath(kind, object?.metadata?.namespace ?? 'default');\n  if (!object?.metadata?.name) {\n    throw new TypeError(`expected an object with metadata.name, but got ${JSON.stringify(object)}`);\n  }\n  return `${collection}/${object.metadata.name}`;\n}\n\nfunction listPath(kind: Kind<KubeObject>, filter: Filter, more: object = {}): string {\n  const { namespace, ...selectors } = filter;\n  const query = Object.entries({ ...selectors, ...more })\n    .filter(([, value]) => value)\n    .map(([key, value]) => `${key}=${encodeURIComponent(value)}`);\n  return collectionPath(kind, namespace) + (query.length > 0 ? `?${query.join('&')}` : '');\n}\n\nasync function send(method: string, path: string, body?: object): Promise<Response> {\n  const response = await fetch(server + path, {\n    method,\n    headers: {\n      'user-agent': `${program}/v1 (exercise)`,\n      'content-type': method === 'PATCH' ? 'application/merge-patch+json' : 'application/json',\n    },\n    ...(body && { body: JSON.stringify(body) }),\n  });\n  if (response.ok) return response;\n  const text = await response.text();\n  throw new ApiError(\n    response.status,\n    text.startsWith('{') ? JSON.parse(text).message : text.trim(),\n  );\n}\n\nasync function request<T>(method: string, path: string, body?: object): Promise<T> {\n  const response = await send(method, path, body);\n  return (await response.json()) as T;\n}\n\n/** A watch is one long response with a line of JSON for each event. */\nasync function* events<T extends KubeObject>(\n  kind: Kind<T>,\n  filter: Filter,\n): AsyncGenerator<{ type: EventType; object: T }> {\n  let resourceVersion: string | undefined;\n  for (;;) {\n    const path = listPath(kind, filter, { watch: true, resourceVersion });\n    try {\n      for await (const line of lines(await send('GET', path))) {\n        const event = JSON.parse(line);\n        // After an error, such as an expired resourceVersion, start again from the current state.\n        resourceVersion = event.object.metadata?.resourceVersion;\n        if (event.type === 'ERROR') break;\n        yield event;\n      }\n    } catch (error) {\n      if (error instanceof ApiError && error.code === 410) resourceVersion = undefined;\n      else if (error instanceof ApiError && error.code < 429) throw error;\n      console.error(`The watch on ${kind.plural} failed and will be retried: ${error}`);\n    }\n    await new Promise((resolve) => setTimeout(resolve, 1000));\n  }\n}\n\nasync function* lines(response: Response): AsyncGenerator<string> {\n  const decoder = new TextDecoder();\n  let rest = '';\n  for await (const chunk of response.body as unknown as AsyncIterable<Uint8Array>) {\n    const complete = (rest + decoder.decode(chunk, { stream: true })).split('\\n');\n    rest = complete.pop() ?? '';\n    yield* complete.filter(Boolean);\n  }\n}\n"
                },
                "isAtPrompt": true
              },
              {
                "atUs": 26380000,
                "input": {
                  "type": "write-file",
                  "machine": "workstation",
                  "path": "/root/queue.ts",
                  "text": "// A small work queue. You don't need to change this file.\nimport type { KubeObject } from './kube.ts';\n\n/** Limits how fast a bug can send requests. */\nconst PAUSE_MS = 100;\nconst RETRY_MS = 2000;\n\n/**\n * Returns a function that queues an object's name. `reconcile` runs for one name at a time, and\n * again later if it throws. A name that's already waiting isn't added twice.\n */\nexport function createQueue(reconcile: (name: string, namespace: string) => Promise<unknown>) {\n  const waiting = new Set<string>();\n  let isWorking = false;\n\n  async function add(key: string) {\n    waiting.add(key);\n    if (isWorking) return;\n    isWorking = true;\n    // A Set's iterator also visits the keys that are added along the way.\n    for (const next of waiting) {\n      waiting.delete(next);\n      const [namespace = '', name = ''] = next.split('/');\n      try {\n        await reconcile(name, namespace);\n      } catch (error) {\n        console.error(`Reconciling ${name} failed and will be retried:`, error);\n        setTimeout(() => add(next), RETRY_MS);\n      }\n      await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));\n    }\n    isWorking = false;\n  }\n\n  return ({ metadata }: KubeObject): void => void add(`${metadata.namespace}/${metadata.name}`);\n}\n"
                },
                "isAtPrompt": true
              },
              {
                "atUs": 26380000,
                "input": {
                  "type": "write-file",
                  "machine": "workstation",
                  "path": "/root/website.ts",
                  "text": "// The TypeScript side of website-crd.yaml. You don't need to change this file.\nimport { defineKind, type Deployment, type KubeObject } from './kube.ts';\n\nexport interface Website extends KubeObject {\n  spec: { message: string; replicas: number };\n  status?: { readyReplicas?: number; observedGeneration?: number; lastUpdateTime?: string };\n}\n\nexport const Website = defineKind<Website>('example.com/v1', 'Website', 'websites');\n\n/** The Deployment that a Website should have. Its pods serve the message on port 5678. */\nexport function deploymentFor({ metadata, spec }: Website): Deployment {\n  const { name, namespace = 'default' } = metadata;\n  const labels = { app: name };\n  const container = { name: 'web', image: 'hashicorp/http-echo', args: [`-text=${spec.message}`] };\n  return {\n    metadata: { name, namespace, labels },\n    spec: {\n      replicas: spec.replicas,\n      selector: { matchLabels: labels },\n      template: { metadata: { labels }, spec: { containers: [container] } },\n    },\n  };\n}\n"
                },
                "isAtPrompt": true
              },
              {
                "atUs": 26380000,
                "input": {
                  "type": "write-file",
                  "machine": "workstation",
                  "path": "/root/website-crd.yaml",
                  "text": "apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata:\n  name: websites.example.com\nspec:\n  group: example.com\n  scope: Namespaced\n  names:\n    kind: Website\n    plural: websites\n    shortNames: [site]\n  versions:\n    - name: v1\n      served: true\n      storage: true\n      subresources:\n        status: {}\n      additionalPrinterColumns:\n        - { name: Replicas, type: integer, jsonPath: .spec.replicas }\n        - { name: Ready, type: integer, jsonPath: .status.readyReplicas }\n        - { name: Message, type: string, jsonPath: .spec.message }\n        - { name: Age, type: date, jsonPath: .metadata.creationTimestamp }\n      schema:\n        openAPIV3Schema:\n          description: A web server that answers every request with one message.\n          type: object\n          required: [spec]\n          properties:\n            spec:\n              description: The desired state, written by the user.\n              type: object\n              required: [message]\n              properties:\n                message:\n                  description: The text to serve.\n                  type: string\n                  minLength: 1\n                replicas:\n                  description: How many pods to run.\n                  type: integer\n                  minimum: 0\n                  maximum: 5\n                  default: 1\n            status:\n              description: The observed state, written by the operator.\n              type: object\n              properties:\n                readyReplicas:\n                  description: How many pods are ready.\n                  type: integer\n                observedGeneration:\n                  description: The metadata.generation that this status describes.\n                  type: integer\n                lastUpdateTime:\n                  description: When the status last changed. Optional.\n                  type: string\n                  format: date-time\n"
                },
                "isAtPrompt": true
              },
              {
                "atUs": 26380000,
                "input": {
                  "type": "write-file",
                  "machine": "workstation",
                  "path": "/root/website.yaml",
                  "text": "apiVersion: example.com/v1\nkind: Website\nmetadata:\n  name: hello\nspec:\n  message: Hello from my operator\n  replicas: 2\n"
                },
                "isAtPrompt": true
              },
              {
                "atUs": 26380000,
                "input": {
                  "type": "write-file",
                  "machine": "workstation",
                  "path": "/root/operator.ts",
                  "text": "import { Deployment, kube } from './kube.ts';\nimport { createQueue } from './queue.ts';\nimport { deploymentFor, Website } from './website.ts';\n\nasync function reconcile(name: string, namespace: string) {\n  const site = await kube.get(Website, name, namespace);\n  // A deleted Website needs no work: the garbage collector deletes what it owned.\n  if (!site || site.metadata.deletionTimestamp) return;\n  const desired = deploymentFor(site);\n  desired.metadata.ownerReferences = [\n    {\n      apiVersion: 'example.com/v1',\n      kind: 'Website',\n      name,\n      uid: site.metadata.uid!,\n      controller: true,\n    },\n  ];\n\n  const actual = await kube.get(Deployment, name, namespace);\n  // A patch that changes nothing isn't stored, so it triggers no watch event.\n  if (actual) await kube.patch(Deployment, actual, desired);\n  else await kube.create(Deployment, desired);\n\n  await kube.patchStatus(Website, site, {\n    readyReplicas: actual?.status?.readyReplicas ?? 0,\n    observedGeneration: site.metadata.generation,\n  });\n}\n\nconst enqueue = createQueue(reconcile);\n\nconst watches = [\n  kube.watch(Website, (_type, site) => enqueue(site)),\n  // A Deployment has its Website's name, so this queues the owner.\n  kube.watch(Deployment, (_type, deployment) => enqueue(deployment)),\n];\nawait Promise.all(watches);\n"
                },
                "isAtPrompt": true
              },
              {
                "atUs": 26380000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl apply -f website-crd.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl apply -f website-crd.yaml","code":0}]
              },
              {
                "atUs": 28430000,
                "input": {"type":"type","terminal":"workstation","text":"node operator.ts &\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"node operator.ts &","code":0}],
                "decisions": [["math-random/workstation","3633884976"]]
              },
              {
                "atUs": 54430000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl create -f website.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl create -f website.yaml","code":0}],
                "decisions": [
                  ["node/default/hello-69676ff86c-2j9s5","worker-1"],
                  ["node/default/hello-69676ff86c-ptjnz","worker-2"],
                  ["ip/default/hello-69676ff86c-ptjnz","10.244.1.2"],
                  ["ip/default/hello-69676ff86c-2j9s5","10.244.2.2"]
                ]
              }
            ],
            "seed": "stacked-1-2;revision=2;generation=9;decisions=[[\"etcd-leader\",\"cp-1\"],[\"lease/kube-scheduler\",\"cp-1\"],[\"lease/kube-controller-manager\",\"cp-1\"],[\"cidr/cp-1\",\"10.244.0.0/24\"],[\"node/kube-system/coredns-5f666556b4-jcqxw\",\"cp-1\"],[\"node/kube-system/coredns-5f666556b4-bxnx7\",\"cp-1\"],[\"ip/kube-system/coredns-5f666556b4-bxnx7\",\"10.244.0.2\"],[\"ip/kube-system/coredns-5f666556b4-jcqxw\",\"10.244.0.3\"],[\"backend-picks/cp-1\",\"1/351\"],[\"cidr/worker-2\",\"10.244.1.0/24\"],[\"cidr/worker-1\",\"10.244.2.0/24\"],[\"backend-picks/worker-2\",\"1/431\"],[\"backend-picks/worker-1\",\"1/412\"]]"
          }
        ]
      },
      {
        "frames": [
          {
            "atMs": 0,
            "patch": {
              "text": "**The operator turned your Website into a Deployment**, and Kubernetes started its 2 pods.",
              "speed": 1,
              "isGoalMet": false,
              "off": ["create"],
              "panels": [
                {
                  "atUs": 67981957,
                  "text": "**The operator turned your Website into a Deployment**, and Kubernetes started its 2 pods.",
                  "hosts": [
                    {"name":"lb","role":"balancer","isOn":true},
                    {"name":"cp-1","role":"control-plane","isOn":true},
                    {"name":"worker-1","role":"worker","isOn":true},
                    {"name":"worker-2","role":"worker","isOn":true}
                  ],
                  "components": [{"host":"cp-1","name":"kube-apiserver","status":"running"}],
                  "etcd": {"members":1,"available":1,"needed":1,"hasQuorum":true},
                  "backends": [],
                  "verdicts": {},
                  "pods": [
                    {"name":"hello","status":"Running","isReady":true,"isRunning":true,"restarts":0,"isNew":true,"node":"worker-1","ip":"10.244.2.2"},
                    {"name":"hello","status":"Running","isReady":true,"isRunning":true,"restarts":0,"isNew":true,"node":"worker-2","ip":"10.244.1.2"}
                  ],
                  "rules": [],
                  "wantedPods": 0,
                  "operator": {"name":"operator.ts","status":"running","website":{"name":"hello","desired":2},"deployment":{"name":"hello","desired":2,"ready":2}}
                }
              ]
            }
          },
          {
            "atMs": 1300,
            "patch": {"text":"**The operator finds the Deployment missing**, and creates it again.","panels":{"0":{"atUs":67984457,"operator":{"deployment":null}}}}
          },
          {"atMs":2600,"patch":{"off":["create","delete"],"panels":{"0":{"atUs":67989212,"pods":{"1":{"status":"Terminating","isReady":false,"isRunning":false}}}}}},
          {
            "atMs": 3900,
            "patch": {
              "panels": {
                "0": {
                  "atUs": 68005060,
                  "pods": [
                    {"name":"hello","status":"Terminating","isReady":false,"isRunning":false,"restarts":0,"isNew":true,"node":"worker-1","ip":"10.244.2.2"},
                    {"name":"hello","status":"Terminating","isReady":false,"isRunning":false,"restarts":0,"isNew":true,"node":"worker-2","ip":"10.244.1.2"},
                    {"name":"hello","status":"Pending","isReady":false,"isRunning":false,"restarts":0,"isNew":true,"node":"worker-1"},
                    {"name":"hello","status":"Pending","isReady":false,"isRunning":false,"restarts":0,"isNew":true}
                  ],
                  "operator": {"deployment":{"name":"hello","desired":2,"ready":0}}
                }
              }
            }
          },
          {"atMs":5200,"patch":{"panels":{"0":{"atUs":68009167,"pods":{"2":{"status":"ContainerCreating"},"3":{"node":"worker-2"}}}}}},
          {
            "atMs": 6500,
            "patch": {"panels":{"0":{"atUs":68030000,"text":"**The operator finds the Deployment missing**, and creates it again.","pods":{"3":{"status":"ContainerCreating"}}}}}
          },
          {
            "atMs": 6750,
            "patch": {
              "panels": {
                "0": {
                  "atUs": 68280000,
                  "pods": [
                    {"name":"hello","status":"ContainerCreating","isReady":false,"isRunning":false,"restarts":0,"isNew":true,"node":"worker-1"},
                    {"name":"hello","status":"ContainerCreating","isReady":false,"isRunning":false,"restarts":0,"isNew":true,"node":"worker-2"}
                  ]
                }
              }
            }
          },
          {"atMs":7250,"patch":{"panels":{"0":{"atUs":68780000,"pods":{"0":{"isRunning":true}}}}}},
          {
            "atMs": 7500,
            "patch": {
              "text": "**The operator put the Deployment back**, because the Website still asks for 2 pods.",
              "off": ["create"],
              "panels": {
                "0": {
                  "atUs": 69030000,
                  "text": "**The operator put the Deployment back**, because the Website still asks for 2 pods.",
                  "pods": {"0":{"status":"Running","isReady":true,"ip":"10.244.2.3"},"1":{"status":"Running","isReady":true,"isRunning":true,"ip":"10.244.1.3"}},
                  "operator": {"deployment":{"ready":2}}
                }
              }
            }
          }
        ],
        "requests": [
          {"atMs":0,"kind":"pods","hops":["you","lb/haproxy","cp-1/kube-apiserver"],"panel":0},
          {"atMs":1300,"kind":"pods","hops":["cp-1/kube-apiserver","lb/haproxy","workstation/operator.ts"],"panel":0},
          {"atMs":2600,"kind":"pods","hops":["workstation/operator.ts","lb/haproxy","cp-1/kube-apiserver"],"panel":0},
          {"atMs":3900,"kind":"pods","hops":["cp-1/kube-apiserver","lb/haproxy","worker-1/kubelet"],"panel":0},
          {"atMs":5200,"kind":"pods","hops":["cp-1/kube-apiserver","lb/haproxy","worker-2/kubelet"],"panel":0}
        ],
        "durationMs": 7750,
        "loop": [],
        "loopMs": 11000,
        "uses": [{"id":"create","atUs":54430000},{"id":"delete","atUs":67980000}],
        "runs": [
          {
            "endUs": 81030000,
            "record": [
              {
                "atUs": 26280000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl delete -f web.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl delete -f web.yaml","code":0}]
              },
              {
                "atUs": 26380000,
                "input": {
                  "type": "write-file",
                  "machine": "workstation",
                  "path": "/root/kube.ts",
                  "text": "// A small Kubernetes client. Each method is one HTTP request to `kubectl proxy`, which adds your\n// credentials. You don't need to change this file.\n\nexport interface Metadata {\n  name: string;\n  namespace?: string;\n  uid?: string;\n  resourceVersion?: string;\n  generation?: number;\n  deletionTimestamp?: string;\n  labels?: Record<string, string>;\n  annotations?: Record<string, string>;\n  ownerReferences?: OwnerReference[];\n}\n\nexport interface OwnerReference {\n  apiVersion: string;\n  kind: string;\n  name: string;\n  uid: string;\n  controller?: boolean;\n}\n\nexport interface KubeObject {\n  apiVersion?: string;\n  kind?: string;\n  metadata: Metadata;\n}\n\n// These interfaces list only the fields that the exercises use. Run `kubectl explain` for the rest.\nexport interface PodSpec {\n  nodeName?: string;\n  schedulerName?: string;\n  nodeSelector?: Record<string, string>;\n  tolerations?: { key?: string; operator?: string; value?: string; effect?: string }[];\n  containers: {\n    name: string;\n    image: string;\n    args?: string[];\n    resources?: { requests?: Record<string, string> };\n  }[];\n}\n\nexport interface Pod extends KubeObject {\n  spec: PodSpec;\n  status: { phase: string };\n}\n\nexport interface Node extends KubeObject {\n  spec: { unschedulable?: boolean; taints?: { key: string; value?: string; effect: string }[] };\n  status: { allocatable: Record<string, string>; conditions: { type: string; status: string }[] };\n}\n\nexport interface Deployment extends KubeObject {\n  spec: {\n    replicas: number;\n    selector: { matchLabels: Record<string, string> };\n    template: { metadata: { labels: Record<string, string> }; spec: PodSpec };\n  };\n  status?: { readyReplicas?: number };\n}\n\nexport interface Service extends KubeObject {\n  spec: { selector: Record<string, string>; ports: { port: number; targetPort?: number }[] };\n}\n\nexport interface ConfigMap extends KubeObject {\n  data?: Record<string, string>;\n}\n\n/** Where the API serves objects of type `T`. */\nexport interface Kind<T extends KubeObject> {\n  apiVersion: string;\n  kind: string;\n  plural: string;\n  namespaced: boolean;\n  /** Never set. It lets TypeScript infer what `list` and `get` return. */\n  type?: T;\n}\n\nexport function defineKind<T extends KubeObject>(\n  apiVersion: string,\n  kind: string,\n  plural: string,\n  { namespaced = true } = {},\n): Kind<T> {\n  return { apiVersion, kind, plural, namespaced };\n}\n\nexport const Pod = defineKind<Pod>('v1', 'Pod', 'pods');\nexport const Node = defineKind<Node>('v1', 'Node', 'nodes', { namespaced: false });\nexport const Service = defineKind<Service>('v1', 'Service', 'services');\nexport const ConfigMap = defineKind<ConfigMap>('v1', 'ConfigMap', 'configmaps');\nexport const Deployment = defineKind<Deployment>('apps/v1', 'Deployment', 'deployments');\n\n/** Narrows a list or a watch. Without a namespace, it covers all of them. */\nexport interface Filter {\n  namespace?: string;\n  labelSelector?: string;\n  fieldSelector?: string;\n}\n\nexport type EventType = 'ADDED' | 'MODIFIED' | 'DELETED';\n\n/** The API server refused a request. `code` is the HTTP status, such as 404 or 409. */\nexport class ApiError extends Error {\n  override name = 'ApiError';\n  code: number;\n\n  constructor(code: number, message: string) {\n    super(`${message} (HTTP ${code})`);\n    this.code = code;\n  }\n}\n\nexport const kube = {\n  async list<T extends KubeObject>(kind: Kind<T>, filter: Filter = {}): Promise<T[]> {\n    const { items } = await request<{ items: T[] }>('GET', listPath(kind, filter));\n    // Items in a list of a built-in kind don't repeat their type.\n    return items.map((item) => ({ apiVersion: kind.apiVersion, kind: kind.kind, ...item }));\n  },\n\n  /** Returns undefined if there is no such object. */\n  async get<T extends KubeObject>(kind: Kind<T>, name: string, namespace = 'default') {\n    try {\n      return await request<T>('GET', objectPath(kind, { metadata: { name, namespace } }));\n    } catch (error) {\n      if (error instanceof ApiError && error.code === 404) return undefined;\n      throw error;\n    }\n  },\n\n  /**\n   * Calls `handle` with ADDED for each existing object, and then for every change, one at a time.\n   * It reconnects by itself, but changes can be missed while it's disconnected.\n   */\n  async watch<T extends KubeObject>(\n    kind: Kind<T>,\n    handle: (type: EventType, object: T) => unknown,\n    filter: Filter = {},\n  ): Promise<void> {\n    for await (const { type, object } of events(kind, filter)) await handle(type, object);\n  },\n\n  create<T extends KubeObject>(kind: Kind<T>, object: T): Promise<T> {\n    const path = collectionPath(kind, object?.metadata?.namespace ?? 'default');\n    return request('POST', path, { apiVersion: kind.apiVersion, kind: kind.kind, ...object });\n  },\n\n  /** Sends a JSON merge patch: objects are merged, lists are replaced, and null removes a field. */\n  patch<T extends KubeObject>(kind: Kind<T>, object: KubeObject, patch: object): Promise<T> {\n    return request('PATCH', objectPath(kind, object), patch);\n  },\n\n  patchStatus<T extends KubeObject>(kind: Kind<T>, object: KubeObject, status: object): Promise<T> {\n    return request('PATCH', `${objectPath(kind, object)}/status`, { status });\n  },\n\n  async delete<T extends KubeObject>(kind: Kind<T>, object: KubeObject): Promise<void> {\n    await request('DELETE', objectPath(kind, object));\n  },\n\n  /** Assigns a pod to a node. It fails with 409 if the pod already has one. */\n  async bind(pod: Pod, nodeName: string): Promise<void> {\n    if (typeof nodeName !== 'string') {\n      throw new TypeError('kube.bind needs the name of a node, such as node.metadata.name');\n    }\n    await request('POST', `${objectPath(Pod, pod)}/binding`, {\n      apiVersion: 'v1',\n      kind: 'Binding',\n      metadata: { name: pod.metadata.name },\n      target: { kind: 'Node', name: nodeName },\n    });\n  },\n};\n\nconst server = process.env['KUBE_API'] ?? 'http://localhost:8001';\n// The API server records this name as the manager of the fields that the program writes.\nconst program = encodeURIComponent(process.argv[1]?.split(/[\\\\/]/).at(-1) ?? 'node');\n\nfunction collectionPath(kind: Kind<KubeObject>, namespace?: string): string {\n  if (typeof kind?.plural !== 'string') {\n    throw new TypeError('the first argument must be a kind from kube.ts, such as Pod or Node');\n  }\n  const root = kind.apiVersion.includes('/') ? '/apis' : '/api';\n  const scope = kind.namespaced && namespace ? `/namespaces/${namespace}` : '';\n  return `${root}/${kind.apiVersion}${scope}/${kind.plural}`;\n}\n\nfunction objectPath(kind: Kind<KubeObject>, object: KubeObject): string {\n  const collection = collectionPath(kind, object?.metadata?.namespace ?? 'default');\n  if (!object?.metadata?.name) {\n    throw new TypeError(`expected an object with metadata.name, but got ${JSON.stringify(object)}`);\n  }\n  return `${collection}/${object.metadata.name}`;\n}\n\nfunction listPath(kind: Kind<KubeObject>, filter: Filter, more: object = {}): string {\n  const { namespace, ...selectors } = filter;\n  const query = Object.entries({ ...selectors, ...more })\n    .filter(([, value]) => value)\n    .map(([key, value]) => `${key}=${encodeURIComponent(value)}`);\n  return collectionPath(kind, namespace) + (query.length > 0 ? `?${query.join('&')}` : '');\n}\n\nasync function send(method: string, path: string, body?: object): Promise<Response> {\n  const response = await fetch(server + path, {\n    method,\n    headers: {\n      'user-agent': `${program}/v1 (exercise)`,\n      'content-type': method === 'PATCH' ? 'application/merge-patch+json' : 'application/json',\n    },\n    ...(body && { body: JSON.stringify(body) }),\n  });\n  if (response.ok) return response;\n  const text = await response.text();\n  throw new ApiError(\n    response.status,\n    text.startsWith('{') ? JSON.parse(text).message : text.trim(),\n  );\n}\n\nasync function request<T>(method: string, path: string, body?: object): Promise<T> {\n  const response = await send(method, path, body);\n  return (await response.json()) as T;\n}\n\n/** A watch is one long response with a line of JSON for each event. */\nasync function* events<T extends KubeObject>(\n  kind: Kind<T>,\n  filter: Filter,\n): AsyncGenerator<{ type: EventType; object: T }> {\n  let resourceVersion: string | undefined;\n  for (;;) {\n    const path = listPath(kind, filter, { watch: true, resourceVersion });\n    try {\n      for await (const line of lines(await send('GET', path))) {\n        const event = JSON.parse(line);\n        // After an error, such as an expired resourceVersion, start again from the current state.\n        resourceVersion = event.object.metadata?.resourceVersion;\n        if (event.type === 'ERROR') break;\n        yield event;\n      }\n    } catch (error) {\n      if (error instanceof ApiError && error.code === 410) resourceVersion = undefined;\n      else if (error instanceof ApiError && error.code < 429) throw error;\n      console.error(`The watch on ${kind.plural} failed and will be retried: ${error}`);\n    }\n    await new Promise((resolve) => setTimeout(resolve, 1000));\n  }\n}\n\nasync function* lines(response: Response): AsyncGenerator<string> {\n  const decoder = new TextDecoder();\n  let rest = '';\n  for await (const chunk of response.body as unknown as AsyncIterable<Uint8Array>) {\n    const complete = (rest + decoder.decode(chunk, { stream: true })).split('\\n');\n    rest = complete.pop() ?? '';\n    yield* complete.filter(Boolean);\n  }\n}\n"
                },
                "isAtPrompt": true
              },
              {
                "atUs": 26380000,
                "input": {
                  "type": "write-file",
                  "machine": "workstation",
                  "path": "/root/queue.ts",
                  "text": "// A small work queue. You don't need to change this file.\nimport type { KubeObject } from './kube.ts';\n\n/** Limits how fast a bug can send requests. */\nconst PAUSE_MS = 100;\nconst RETRY_MS = 2000;\n\n/**\n * Returns a function that queues an object's name. `reconcile` runs for one name at a time, and\n * again later if it throws. A name that's already waiting isn't added twice.\n */\nexport function createQueue(reconcile: (name: string, namespace: string) => Promise<unknown>) {\n  const waiting = new Set<string>();\n  let isWorking = false;\n\n  async function add(key: string) {\n    waiting.add(key);\n    if (isWorking) return;\n    isWorking = true;\n    // A Set's iterator also visits the keys that are added along the way.\n    for (const next of waiting) {\n      waiting.delete(next);\n      const [namespace = '', name = ''] = next.split('/');\n      try {\n        await reconcile(name, namespace);\n      } catch (error) {\n        console.error(`Reconciling ${name} failed and will be retried:`, error);\n        setTimeout(() => add(next), RETRY_MS);\n      }\n      await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));\n    }\n    isWorking = false;\n  }\n\n  return ({ metadata }: KubeObject): void => void add(`${metadata.namespace}/${metadata.name}`);\n}\n"
                },
                "isAtPrompt": true
              },
              {
                "atUs": 26380000,
                "input": {
                  "type": "write-file",
                  "machine": "workstation",
                  "path": "/root/website.ts",
                  "text": "// The TypeScript side of website-crd.yaml. You don't need to change this file.\nimport { defineKind, type Deployment, type KubeObject } from './kube.ts';\n\nexport interface Website extends KubeObject {\n  spec: { message: string; replicas: number };\n  status?: { readyReplicas?: number; observedGeneration?: number; lastUpdateTime?: string };\n}\n\nexport const Website = defineKind<Website>('example.com/v1', 'Website', 'websites');\n\n/** The Deployment that a Website should have. Its pods serve the message on port 5678. */\nexport function deploymentFor({ metadata, spec }: Website): Deployment {\n  const { name, namespace = 'default' } = metadata;\n  const labels = { app: name };\n  const container = { name: 'web', image: 'hashicorp/http-echo', args: [`-text=${spec.message}`] };\n  return {\n    metadata: { name, namespace, labels },\n    spec: {\n      replicas: spec.replicas,\n      selector: { matchLabels: labels },\n      template: { metadata: { labels }, spec: { containers: [container] } },\n    },\n  };\n}\n"
                },
                "isAtPrompt": true
              },
              {
                "atUs": 26380000,
                "input": {
                  "type": "write-file",
                  "machine": "workstation",
                  "path": "/root/website-crd.yaml",
                  "text": "apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata:\n  name: websites.example.com\nspec:\n  group: example.com\n  scope: Namespaced\n  names:\n    kind: Website\n    plural: websites\n    shortNames: [site]\n  versions:\n    - name: v1\n      served: true\n      storage: true\n      subresources:\n        status: {}\n      additionalPrinterColumns:\n        - { name: Replicas, type: integer, jsonPath: .spec.replicas }\n        - { name: Ready, type: integer, jsonPath: .status.readyReplicas }\n        - { name: Message, type: string, jsonPath: .spec.message }\n        - { name: Age, type: date, jsonPath: .metadata.creationTimestamp }\n      schema:\n        openAPIV3Schema:\n          description: A web server that answers every request with one message.\n          type: object\n          required: [spec]\n          properties:\n            spec:\n              description: The desired state, written by the user.\n              type: object\n              required: [message]\n              properties:\n                message:\n                  description: The text to serve.\n                  type: string\n                  minLength: 1\n                replicas:\n                  description: How many pods to run.\n                  type: integer\n                  minimum: 0\n                  maximum: 5\n                  default: 1\n            status:\n              description: The observed state, written by the operator.\n              type: object\n              properties:\n                readyReplicas:\n                  description: How many pods are ready.\n                  type: integer\n                observedGeneration:\n                  description: The metadata.generation that this status describes.\n                  type: integer\n                lastUpdateTime:\n                  description: When the status last changed. Optional.\n                  type: string\n                  format: date-time\n"
                },
                "isAtPrompt": true
              },
              {
                "atUs": 26380000,
                "input": {
                  "type": "write-file",
                  "machine": "workstation",
                  "path": "/root/website.yaml",
                  "text": "apiVersion: example.com/v1\nkind: Website\nmetadata:\n  name: hello\nspec:\n  message: Hello from my operator\n  replicas: 2\n"
                },
                "isAtPrompt": true
              },
              {
                "atUs": 26380000,
                "input": {
                  "type": "write-file",
                  "machine": "workstation",
                  "path": "/root/operator.ts",
                  "text": "import { Deployment, kube } from './kube.ts';\nimport { createQueue } from './queue.ts';\nimport { deploymentFor, Website } from './website.ts';\n\nasync function reconcile(name: string, namespace: string) {\n  const site = await kube.get(Website, name, namespace);\n  // A deleted Website needs no work: the garbage collector deletes what it owned.\n  if (!site || site.metadata.deletionTimestamp) return;\n  const desired = deploymentFor(site);\n  desired.metadata.ownerReferences = [\n    {\n      apiVersion: 'example.com/v1',\n      kind: 'Website',\n      name,\n      uid: site.metadata.uid!,\n      controller: true,\n    },\n  ];\n\n  const actual = await kube.get(Deployment, name, namespace);\n  // A patch that changes nothing isn't stored, so it triggers no watch event.\n  if (actual) await kube.patch(Deployment, actual, desired);\n  else await kube.create(Deployment, desired);\n\n  await kube.patchStatus(Website, site, {\n    readyReplicas: actual?.status?.readyReplicas ?? 0,\n    observedGeneration: site.metadata.generation,\n  });\n}\n\nconst enqueue = createQueue(reconcile);\n\nconst watches = [\n  kube.watch(Website, (_type, site) => enqueue(site)),\n  // A Deployment has its Website's name, so this queues the owner.\n  kube.watch(Deployment, (_type, deployment) => enqueue(deployment)),\n];\nawait Promise.all(watches);\n"
                },
                "isAtPrompt": true
              },
              {
                "atUs": 26380000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl apply -f website-crd.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl apply -f website-crd.yaml","code":0}]
              },
              {
                "atUs": 28430000,
                "input": {"type":"type","terminal":"workstation","text":"node operator.ts &\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"node operator.ts &","code":0}],
                "decisions": [["math-random/workstation","3633884976"]]
              },
              {
                "atUs": 54430000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl create -f website.yaml\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl create -f website.yaml","code":0}],
                "decisions": [
                  ["node/default/hello-69676ff86c-2j9s5","worker-1"],
                  ["node/default/hello-69676ff86c-ptjnz","worker-2"],
                  ["ip/default/hello-69676ff86c-ptjnz","10.244.1.2"],
                  ["ip/default/hello-69676ff86c-2j9s5","10.244.2.2"]
                ]
              },
              {
                "atUs": 67980000,
                "input": {"type":"type","terminal":"workstation","text":"kubectl delete deployment hello --wait=false\r"},
                "isAtPrompt": true,
                "results": [{"machine":"workstation","line":"kubectl delete deployment hello --wait=false","code":0}],
                "decisions": [
                  ["node/default/hello-69676ff86c-smv69","worker-1"],
                  ["node/default/hello-69676ff86c-99tj8","worker-2"],
                  ["ip/default/hello-69676ff86c-smv69","10.244.2.3"],
                  ["ip/default/hello-69676ff86c-99tj8","10.244.1.3"]
                ]
              }
            ],
            "seed": "stacked-1-2;revision=2;generation=9;decisions=[[\"etcd-leader\",\"cp-1\"],[\"lease/kube-scheduler\",\"cp-1\"],[\"lease/kube-controller-manager\",\"cp-1\"],[\"cidr/cp-1\",\"10.244.0.0/24\"],[\"node/kube-system/coredns-5f666556b4-jcqxw\",\"cp-1\"],[\"node/kube-system/coredns-5f666556b4-bxnx7\",\"cp-1\"],[\"ip/kube-system/coredns-5f666556b4-bxnx7\",\"10.244.0.2\"],[\"ip/kube-system/coredns-5f666556b4-jcqxw\",\"10.244.0.3\"],[\"backend-picks/cp-1\",\"1/351\"],[\"cidr/worker-2\",\"10.244.1.0/24\"],[\"cidr/worker-1\",\"10.244.2.0/24\"],[\"backend-picks/worker-2\",\"1/431\"],[\"backend-picks/worker-1\",\"1/412\"]]"
          }
        ]
      }
    ]
  }
