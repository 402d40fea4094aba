/* The lab's value for each role that a placeholder can have. */
import { findKind } from './inventory.ts';
import { describeName } from './placeholders.ts';

export const SAMPLE = 'sample';
const PKI = '/etc/kubernetes/pki/etcd';

/** The value, and what it is. */
export const VALUES: ReadonlyMap<string, readonly [string, string]> = new Map(
  Object.entries({
    namespace: ['default', 'a namespace'],
    // A StatefulSet's pod comes back under the same name after it's deleted or evicted.
    pod: [`${SAMPLE}-0`, 'a pod'],
    container: ['app', 'a container'],
    context: ['kubernetes-admin@kubernetes', 'a kubeconfig context'],
    kubeconfig: ['/root/.kube/config', 'a kubeconfig file'],
    cacert: [`${PKI}/ca.crt`, 'etcd’s CA certificate'],
    cert: [`${PKI}/server.crt`, 'a client certificate for etcd'],
    key: [`${PKI}/server.key`, 'a client key for etcd'],
    'etcd-pki': [PKI, 'the folder with etcd’s certificates'],
    pki: ['/etc/kubernetes/pki', 'the folder with the cluster’s certificates'],
    'etcd-data': ['/var/lib/etcd', 'etcd’s data directory'],
    manifests: ['/etc/kubernetes/manifests', 'the folder with the static pod manifests'],
    'etcd-url': ['https://127.0.0.1:2379', 'an etcd endpoint'],
    runtime: ['unix:///run/containerd/containerd.sock', 'the container runtime’s socket'],
    snapshot: ['/root/snapshot.db', 'an etcd snapshot'],
    selector: [`app=${SAMPLE}`, 'a label selector'],
    type: ['deployment', 'a resource type'],
    image: ['nginx', 'an image'],
    tag: ['latest', 'an image tag'],
    unit: ['kubelet', 'a systemd unit'],
    user: ['root', 'a user'],
    count: ['2', 'a number'],
    revision: ['1', 'a revision'],
    duration: ['5m', 'a duration'],
    time: ['today', 'a time'],
    port: ['80', 'a port'],
    memory: ['256Mi', 'an amount of memory'],
    cpu: ['100m', 'an amount of CPU'],
    storage: ['2Gi', 'a size'],
    effect: ['NoSchedule', 'a taint’s effect'],
    verb: ['get', 'an API verb'],
    command: ['date', 'a command'],
    name: [SAMPLE, 'any valid name'],
  } as const),
);

/** For a placeholder whose position says nothing. The first match counts. */
const ROLES_BY_NAME: readonly (readonly [RegExp, string])[] = [
  [/token|hash|certificate key|\b(?:pid|uid|flags|options|args|url|cidr)\b/, 'unknown'],
  [/(?:container|pod|sandbox) id|(?:pod|service|svc|cluster|external) ip/, 'unknown'],
  [/\b(?:arch|gopath)\b/, 'unknown'],
  [/member id/, 'member'],
  [/namespace|\bns\b/, 'namespace'],
  [/\b(?:node)?port\b/, 'port'],
  [/\b(?:label|key|value|pool|group)\b/, 'name'],
  [/node|host|master|worker|control plane|instance|\b(?:ip|vip|cp)\b/, 'node'],
  [/\bpod/, 'pod'],
  [/\b(?:tag|version|sha)\b/, 'tag'],
  [/\b(?:count|number|replicas|n|seconds|lines)\b/, 'count'],
  [/\b(?:cmd|command)\b/, 'command'],
  [/\b(?:kind|resource(?: type)?)$/, 'type'],
  [/\b(?:dir|directory|folder|path)\b/, 'output'],
];

/** The role of a placeholder that names one of kubeadm's folders. */
export function guessFolder(placeholder: string, isForEtcd: boolean): string | undefined {
  const name = describeName(placeholder);
  const subject = /^(?:k 8 s |kube\w* )?(.*) (?:dir|directory|folder|path)$/.exec(name)?.[1] ?? '';
  if (/^(?:etcd )?(?:certs?|certificates?|pki|tls|ssl)$/.test(subject)) {
    return isForEtcd || name.includes('etcd') ? 'etcd-pki' : 'pki';
  }
  if (subject === 'etcd data') return 'etcd-data';
  return /^static pods?(?: manifests?)?$/.test(subject) ? 'manifests' : undefined;
}

export function guessRole(placeholder: string): string {
  const name = describeName(placeholder);
  const listed = ROLES_BY_NAME.find(([pattern]) => pattern.test(name))?.[1];
  return listed ?? name.split(' ').find((word) => word !== 'cert' && VALUES.has(word)) ?? 'name';
}

/** Whether a word in capitals must be a placeholder there, since Kubernetes names are lowercase. */
export function isLowercaseRole(role: string): boolean {
  if (/^(?:type|selector|context|output|input)$/.test(role)) return false;
  return findKind(role) !== undefined || VALUES.has(role) || /host|login|member/.test(role);
}
