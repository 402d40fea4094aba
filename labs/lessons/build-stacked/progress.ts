/* How far the reader has got with the cluster, read from the hosts' files and the API's objects. */
import type { Node } from '../../cluster/api/index.ts';
import type { Scene, EtcdSnapshot } from '../../observers/scene-shape.ts';
import { manifestPath } from '../../topology/static-pods.ts';
import { readObject } from '../kit/checks/api-objects.ts';
import type { LabView } from '../kit/definition/lesson.ts';

const PACKAGES = ['kubelet', 'kubeadm', 'kubectl'];

const ADMIN_CONF = '/etc/kubernetes/admin.conf';

function read(view: LabView, host: string, path: string): string {
  return view.file?.(host, path) ?? '';
}

function hasPackage(view: LabView, host: string, name: string, status = '\\w+'): boolean {
  const installed = read(view, host, '/var/lib/dpkg/status');
  return new RegExp(`Package: ${name}\nStatus: ${status} ok installed`).test(installed);
}

export function hasPackages(view: LabView, host: string, status?: string): boolean {
  return PACKAGES.every((name) => hasPackage(view, host, name, status));
}

/** A node doesn't need kubectl. */
export function canJoin(view: LabView, host: string): boolean {
  return hasPackage(view, host, 'kubelet') && hasPackage(view, host, 'kubeadm');
}

export function countBackends({ machines }: Scene): number {
  const units = machines.flatMap((machine) => machine.units);
  return units.flatMap(({ balancer }) => balancer?.servers ?? []).length;
}

export function hasJoined(view: LabView, host: string): boolean {
  return read(view, host, '/etc/kubernetes/kubelet.conf') !== '';
}

/** True if a `cp-` host has joined as a control-plane node, or any other host as a worker. */
export function hasJoinedInRole(view: LabView, host: string): boolean {
  const isControlPlane = read(view, host, ADMIN_CONF) !== '';
  return hasJoined(view, host) && isControlPlane === host.startsWith('cp-');
}

/** True if a control-plane join wrote `admin.conf` but failed before it added the etcd member. */
export function isHalfJoined(view: LabView, host: string): boolean {
  return read(view, host, ADMIN_CONF) !== '' && read(view, host, manifestPath('etcd')) === '';
}

/**
 * Returns a required flag that the reader left out of `kubeadm init`. Fixing that takes a reset.
 */
export function findMissingFlag(view: LabView): string | undefined {
  if (!hasJoined(view, 'cp-1')) return undefined;
  if (!/server: https:\/\/(lb|10\.0\.0\.10):6443/.test(read(view, 'cp-1', ADMIN_CONF))) {
    return '--control-plane-endpoint lb:6443';
  }
  const manager = read(view, 'cp-1', manifestPath('kube-controller-manager'));
  const lacksRange = manager !== '' && !manager.includes('--cluster-cidr');
  return lacksRange ? '--pod-network-cidr' : undefined;
}

/** True if the workstation's kubeconfig trusts the current CA, not that of an earlier `init`. */
export function hasKubeconfig(view: LabView): boolean {
  const authority = /certificate-authority-data: \S+/.exec(read(view, 'cp-1', ADMIN_CONF))?.[0];
  const own = read(view, 'workstation', '/root/.kube/config');
  return authority !== undefined && own.includes(authority) && own.includes('kubernetes-admin');
}

export function hasNetworkPlugin(view: LabView): boolean {
  return readObject(view, '/registry/daemonsets/kube-system/lab-cni') !== undefined;
}

export function findNode(view: LabView, name: string): Node | undefined {
  return readObject<Node>(view, `/registry/minions/${name}`);
}

export function isNodeReady(view: LabView, name: string): boolean {
  const conditions = findNode(view, name)?.status?.conditions ?? [];
  return conditions.some(({ type, status }) => type === 'Ready' && status === 'True');
}

export function memberOn({ machines }: Scene, host: string): EtcdSnapshot | undefined {
  const pods = machines.find(({ isOn, name }) => isOn && name === host)?.pods;
  return pods?.find(({ name }) => name === 'etcd')?.etcd;
}
