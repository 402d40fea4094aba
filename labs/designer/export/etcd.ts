/*
 * Files for external etcd hosts, which run their members as static pods under standalone kubelets.
 *
 * Source: kubernetes.io/docs/setup/production-environment/tools/kubeadm/setup-ha-etcd-with-kubeadm
 */
import { hostsOf, type Design, type Host } from '../design.ts';
import { addressOf, KUBEADM_API, KUBERNETES_VERSION, type ExportedFile } from './settings.ts';

const KUBELET_CONFIGURATION = `\
# A standalone kubelet has no API server to authorize requests, so it listens only on loopback.
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
address: 127.0.0.1
authentication:
  anonymous:
    enabled: false
  webhook:
    enabled: false
authorization:
  mode: AlwaysAllow
cgroupDriver: systemd
containerRuntimeEndpoint: unix:///var/run/containerd/containerd.sock
staticPodPath: /etc/kubernetes/manifests
`;

const KUBELET_DROP_IN = `\
# Overrides the kubeadm package's drop-in, which expects the host to join a cluster.
[Service]
ExecStart=
ExecStart=/usr/bin/kubelet --config=/etc/kubernetes/standalone-kubelet.yaml
Restart=always
`;

/** Prints an archive so that the etcd hosts don't need SSH access to each other. */
const ISSUE_CERTS = `#!/bin/bash
# Issues one etcd member's certificates, and prints them as a tar archive without the CA's key.
# Run it on the host that has the etcd CA. Usage: bash issue-certs.sh < etcd-2.yaml
set -euo pipefail
work=/etc/kubernetes/issuing
rm -rf "$work"
mkdir -m 700 "$work"
mkdir -p "$work/pki/etcd"
cp /etc/kubernetes/pki/etcd/ca.crt /etc/kubernetes/pki/etcd/ca.key "$work/pki/etcd/"

# The file's last document is its ClusterConfiguration.
cat > "$work/kubeadm.yaml"
printf '\\ncertificatesDir: %s\\n' "$work/pki" >> "$work/kubeadm.yaml"
for cert in etcd-server etcd-peer etcd-healthcheck-client; do
  kubeadm init phase certs "$cert" --config "$work/kubeadm.yaml" >&2
done

rm "$work/pki/etcd/ca.key"
tar -cf - -C "$work" pki
rm -rf "$work"
`;

/** Empty if etcd is stacked. */
export function etcdFiles(design: Design): ExportedFile[] {
  const members = hostsOf(design, 'etcd');
  if (members.length === 0) return [];
  return [
    { path: 'etcd/standalone-kubelet.yaml', text: KUBELET_CONFIGURATION },
    { path: 'etcd/20-etcd-service-manager.conf', text: KUBELET_DROP_IN },
    { path: 'etcd/issue-certs.sh', text: ISSUE_CERTS },
    ...members.map((member) => ({
      path: `kubeadm/${member.name}.yaml`,
      text: memberConfiguration(member, members),
    })),
  ];
}

/** kubeadm derives the member's name, URLs and certificate SANs from the InitConfiguration. */
function memberConfiguration(member: Host, members: readonly Host[]): string {
  const peers = members.map((peer) => `${peer.name}=https://${addressOf(peer)}:2380`);
  return `# For kubeadm's certs and etcd phases only. ${member.name} doesn't become a node.
apiVersion: ${KUBEADM_API}
kind: InitConfiguration
nodeRegistration:
  name: ${member.name}
localAPIEndpoint:
  advertiseAddress: ${addressOf(member)}
---
apiVersion: ${KUBEADM_API}
kind: ClusterConfiguration
kubernetesVersion: v${KUBERNETES_VERSION}
etcd:
  local:
    dataDir: /var/lib/etcd
    extraArgs:
    - name: initial-cluster
      value: ${peers.join(',')}
    - name: initial-cluster-state
      value: new
`;
}
