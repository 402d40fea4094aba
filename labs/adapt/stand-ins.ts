/* Writes the setup commands that create a stand-in for an object that a runbook assumes. */
import { stringify } from 'yaml';
import type { Assumed } from './assumptions.ts';

/** No registry has it, so `placeholders on` supplies it. */
export const STAND_IN_IMAGE = 'registry.example/stand-in';
const WORKLOAD_KINDS = new Map(
  ['Deployment', 'StatefulSet', 'DaemonSet', 'ReplicaSet'].map((one) => [one.toLowerCase(), one]),
);
const CERTIFICATE = '"$(ssh cp-1 cat /etc/kubernetes/pki/ca.crt)"';
const VOLUME = { accessModes: ['ReadWriteOnce'] };

/** Empty for a kind that nothing could stand in for, such as a node. */
export function formatStandIn(assumed: Assumed): string[] {
  const { kind, name, namespace } = assumed;
  if (kind === 'namespace') return [`kubectl create namespace ${name}`];
  if (kind === 'context') {
    return [`kubectl config set-context ${name} --cluster=kubernetes --user=kubernetes-admin`];
  }
  const kubectl = namespace === 'default' ? 'kubectl' : `kubectl -n ${namespace}`;
  const creation = formatCreation(assumed);
  const object = makeObject(assumed);
  if (creation === undefined && object === undefined) return [];
  const commands = [creation ?? `apply -f - <<'EOF'\n${formatObject(name, object!)}\nEOF`];
  if (/^(?:deployment|statefulset|daemonset)$/.test(kind)) {
    for (let revision = 2; revision <= assumed.revisions; revision++) {
      commands.push(`rollout status ${kind}/${name}`, `set env ${kind}/${name} REV=${revision}`);
    }
  }
  return commands.map((command) => `${kubectl} ${command}`);
}

/** Makes the containers exit once, so that `kubectl logs --previous` has something to show. */
export function formatRestart({ containers, kind, namespace, restarted }: Assumed): string[] {
  if (!restarted || !/^(?:pod|deployment|statefulset|daemonset)$/.test(kind)) return [];
  const options = containers.size > 1 ? [...containers].map((name) => ` -c ${name}`) : [''];
  const exec = `kubectl -n ${namespace} exec ${restarted}`;
  return ['sleep 20', ...options.map((option) => `${exec}${option} -- kill 1 || true`)];
}

/** The arguments of a kubectl command that creates it, if one can. */
function formatCreation(assumed: Assumed): string | undefined {
  const { containers, keys, kind, labels, name, ports } = assumed;
  const image = `--image=${STAND_IN_IMAGE}`;
  const data = [...keys]
    .map((key) => ` --from-literal=${key}=${key.endsWith('.crt') ? CERTIFICATE : 'sample'}`)
    .join('');
  const tcp = (ports.size > 0 ? [...ports] : [80]).join();
  const hasOwnLabels = [...labels].some(([key, value]) => key !== 'app' || value !== name);
  const isPlain = containers.size === 0 && ports.size < 2 && !hasOwnLabels;
  const port = ports.size > 0 ? ` --port=${tcp}` : '';
  const commands = {
    pod: isPlain && !assumed.nodeName ? `run ${name} ${image}${port}` : undefined,
    deployment: isPlain ? `create deployment ${name} ${image}${port}` : undefined,
    service: /^[a-z][^.]*$/.test(name)
      ? `create service clusterip ${name} --tcp=${tcp}`
      : undefined,
    configmap: `create configmap ${name}${data}`,
    secret: `create secret generic ${name}${data}`,
    serviceaccount: `create serviceaccount ${name}`,
    job: `create job ${name} --image=busybox -- date`,
    cronjob: `create cronjob ${name} --image=busybox --schedule=@daily -- date`,
    ingress: `create ingress ${name} --rule=/=sample:80`,
    poddisruptionbudget: `create pdb ${name} --selector=app=${name} --max-unavailable=1`,
    resourcequota: `create quota ${name} --hard=pods=100`,
    role: `create role ${name} --verb=get --resource=pods`,
    clusterrole: `create clusterrole ${name} --verb=get --resource=pods`,
    rolebinding: `create rolebinding ${name} --clusterrole=view --user=sample`,
    clusterrolebinding: `create clusterrolebinding ${name} --clusterrole=view --user=sample`,
  };
  return new Map(Object.entries(commands)).get(kind);
}

