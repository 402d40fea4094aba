/* The commands of the steps' solutions. */
export const START_KUBELETS =
  'for n in 1 2 3; do scp -r kubelet.service.d etcd-$n:/etc/systemd/system/; ' +
  "ssh etcd-$n 'systemctl daemon-reload; systemctl restart kubelet'; done";
export const ISSUE_ALL = 'for n in 1 2 3; do ssh etcd-1 bash issue-certs.sh etcd-$n; done';
export const START_OTHERS =
  'for n in 2 3; do ssh etcd-$n kubeadm init phase etcd local --config etcd-$n.yaml; done';
export const COPY_CLIENT_FILES =
  "ssh etcd-1 'cd /etc/kubernetes && tar c pki/etcd/ca.crt pki/apiserver-etcd-client.*' | " +
  'ssh cp-1 tar x -C /etc/kubernetes';
export const JOIN_COMMAND = 'join=$(ssh cp-1 kubeadm token create --print-join-command)';
export const UPLOAD_CERTS =
  'key=$(ssh cp-1 kubeadm init phase upload-certs --upload-certs --config kubeadm-config.yaml | ' +
  'tail -1)';

/** Skips a command that would fail its preflight checks because the host is already a node. */
export function unlessJoined(host: string, command: string): string {
  return `ssh ${host} test -e /etc/kubernetes/kubelet.conf || ssh ${host} ${command}`;
}

export const SERVER_CERTIFICATE = 'ssh etcd-1 kubeadm init phase certs etcd-server --config';
export const INIT = 'kubeadm init --config kubeadm-config.yaml';
export const JOIN_CONTROL_PLANE = '$join --control-plane --certificate-key $key';
export const CONNECT =
  'mkdir -p .kube; scp cp-1:/etc/kubernetes/admin.conf .kube/config; kubectl apply -f cni.yaml';
export const waitFor = (nodes: string): string =>
  `kubectl wait --for=condition=Ready ${nodes} --timeout=2m`;
