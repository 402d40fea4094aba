import type { ClusterConfiguration } from '../config/types.ts';

/** Both Kubernetes versions get these. Real kubeadm of either installs etcd 3.6. */
const fixedTags: Readonly<Record<string, string>> = {
  etcd: '3.5.30-0',
  'coredns/coredns': 'v1.14.2',
};

/** Source: cmd/kubeadm/app/images/images.go */
export function imageOf(name: string, cluster: ClusterConfiguration): string {
  return `${cluster.imageRepository}/${name}:${fixedTags[name] ?? cluster.kubernetesVersion}`;
}
