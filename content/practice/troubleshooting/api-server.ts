import type { Problem } from './problem.ts';

/** Registers the Metrics API without installing the server behind it. */
const registerMetricsApi =
  "printf 'apiVersion: apiregistration.k8s.io/v1\\nkind: APIService\\nmetadata: {name: " +
  'v1beta1.metrics.k8s.io}\\nspec: {group: metrics.k8s.io, version: v1beta1, service: {name: ' +
  "metrics-server, namespace: kube-system}, groupPriorityMinimum: 100, versionPriority: 100}\\n' " +
  '| kubectl create -f -';

export const apiServerProblems: readonly Problem[] = [
  {
    id: 'localhost-8080',
    title: 'The connection to the server localhost:8080 was refused',
    topology: 'stacked-1-2',
    setup: ['mv ~/.kube/config ~/.kube/config.bak'],
    command: 'kubectl get nodes',
    message:
      'The connection to the server localhost:8080 was refused - did you specify the ' +
      'right host or port?',
  },
  {
    id: 'port-6443-refused',
    title: 'The connection to the server on port 6443 was refused',
    topology: 'stacked-1-2',
    setup: ['ssh cp-1 mv /etc/kubernetes/manifests/kube-apiserver.yaml /opt/', 'sleep 30'],
    command: 'kubectl --server=https://cp-1:6443 get nodes',
    message:
      'The connection to the server cp-1:6443 was refused - did you specify the right ' +
      'host or port?',
  },
  {
    id: 'server-eof',
    title: 'Unable to connect to the server: EOF',
    topology: 'stacked-1-2',
    setup: ['ssh cp-1 mv /etc/kubernetes/manifests/kube-apiserver.yaml /opt/', 'sleep 30'],
    command: 'kubectl get nodes',
    message: 'Unable to connect to the server: EOF',
  },
  {
    id: 'slow-api',
    title: 'kubectl is slow, or TLS handshake timeout',
    topology: 'stacked-1-2',
    // Requests cost nothing in a playground, so a paused process stands in for an overloaded one.
    setup: ['ssh cp-1 pkill -STOP kube-apiserver # as if it were starved of CPU'],
    command: 'kubectl --server=https://cp-1:6443 get --raw /readyz',
    message: 'Unable to connect to the server: net/http: TLS handshake timeout',
  },
  {
    id: 'api-server-restarts',
    title: 'kube-apiserver keeps restarting',
    topology: 'stacked-1-2',
    setup: ['ssh cp-1 pkill -KILL kube-apiserver # as the OOM killer would', 'sleep 45'],
    command: 'kubectl -n kube-system describe pod kube-apiserver-cp-1 | grep -A3 "Last State"',
    message: 'Last State: Terminated … Exit Code: 137',
  },
  {
    id: 'unknown-authority',
    title: 'x509: certificate signed by unknown authority',
    topology: 'stacked-1-2',
    setup: ['ssh cp-1 cat /etc/kubernetes/pki/etcd/ca.crt > other-ca.crt'],
    command: 'kubectl --certificate-authority=other-ca.crt get nodes',
    message:
      'Unable to connect to the server: tls: failed to verify certificate: x509: ' +
      'certificate signed by unknown authority',
  },
  {
    id: 'certificate-expired',
    title: 'x509: certificate has expired or is not yet valid',
    topology: 'stacked-1-2',
    // A certificate that lasts one minute stands in for waiting a year.
    setup: [
      "kubectl -n kube-system get cm kubeadm-config -o jsonpath='{.data.ClusterConfiguration}' | " +
        "sed 's/^certificateValidityPeriod:.*/certificateValidityPeriod: 1m/' | " +
        "ssh cp-1 'cat > short.yaml'",
      'ssh cp-1 kubeadm certs renew apiserver --config short.yaml',
      'sleep 90',
    ],
    command: 'kubectl get nodes',
    message:
      'Unable to connect to the server: tls: failed to verify certificate: x509: ' +
      'certificate has expired or is not yet valid: current time … is after …',
  },
  {
    id: 'unauthorized',
    title: 'You must be logged in to the server (Unauthorized)',
    topology: 'stacked-1-2',
    setup: [
      "sed -i '/client-key-data/d; s/client-certificate-data:.*/token: expired/' ~/.kube/config",
    ],
    command: 'kubectl get nodes',
    message: 'error: You must be logged in to the server (Unauthorized)',
  },
  {
    id: 'forbidden',
    title: 'Error from server (Forbidden)',
    topology: 'stacked-1-2',
    setup: ['kubectl create serviceaccount ci'],
    command: 'kubectl get pods --as=system:serviceaccount:default:ci',
    message:
      'Error from server (Forbidden): pods is forbidden: User ' +
      '"system:serviceaccount:default:ci" cannot list resource "pods" in API group "" ' +
      'in the namespace "default"',
  },
  {
    id: 'too-many-requests',
    title: 'Error from server (TooManyRequests)',
    topology: 'stacked-1-2',
    setup: [
      'kubectl annotate --overwrite prioritylevelconfiguration workload-low ' +
        'apf.kubernetes.io/autoupdate-spec=false',
      'kubectl patch prioritylevelconfiguration workload-low -p ' +
        "'spec: {limited: {nominalConcurrencyShares: 0, borrowingLimitPercent: 0}}'",
    ],
    command: "kubectl get --raw '/api/v1/pods?timeout=1s' --as=system:serviceaccount:default:ci",
    message:
      'Error from server (TooManyRequests): the server has received too many requests and has ' +
      'asked us to try again later',
  },
  {
    id: 'conflict',
    title: 'the object has been modified',
    topology: 'stacked-1-2',
    setup: [
      'kubectl create configmap settings',
      'kubectl get configmap settings -o yaml > settings.yaml',
      'kubectl label configmap settings team=sales',
    ],
    command: 'kubectl replace -f settings.yaml',
    message:
      'Error from server (Conflict): … Operation cannot be fulfilled on configmaps ' +
      '"settings": the object has been modified; please apply your changes to the ' +
      'latest version and try again',
  },
  {
    id: 'field-is-immutable',
    title: 'field is immutable',
    topology: 'stacked-1-2',
    setup: ['kubectl create deployment shop --image=nginx'],
    command:
      "kubectl patch deployment shop -p 'spec: {selector: {matchLabels: {tier: " +
      "front}}, template: {metadata: {labels: {tier: front}}}}'",
    message:
      'The Deployment "shop" is invalid: spec.selector: Invalid value: …: field is immutable',
  },
  {
    id: 'no-matches-for-kind',
    title: 'no matches for kind in version',
    topology: 'stacked-1-2',
    setup: [
      'kubectl create deployment shop --image=nginx --dry-run=client -o yaml > shop.yaml',
      'sed -i s,apps/v1,extensions/v1beta1, shop.yaml',
    ],
    command: 'kubectl apply -f shop.yaml',
    message:
      '… no matches for kind "Deployment" in version "extensions/v1beta1"\n' +
      'ensure CRDs are installed first',
  },
  {
    id: 'namespace-terminating',
    title: 'Namespace stuck in Terminating',
    topology: 'stacked-1-2',
    setup: [
      'kubectl create namespace old',
      'kubectl -n old create configmap data',
      "kubectl -n old patch configmap data -p 'metadata: {finalizers: [example.com/backup]}'",
      'kubectl delete namespace old --wait=false',
      'sleep 15',
    ],
    command: 'kubectl get namespace old -o yaml | grep -A1 remaining:',
    message:
      'Some content in the namespace has finalizers remaining: example.com/backup in 1 ' +
      'resource instances',
  },
  {
    id: 'stale-discovery',
    title: 'unable to retrieve the complete list of server APIs',
    topology: 'stacked-1-2',
    setup: [
      registerMetricsApi,
      'kubectl create namespace old',
      'kubectl delete namespace old --wait=false',
      'sleep 15',
    ],
    command: "kubectl get namespace old -o yaml | grep -A2 'Discovery failed'",
    message:
      'Discovery failed for some groups, 1 failing: unable to retrieve the complete list of ' +
      'server APIs: metrics.k8s.io/v1beta1: stale GroupVersion discovery: metrics.k8s.io/v1beta1',
  },
  {
    id: 'metrics-api-not-available',
    title: 'Metrics API not available',
    topology: 'stacked-1-2',
    setup: [registerMetricsApi, 'sleep 2', 'kubectl get apiservice v1beta1.metrics.k8s.io'],
    command: 'kubectl top nodes',
    message: 'error: Metrics API not available',
  },
];
