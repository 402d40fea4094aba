/**
 * Manifests for the clients in cluster/images/api-clients/, shared by lessons and incidents. They
 * are sized for `withListCost(stackedTopology(3, 2))`.
 */

export const AGENT_NAMESPACE = 'monitoring';

/** With these, one agent keeps an API server busy, and two overload it. */
export const FLOOD_ARGS = ['--interval=2s', '--concurrency=16'];

/** The fix: each agent lists only the pods on its own node. */
export const OWN_NODE_ARG = '--field-selector=spec.nodeName=$(NODE_NAME)';

function podReader(name: string, namespace: string): string {
  return `\
apiVersion: v1
kind: Namespace
metadata:
  name: ${namespace}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: ${name}
  namespace: ${namespace}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: ${name}
rules:
- apiGroups: [""]
  resources: [pods]
  verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: ${name}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: ${name}}
subjects:
- {kind: ServiceAccount, name: ${name}, namespace: ${namespace}}
`;
}

/**
 * The DaemonSet `node-agent` with its namespace and RBAC. It runs on control plane nodes too, and
 * its priority keeps the kubelet from evicting it when the API server uses up their memory.
 */
export function nodeAgentManifest(args: readonly string[] = FLOOD_ARGS): string {
  return `\
${podReader('node-agent', AGENT_NAMESPACE)}---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: node-agent
  namespace: ${AGENT_NAMESPACE}
spec:
  selector:
    matchLabels: {app: node-agent}
  updateStrategy:
    rollingUpdate: {maxUnavailable: 100%}
  template:
    metadata:
      labels: {app: node-agent}
    spec:
      serviceAccountName: node-agent
      priorityClassName: system-node-critical
      tolerations:
      - operator: Exists
      containers:
      - name: agent
        image: registry.example.com/node-agent:2.0
        env:
        - name: NODE_NAME
          valueFrom:
            fieldRef: {fieldPath: spec.nodeName}
        args:
${args.map((arg) => `        - ${arg}\n`).join('')}`;
}

/**
 * A small priority level, and a FlowSchema that sends a ServiceAccount's requests to it. Without
 * `borrowingLimitPercent`, the level would borrow the seats that the others aren't using.
 */
export function containmentManifest(name = 'node-agent', namespace = AGENT_NAMESPACE): string {
  return `\
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: PriorityLevelConfiguration
metadata:
  name: ${name}
spec:
  type: Limited
  limited:
    nominalConcurrencyShares: 1
    borrowingLimitPercent: 0
    limitResponse:
      type: Queue
      queuing: {queues: 1, handSize: 1, queueLengthLimit: 5}
---
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: FlowSchema
metadata:
  name: ${name}
spec:
  matchingPrecedence: 1000
  priorityLevelConfiguration:
    name: ${name}
  rules:
  - subjects:
    - kind: ServiceAccount
      serviceAccount: {name: ${name}, namespace: ${namespace}}
    resourceRules:
    - apiGroups: ["*"]
      resources: ["*"]
      verbs: ["*"]
      namespaces: ["*"]
      clusterScope: true
`;
}

export interface PodReporterOptions {
  /** 1.1 has the hot loop. */
  readonly version?: '1.0' | '1.1';
  /** The number of ConfigMaps, and of workers. The hot loop has this many lists in flight. */
  readonly reports?: number;
  readonly namespace?: string;
}

/** The Deployment `pod-reporter` with its namespace, RBAC and ConfigMaps. */
export function podReporterManifest(options: PodReporterOptions = {}): string {
  const { version = '1.1', reports = 8, namespace = 'reports' } = options;
  const configMaps = Array.from(
    { length: reports },
    (_, at) => `\
apiVersion: v1
kind: ConfigMap
metadata:
  name: report-${at + 1}
  namespace: ${namespace}
  labels: {example.com/report: pods}
---
`,
  );
  return `\
${podReader('pod-reporter', namespace)}---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: pod-reporter
  namespace: ${namespace}
rules:
- apiGroups: [""]
  resources: [configmaps]
  verbs: [list, watch, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: pod-reporter
  namespace: ${namespace}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: pod-reporter}
subjects:
- {kind: ServiceAccount, name: pod-reporter, namespace: ${namespace}}
---
${configMaps.join('')}apiVersion: apps/v1
kind: Deployment
metadata:
  name: pod-reporter
  namespace: ${namespace}
spec:
  selector:
    matchLabels: {app: pod-reporter}
  template:
    metadata:
      labels: {app: pod-reporter}
    spec:
      serviceAccountName: pod-reporter
      containers:
      - name: controller
        image: registry.example.com/pod-reporter:${version}
        args:
        - --workers=${reports}
`;
}
