import type { Machine } from '../cluster/machine/index.ts';
import type { MachineSpec, TopologySpec } from './spec.ts';
import { manifestPath, disabledManifestPath, staticPodNames } from './static-pods.ts';

export const KUBELET_CONF = '/etc/kubernetes/kubelet.conf';

/** Any one of these means that someone has configured the kubelet. */
const KUBELET_FILES = [
  KUBELET_CONF,
  '/etc/kubernetes/bootstrap-kubelet.conf',
  '/var/lib/kubelet/config.yaml',
];

/** True for a host with a container runtime. A prebuilt etcd host has only etcd. */
export function canBeNode({ role }: Pick<MachineSpec, 'role'>, topology: TopologySpec): boolean {
  return role === 'control-plane' || role === 'worker' || (role === 'etcd' && !!topology.isEmpty);
}

/** True before `kubeadm init` or `join` has run on a host, and after `kubeadm reset`. */
export function isEmptyHost({ files }: Machine): boolean {
  if (files.isDirectory('/var/lib/etcd/member')) return false;
  return ![...KUBELET_FILES, ...staticPodNames.map(manifestPath)].some((path) =>
    files.isFile(path),
  );
}

/** True once kubeadm has set up a control plane on a host, even if a manifest is moved aside. */
export function isControlPlaneHost({ files }: Machine): boolean {
  const paths = [manifestPath('kube-apiserver'), '/etc/kubernetes/scheduler.conf'];
  return paths.some((path) => files.isFile(path));
}

/** Whether a host has a static pod's manifest, either active or moved aside by the Stop action. */
export function hasManifestFile({ files }: Machine, pod: string): boolean {
  return files.isFile(manifestPath(pod)) || files.isFile(disabledManifestPath(pod));
}

/**
 * The etcdctl command for a host's own member. A member that the reader set up doesn't listen on
 * 127.0.0.1, so it needs `--endpoints`.
 */
export function etcdctlOn({ isEmpty }: TopologySpec, { addresses }: Machine): string {
  return isEmpty ? `etcdctl --endpoints=https://${addresses[0]}:2379` : 'etcdctl';
}
