import type { ClusterConfiguration } from '../config/types.ts';

const ETCD_TAG = '3.5.30-0';

export const ETCD_IMAGE = `registry.k8s.io/etcd:${ETCD_TAG}`;

/** Both Kubernetes versions get these. Real kubeadm of either installs etcd 3.6. */
const fixedTags: Readonly<Record<string, string>> = {
  etcd: ETCD_TAG,
  'coredns/coredns': 'v1.14.2',
};

/** Source: cmd/kubeadm/app/images/images.go */
export function imageOf(name: string, cluster: ClusterConfiguration): string {
  return `${cluster.imageRepository}/${name}:${fixedTags[name] ?? cluster.kubernetesVersion}`;
}
