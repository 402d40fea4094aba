import { metricsServerManifest } from '../../lessons/kit/manifests/metrics-server.ts';
import { stackedTopology, withFiles } from '../../topology/spec.ts';
import type { Cause, Change, Incident } from '../incident.ts';
import { holds } from '../lines/objects.ts';

const METRICS = 'apiservice v1beta1.metrics.k8s.io';
const ADAPTER = 'apiservice v1beta1.custom.metrics.k8s.io';
const SERVER = 'deployment/metrics-server -n kube-system';

const adapter = `apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata:
  name: v1beta1.custom.metrics.k8s.io
  labels: {app.kubernetes.io/name: queue-metrics-adapter}
spec:
  group: custom.metrics.k8s.io
  version: v1beta1
  service: {name: queue-metrics-adapter, namespace: autoscaling-trial}
  insecureSkipTLSVerify: true
  groupPriorityMinimum: 100
  versionPriority: 100
`;

const jobs: readonly Change[] = [
  'sleep 15',
  {
    run:
      'for job in 4171 4172 4173; do kubectl create namespace ci-$job && ' +
      'kubectl delete namespace ci-$job --wait=false; done',
    note: 'Three CI jobs finish and delete their namespaces.',
  },
];

const forceDeletion =
  'for job in 4171 4172 4173; do ' +
  "kubectl get namespace ci-$job -o json | jq '.spec.finalizers = []' > namespace.json; " +
  'kubectl replace --raw /api/v1/namespaces/ci-$job/finalize -f namespace.json; done';

const awaitDeletion = 'kubectl wait --for=delete namespace ci-4171 ci-4172 ci-4173 --timeout=3m';

const WHY_IT_WAITS =
  'Before it releases a namespace, the namespace controller uses discovery to list every ' +
  'resource type that could have objects in it. While one API group is unavailable, it can’t ' +
  'prove that the namespace is empty, so it keeps the finalizer and retries. That affects every ' +
  'namespace, including those that never used the API.';

const shared = {
  pageAfterSeconds: 60,
  impact: { customers: 'none', api: 'none' },
} as const;

const leftoverApiService: Cause = {
  ...shared,
  id: 'leftover-api-service',
  title: 'An uninstalled add-on left its APIService behind',
  inject: [
    {
      run: `kubectl create -f - <<'END'\n${adapter}END`,
      note:
        'A trial of a custom metrics adapter ends. Its Deployment, Service and namespace are ' +
        'removed, but its APIService isn’t.',
    },
    ...jobs,
  ],
  hints: [
    'The namespaces are empty. Their conditions say what the namespace controller is waiting for.',
    'Find out which server is supposed to serve the API group that the condition names.',
    'APIService `v1beta1.custom.metrics.k8s.io` points to a Service that no longer exists.',
  ],
  evidence: [
    {
      run: 'kubectl describe namespace ci-4171',
      shows: 'stale GroupVersion discovery: custom.metrics.k8s.io/v1beta1',
      note: 'Nothing is left in the namespace, but discovery fails for one API group.',
    },
    {
      run: 'kubectl get apiservices',
      shows: 'False (ServiceNotFound)',
      note: 'That group’s APIService points to a Service in `autoscaling-trial`.',
    },
    {
      run: 'kubectl get namespace autoscaling-trial',
      shows: 'not found',
      note: 'The whole namespace is gone, so the add-on was removed on purpose.',
    },
  ],
  explanation:
    'An APIService is cluster-scoped, so it outlived the namespace of the adapter that it ' +
    'registered. The API server kept listing the group, and marked it as stale.\n\n' +
    WHY_IT_WAITS,
  highlight: ['kube-apiserver'],
  fix: [`kubectl delete ${ADAPTER}`, awaitDeletion],
  shortcuts: [
    {
      when: holds('apiservices', 'any(.items[].spec; .group == "custom.metrics.k8s.io")'),
      reason:
        'The cluster still registers `custom.metrics.k8s.io`, although nothing serves it. ' +
        'Remove the APIService instead of making it look available.',
    },
  ],
  prevention:
    'Uninstall an add-on with the tool or manifest that installed it, so that its ' +
    'cluster-scoped objects go too. Alert on `aggregator_unavailable_apiservice`.',
  source: {
    title: 'Kubernetes issue 60807: deleting namespace stuck at “Terminating” state',
    url: 'https://github.com/kubernetes/kubernetes/issues/60807',
  },
  wrongFixes: [
    { run: [forceDeletion], verdict: 'failed', says: 'The next namespace' },
    {
      run: [`kubectl patch ${ADAPTER} -p 'spec: {service: null, insecureSkipTLSVerify: null}'`],
      verdict: 'refused',
      says: 'making it look available',
    },
  ],
};

