import { isStacked, type TopologySpec } from './spec.ts';

/** The control plane's static pods, in diagram order. */
export const staticPodNames = [
  'kube-apiserver',
  'etcd',
  'kube-controller-manager',
  'kube-scheduler',
] as const;

/** With external etcd, control plane nodes have no etcd pod. */
export function staticPodsOf(topology: TopologySpec): readonly (typeof staticPodNames)[number][] {
  return isStacked(topology) ? staticPodNames : staticPodNames.filter((name) => name !== 'etcd');
}

export function manifestPath(pod: string): string {
  return `/etc/kubernetes/manifests/${pod}.yaml`;
}

/** Where a manifest is moved to stop its static pod. */
export function disabledManifestPath(pod: string): string {
  return `/root/${pod}.yaml`;
}
