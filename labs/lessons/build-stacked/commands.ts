/* The commands that the steps' solutions and starting states share. */
const PACKAGES = 'kubelet kubeadm kubectl';
export const NEW_KEY = 'key=$(ssh cp-1 kubeadm init phase upload-certs --upload-certs | tail -1)';
export const NEW_TOKEN = 'join=$(ssh cp-1 kubeadm token create --print-join-command)';

export const CONFIGURE_BALANCER =
  "ssh lb 'cp /etc/haproxy/kubernetes.cfg.example /etc/haproxy/haproxy.cfg && " +
  "systemctl restart haproxy'";

export const INIT = [
  'key=$(ssh cp-1 kubeadm certs certificate-key)',
  'ssh cp-1 kubeadm init --control-plane-endpoint lb:6443 --upload-certs ' +
    '--certificate-key $key --pod-network-cidr 10.244.0.0/16',
];

export const COPY_KUBECONFIG =
  'mkdir -p ~/.kube && scp cp-1:/etc/kubernetes/admin.conf ~/.kube/config';

export function install(...hosts: string[]): string {
  return (
    `for h in ${hosts.join(' ')}; do ssh $h 'apt-get update && ` +
    `apt-get install -y ${PACKAGES} && apt-mark hold ${PACKAGES}' | tail -1; done`
  );
}

export function waitFor(node: string): string {
  return `kubectl wait --for=condition=Ready node/${node} --timeout=2m`;
}

/** The commands that join a host. They create a new token and key, as earlier ones may be gone. */
export function join(host: string): string[] {
  return host.startsWith('cp-')
    ? [NEW_KEY, NEW_TOKEN, `ssh ${host} $join --control-plane --certificate-key $key`]
    : [NEW_TOKEN, `ssh ${host} $join && sleep 5`];
}

export const NODES = 'kubectl get nodes';
