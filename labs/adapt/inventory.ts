/*
 * What a new cluster has. The adapter doesn't boot one, so that it stays fast and small.
 * tests/adapt/cluster.full.test.ts compares these tables with a running cluster.
 */
import { hostToolPaths, linuxToolPaths } from '../shell/linux-tool-paths.ts';

export function words(text: string): string[] {
  return text.trim().split(/\s+/);
}

export const BUILTINS: readonly string[] = words(`
  : . [ alias bg break builtin cd command complete continue declare eval exec exit export fg hash
  help history jobs let local logout mapfile read readarray readonly return set shift source type
  typeset umask unalias unset wait`);

/** On at least one host. */
export const PROGRAMS: ReadonlySet<string> = new Set([
  ...[...linuxToolPaths, ...hostToolPaths].map((path) => path.replace(/.*\//, '')),
  ...words(`apt apt-cache apt-get apt-mark awk bash containerd crictl dpkg etcdctl etcdutl gpg
    haproxy kubeadm kubectl kubelet lab mawk netstat node placeholders sh sshd`),
]);

export const STAND_IN_PROGRAMS: readonly string[] = words(`
  bash cat curl date df echo env find getent grep head hostname id kill ls mkdir nc nslookup ping
  printenv ps rm sh sleep tail touch wget`);

export const CRICTL_COMMANDS: readonly string[] = words(
  'ps pods images image img info exec logs inspect stop version pull rm rmi rmp stopp',
);

export const KUBECTL_COMMANDS: readonly string[] = words(`
  create expose run set explain get edit delete rollout scale autoscale certificate cluster-info top
  cordon uncordon drain taint describe logs attach exec port-forward proxy cp auth debug events diff
  apply patch replace wait label annotate completion api-resources api-versions config version`);

/** Common in runbooks. The test reports any other option that the lab lacks. */
export const MISSING_FEATURES: readonly string[] = [
  'df -i',
  'find -printf',
  'journalctl --vacuum-size',
  'journalctl --vacuum-time',
];

/** A kind of host. A control plane node has all that a `node` has. */
export type Place = 'any' | 'node' | 'control-plane' | 'etcd' | 'lb';

export const UNITS: ReadonlyMap<string, Place> = new Map([
  ['ssh', 'any'],
  ['kubelet', 'node'],
  ['containerd', 'node'],
  ['haproxy', 'lb'],
]);

export const PORTS: ReadonlyMap<string, Place> = new Map([
  ['22', 'any'],
  ...words('2379 2381').map((port) => [port, 'etcd'] as const),
  ...words('6443 10257 10259').map((port) => [port, 'control-plane'] as const),
  ...words('10248 10250 10256').map((port) => [port, 'node'] as const),
]);

function pathsOn(place: Place, folder: string, names: string): [string, Place][] {
  return words(names).map((name) => [`${folder}/${name}`, place]);
}

/** A trailing slash stands for all that is in the folder. The first match counts. */
export const PATHS: readonly (readonly [string, Place])[] = [
  ...pathsOn('any', '', 'bin/ usr/bin/ usr/sbin/ usr/local/bin/lab home media mnt opt run srv tmp'),
  ...pathsOn('any', '', 'root/.kube/config root/.kube/cache/ var/tmp'),
  ...pathsOn('any', '/proc', 'modules mounts swaps sys/net/bridge/ sys/net/ipv4/ip_forward'),
  ...pathsOn('any', '/etc', 'fstab hostname hosts os-release sysctl.conf'),
  ...pathsOn('node', '/etc', 'apt/ cni/ containerd/config.toml default/kubelet resolv.conf'),
  ...pathsOn('node', '/etc', 'logrotate.d modprobe.d modules-load.d profile.d security/ sysctl.d'),
  ...pathsOn('node', '/etc/systemd/system', 'containerd.service ssh.service'),
  ...pathsOn('node', '', 'etc/systemd/system/multi-user.target.wants/ etc/tmpfiles.d'),
  ...pathsOn('node', '', 'opt/cni/ usr/lib/systemd/ var/backups'),
  ...pathsOn('node', '/var/lib', 'apt/ containerd/ dpkg/ kubelet/'),
  ...pathsOn('node', '/var/log', 'containers/ pods/'),
  ...pathsOn('etcd', '', 'var/lib/etcd/ etc/ssl/certs'),
  ...pathsOn('control-plane', '/etc/kubernetes', 'addons/ manifests/ pki/ admin.conf'),
  ...pathsOn('control-plane', '/etc/kubernetes', 'controller-manager.conf scheduler.conf'),
  ...pathsOn('control-plane', '/etc/kubernetes', 'super-admin.conf'),
  ...pathsOn('node', '', 'etc/kubernetes/kubelet.conf var/lib/cni/'),
  ...pathsOn('lb', '', 'etc/haproxy/ etc/systemd/system/haproxy.service run/haproxy.pid'),
];

/** Where an absolute path exists, if anywhere. */
export function findPath(path: string): Place | undefined {
  const folder = path.replace(/\/*$/, '/');
  return PATHS.find(
    ([known]) => `${known}/`.startsWith(folder) || (known.endsWith('/') && path.startsWith(known)),
  )?.[1];
}

/** Of cp-1 to cp-3. etcd derives an ID from the peer URL, so it's the same in every lab. */
export const MEMBER_IDS: readonly string[] = words(
  '6cbdd801d2c800d9 74538ef5dc383e39 fba3f9d21c819624',
);

/** As `KIND/NAMESPACE/NAME`. Leaves out the static pods, and what each namespace has. */
export const OBJECTS: readonly string[] = words(`
  namespace//default namespace//kube-system namespace//kube-public namespace//kube-node-lease
  deployment/kube-system/coredns daemonset/kube-system/kube-proxy service/default/kubernetes
  service/kube-system/kube-dns configmap/kube-public/cluster-info configmap/kube-system/coredns
  configmap/kube-system/kube-proxy configmap/kube-system/kubeadm-config
  configmap/kube-system/kubelet-config configmap/kube-system/extension-apiserver-authentication`);

/** Each resource type's singular name, then its short names. */
const KINDS = words(`
  binding componentstatus,cs configmap,cm endpoints,ep event,ev limitrange,limits namespace,ns
  node,no persistentvolumeclaim,pvc persistentvolume,pv pod,po podtemplate replicationcontroller,rc
  resourcequota,quota secret serviceaccount,sa service,svc mutatingadmissionpolicy
  mutatingadmissionpolicybinding mutatingwebhookconfiguration validatingadmissionpolicy
  validatingadmissionpolicybinding validatingwebhookconfiguration customresourcedefinition,crd,crds
  apiservice controllerrevision daemonset,ds deployment,deploy replicaset,rs statefulset,sts
  selfsubjectreview tokenreview localsubjectaccessreview selfsubjectaccessreview
  selfsubjectrulesreview subjectaccessreview horizontalpodautoscaler,hpa cronjob,cj job
  certificatesigningrequest,csr lease endpointslice flowschema prioritylevelconfiguration
  ingressclass ingress,ing ipaddress,ip networkpolicy,netpol servicecidr runtimeclass
  poddisruptionbudget,pdb clusterrolebinding clusterrole rolebinding role deviceclass resourceclaim
  resourceclaimtemplate resourceslice priorityclass,pc csidriver csinode csistoragecapacity
  storageclass,sc volumeattachment volumeattributesclass,vac all`);

const kindsByName = new Map(
  KINDS.flatMap((row) => {
    const [kind = '', ...shortNames] = row.split(',');
    const plural = `${kind.replace(/s$/, 'se').replace(/y$/, 'ie')}s`;
    return [kind, plural, ...shortNames].map((name) => [name, kind] as const);
  }),
);

/** The singular name of a type such as `deployments.apps`, if the API server has it. */
export function findKind(type: string): string | undefined {
  const group = /\.(?:v\d\.?)?(?:apps|batch|policy|autoscaling|[\w.]+\.k8s\.io)?$/;
  return kindsByName.get(type.toLowerCase().replace(group, ''));
}
