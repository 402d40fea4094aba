/** The files that the reader starts with. They follow kubeadm's guides to external etcd. */
import { fileReader } from '../kit/loading/file-reader.ts';

const readFiles = fileReader(import.meta.url, () =>
  import.meta.glob('./files/**', { query: '?raw', eager: true }),
);

export const MEMBERS = ['etcd-1', 'etcd-2', 'etcd-3'];

export function addressOf(member: string): string {
  return `10.0.0.${41 + MEMBERS.indexOf(member)}`;
}

const CLUSTER_CONFIGURATION = `apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: stable
controlPlaneEndpoint: lb:6443
networking:
  podSubnet: 10.244.0.0/16
etcd:
  external:
    endpoints:
${MEMBERS.map((name) => `    - https://${addressOf(name)}:2379`).join('\n')}
    caFile: /etc/kubernetes/pki/etcd/ca.crt
    certFile: /etc/kubernetes/pki/apiserver-etcd-client.crt
    keyFile: /etc/kubernetes/pki/apiserver-etcd-client.key
`;

function memberConfiguration(name: string): string {
  return `apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
nodeRegistration:
  name: ${name}
localAPIEndpoint:
  advertiseAddress: ${addressOf(name)}
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
etcd:
  local:
    extraArgs:
    - name: initial-cluster
      value: ${MEMBERS.map((one) => `${one}=https://${addressOf(one)}:2380`).join(',')}
    - name: initial-cluster-state
      value: new
`;
}

export const files: Readonly<Record<string, string>> = {
  ...readFiles(
    'kubelet.service.d/20-etcd-service-manager.conf',
    'kubelet.service.d/kubelet.conf',
    '/tmp/setup/issue-certs.sh',
  ),
  '/tmp/setup/kubeadm-config.yaml': CLUSTER_CONFIGURATION,
  ...Object.fromEntries(
    MEMBERS.map((name) => [`/tmp/setup/${name}.yaml`, memberConfiguration(name)]),
  ),
};

/** Does the previous chapter's work in advance, and copies each file to the host that needs it. */
export const setup: readonly string[] = [
  "ssh lb 'cp /etc/haproxy/kubernetes.cfg.example /etc/haproxy/haproxy.cfg; " +
    "systemctl restart haproxy'",
  `for host in ${MEMBERS.join(' ')} cp-1 cp-2 worker-1; do ssh $host 'apt-get update && ` +
    "apt-get install -y kubelet kubeadm kubectl && apt-mark hold kubelet kubeadm kubectl' & " +
    'done; wait',
  'cd /tmp/setup && scp etcd-?.yaml issue-certs.sh etcd-1: && scp etcd-2.yaml etcd-2: && ' +
    'scp etcd-3.yaml etcd-3: && scp kubeadm-config.yaml cp-1:',
];
