import type { ClusterConfiguration } from '../config/types.ts';

const ETCD_TAG = '3.5.30-0';

export const ETCD_IMAGE = `registry.k8s.io/etcd:${ETCD_TAG}`;

/**
 * Image tags shared by both of the lab's Kubernetes versions. Real kubeadm installs etcd 3.6 for
 * both.
 */
const fixedTags: Readonly<Record<string, string>> = {
  etcd: ETCD_TAG,
  'coredns/coredns': 'v1.14.2',
};

/** Source: cmd/kubeadm/app/images/images.go */
export function imageOf(name: string, cluster: ClusterConfiguration): string {
  return `${cluster.imageRepository}/${name}:${fixedTags[name] ?? cluster.kubernetesVersion}`;
}