type Fields = Readonly<Record<string, unknown>>;

function makeObject(assumed: Assumed): Fields | undefined {
  const { kind, name, replicas } = assumed;
  const ports = [...assumed.ports].map((containerPort) => ({ containerPort }));
  const names = assumed.containers.size > 0 ? [...assumed.containers] : ['app'];
  const containers = names.map((one, at) => ({
    name: one,
    image: STAND_IN_IMAGE,
    ...(at === 0 && ports.length > 0 && { ports }),
  }));
  const labels = { app: name, ...Object.fromEntries(assumed.labels) };
  if (WORKLOAD_KINDS.has(kind)) {
    const template = { metadata: { labels }, spec: { containers } };
    const spec = { ...(replicas > 1 && { replicas }), selector: { matchLabels: labels }, template };
    return { apiVersion: 'apps/v1', kind: WORKLOAD_KINDS.get(kind), labels, spec };
  }
  const size = { storage: '1Gi' };
  const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'Deployment', name };
  const objects = [
    ['v1', 'Pod', { spec: { nodeName: assumed.nodeName, containers } }],
    [
      'v1',
      'PersistentVolumeClaim',
      { spec: { ...VOLUME, storageClassName: 'nfs', resources: { requests: size } } },
    ],
    ['v1', 'PersistentVolume', { spec: { ...VOLUME, capacity: size, hostPath: { path: '/mnt' } } }],
    ['autoscaling/v2', 'HorizontalPodAutoscaler', { spec: { scaleTargetRef, maxReplicas: 10 } }],
    ['networking.k8s.io/v1', 'NetworkPolicy', { spec: { podSelector: {}, ingress: [{}] } }],
    ['storage.k8s.io/v1', 'StorageClass', { provisioner: 'kubernetes.io/no-provisioner' }],
  ] as const;
  const found = objects.find(([, one]) => one.toLowerCase() === kind);
  return found && { apiVersion: found[0], kind: found[1], ...found[2] };
}

/** One line for each top-level field, to keep the frontmatter short. */
function formatObject(name: string, { apiVersion, kind, labels, ...rest }: Fields): string {
  const fields = { apiVersion, kind, metadata: { name, labels }, ...rest };
  const style = { collectionStyle: 'flow', flowCollectionPadding: false, lineWidth: 0 } as const;
  const options = { ...style, aliasDuplicateObjects: false, version: '1.1' } as const;
  return Object.entries(fields)
    .map(([key, value]) => `${key}: ${stringify(value, options).trim()}`)
    .join('\n');
}

/** Much shorter than its real manifest, because it's simply made an administrator. */
export const METRICS_SERVER: readonly string[] = [
  'kubectl create clusterrolebinding metrics-server --clusterrole=cluster-admin' +
    ' --serviceaccount=kube-system:metrics-server',
  'kubectl -n kube-system create serviceaccount metrics-server',
  `kubectl -n kube-system apply -f - <<'EOF'
apiVersion: apps/v1
kind: Deployment
metadata: {name: metrics-server}
spec:
  selector: {matchLabels: {k8s-app: metrics-server}}
  template:
    metadata: {labels: {k8s-app: metrics-server}}
    spec:
      serviceAccountName: metrics-server
      nodeName: cp-1
      containers:
      - name: metrics-server
        image: registry.k8s.io/metrics-server/metrics-server:v0.9.0
        args: [--secure-port=10250, --metric-resolution=15s, --kubelet-insecure-tls,
          --kubelet-preferred-address-types=InternalIP]
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1beta1.metrics.k8s.io}
spec: {group: metrics.k8s.io, version: v1beta1, groupPriorityMinimum: 100, versionPriority: 100,
  service: {name: metrics-server, namespace: kube-system}, insecureSkipTLSVerify: true}
EOF`,
  'kubectl -n kube-system expose deployment metrics-server --port=443 --target-port=10250',
  'sleep 45',
];
