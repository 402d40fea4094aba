import { shellModules } from './shell.ts';
import type { ModuleTable } from './index.ts';

/** On-demand modules of Kubernetes labs. A separate table keeps them out of the etcd worker. */
export const kubernetesModules: ModuleTable = {
  ...shellModules,
  'kubectl-commands': () => import('../../shell/kubectl/cli/commands.ts'),
  'kubectl-complete': () => import('../../shell/kubectl/cli/complete.ts'),
  'kubectl-explain': () => import('../../shell/kubectl/commands/explain/format.ts'),
  'more-types': () => import('../../cluster/api/more-type-table.ts'),
  'more-kinds': () => import('../../cluster/api/rules/index.ts'),
  'storage-kinds': () => import('../../cluster/api/rules/storage.ts'),
  'stateful-set-kind': () => import('../../cluster/api/rules/stateful-set.ts'),
  'pod-security': () => import('../../cluster/apiserver/admission/pod-security/review.ts'),
  tunnel: () => import('../../cluster/apiserver/tunnel/handlers.ts'),
  'kubelet-streams': () => import('../../cluster/kubelet/server/streams.ts'),
  etcdctl: () => import('../../shell/etcdctl/index.ts'),
  'extra-images': () => import('../../cluster/images/extra/index.ts'),
  'lab-cni': () => import('../../cluster/images/lab-cni/agent.ts'),
  'containerd-config': () => import('../../cluster/kubelet/runtime/config.ts'),
  'kubelet-config': () => import('../../cluster/kubelet/config/index.ts'),
  'kubelet-eviction': () => import('../../cluster/kubelet/eviction/reclaim.ts'),
  encryption: () => import('../../cluster/apiserver/encryption/index.ts'),
  'kubelet-certificates': () => import('../../cluster/kubelet/certificates/index.ts'),
  'csr-controllers': () => import('../../cluster/controllers/certificates/index.ts'),
  'token-controllers': () => import('../../cluster/controllers/bootstrap/index.ts'),
  'statefulset-controller': () => import('../../cluster/controllers/statefulset/index.ts'),
  'rotate-credentials': () => import('../../topology/kubernetes/rotate-credentials.ts'),
  coredns: () => import('../../cluster/dns/coredns.ts'),
  kubeadm: () => import('../../shell/kubeadm/index.ts'),
  apt: () => import('../../shell/apt/index.ts'),
  node: () => import('../quickjs/index.ts').then(({ loadNode }) => loadNode()),
  crictl: () => import('../../shell/crictl/index.ts'),
};