const lostRoleBinding: Cause = {
  ...shared,
  id: 'metrics-server-down',
  title: 'metrics-server couldn’t start after its RoleBinding was deleted',
  inject: [
    {
      run: 'kubectl delete rolebinding metrics-server-front-proxy -n kube-system',
      note: 'An RBAC cleanup deletes one of metrics-server’s bindings. The running pod carries on.',
    },
    {
      run: 'kubectl delete pods -n kube-system -l k8s-app=metrics-server',
      note: 'The metrics-server pod is replaced, and the new one crashes at startup.',
    },
    ...jobs,
  ],
  hints: [
    'The namespaces are empty. Their conditions say what the namespace controller is waiting for.',
    'Follow the unavailable APIService to its pods, and read their logs.',
    'metrics-server isn’t allowed to read the ConfigMap `extension-apiserver-authentication`.',
  ],
  evidence: [
    {
      run: 'kubectl describe namespace ci-4171',
      shows: 'stale GroupVersion discovery: metrics.k8s.io/v1beta1',
      note: 'Nothing is left in the namespace, but discovery fails for the Metrics API.',
    },
    {
      run: `kubectl get ${METRICS}`,
      shows: 'False (MissingEndpoints)',
      note: 'The metrics-server Service has no ready pod.',
    },
    {
      run: `kubectl logs ${SERVER}`,
      shows: 'cannot get resource "configmaps"',
      note: 'It crashes because it’s not allowed to read a ConfigMap.',
    },
    {
      run: 'kubectl diff -f metrics-server.yaml',
      shows: 'metrics-server-front-proxy',
      note: 'The manifest has a RoleBinding that the cluster lacks.',
    },
  ],
  explanation:
    'An aggregated API server reads the front proxy’s CA from a ConfigMap when it starts. ' +
    'Without the RoleBinding, the next metrics-server pod crashed, and its APIService became ' +
    'unavailable.\n\n' +
    WHY_IT_WAITS,
  view: 'workloads',
  highlight: ['Deployment/metrics-server'],
  fix: [
    'kubectl apply -f metrics-server.yaml',
    'kubectl delete pods -n kube-system -l k8s-app=metrics-server',
    awaitDeletion,
  ],
  otherFixes: [
    [
      'kubectl create rolebinding metrics-server-auth-reader -n kube-system ' +
        '--role=extension-apiserver-authentication-reader ' +
        '--serviceaccount=kube-system:metrics-server',
    ],
  ],
  prevention:
    'Alert on `aggregator_unavailable_apiservice`, because an add-on that looks optional can ' +
    'block the whole cluster’s cleanup. After you remove a permission, check the workload with ' +
    '`kubectl rollout restart`, which keeps the old pod until a new one is ready. Some ' +
    'permissions are only needed at startup.',
  wrongFixes: [{ run: [`kubectl delete ${METRICS}`], verdict: 'failed', says: '`kubectl top`' }],
};

export const incident: Incident = {
  title: 'Every CI job hangs during cleanup',
  ticket:
    'Each CI job runs its tests in a namespace of its own and deletes it at the end. The tests ' +
    'still pass, but `kubectl delete namespace` never returns, so every job times out and no ' +
    'pull request can merge.\n\n' +
    'Get the cleanup working again, for the stuck jobs and for the next one. Every add-on ' +
    'that’s installed must work when you finish. The platform team keeps its manifests under ' +
    '`/root` on `workstation`.',
  symptom: ['namespaces'],
  difficulty: 'medium',
  components: ['kube-apiserver', 'kube-controller-manager'],
  assumes: ['apiserver', 'rollouts', 'webhooks'],
  topology: withFiles(stackedTopology(1, 2), {
    '/root/metrics-server.yaml': metricsServerManifest,
  }),
  setup: [
    'kubectl apply -f metrics-server.yaml',
    `kubectl wait --for=condition=Available ${METRICS} --timeout=3m`,
  ],
  expectations: [
    {
      run: holds('namespaces', 'all(.items[]; .status.phase != "Terminating")'),
      otherwise: 'A namespace is still `Terminating`.',
    },
    {
      run: holds('apiservices', 'all(.items[]; .status.conditions[0].status == "True")'),
      otherwise: 'The next namespace that CI deletes would get stuck too.',
    },
    {
      run: 'kubectl top nodes',
      otherwise: 'Every add-on must work when you finish, but `kubectl top` fails.',
    },
  ],
  chapter: { title: 'Admission webhooks and aggregated APIs', url: '/webhooks/' },
  source: {
    title: 'k3s issue 5946: deleting a namespace freezes while metrics-server is unreachable',
    url: 'https://github.com/k3s-io/k3s/issues/5946',
  },
  causes: [leftoverApiService, lostRoleBinding],
};
