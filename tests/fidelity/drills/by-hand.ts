/* The workstation's commands that build a cluster on empty hosts, following the official guides. */

const ENDPOINT = 'lb:6443';
const POD_RANGE = '10.244.0.0/16';
export const PKI = '/etc/kubernetes/pki';
export const MEMBERS = { 'etcd-1': '10.0.0.41', 'etcd-2': '10.0.0.42', 'etcd-3': '10.0.0.43' };

export function writeFile(host: string, path: string, text: string): string {
  return `ssh ${host} 'mkdir -p $(dirname ${path}); cat > ${path}' <<'END'\n${text}END`;
}

function copy(from: string, to: string, path: string): string {
  return `ssh ${from} cat ${path} | ssh ${to} 'mkdir -p $(dirname ${path}); cat > ${path}'`;
}

export function install(host: string): string {
  return `ssh ${host} 'apt-get update && apt-get install -y kubelet kubeadm kubectl'`;
}

export const configureBalancer =
  "ssh lb 'cd /etc/haproxy && cp kubernetes.cfg.example haproxy.cfg && systemctl reload haproxy'";

export function init(
  flags = `--control-plane-endpoint ${ENDPOINT} --pod-network-cidr ${POD_RANGE}`,
): string[] {
  return [
    install('cp-1'),
    `ssh cp-1 kubeadm init ${flags}`,
    'mkdir -p ~/.kube && ssh cp-1 cat /etc/kubernetes/admin.conf > ~/.kube/config',
  ];
}

export const installCni = 'kubectl apply -f cni.yaml';

export function joinWorker(host: string, flags = ''): string {
  const join = '$(ssh cp-1 kubeadm token create --print-join-command)';
  return `${install(host)} && ssh ${host} ${join} ${flags}`;
}

/** Without the cluster's configuration, upload-certs would miss external etcd's certificates. */
export function joinControlPlane(host: string, config = ''): string {
  const key = `$(ssh cp-1 kubeadm init phase upload-certs --upload-certs ${config} | tail -1)`;
  return joinWorker(host, `--control-plane --certificate-key ${key}`);
}

const otherNodes = (config?: string): string[] => [
  installCni,
  ...['cp-2', 'cp-3'].map((host) => joinControlPlane(host, config)),
  ...['worker-1', 'worker-2'].map((host) => joinWorker(host)),
  'kubectl apply -f web.yaml',
  'kubectl wait node --all --for=condition=Ready --timeout=100s',
];

export const stackedBuild: readonly string[] = [configureBalancer, ...init(), ...otherNodes()];

const DROP_INS = '/etc/systemd/system/kubelet.service.d';

const standaloneConfig = `apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication:
  anonymous:
    enabled: false
  webhook:
    enabled: false
authorization:
  mode: AlwaysAllow
cgroupDriver: systemd
address: 127.0.0.1
containerRuntimeEndpoint: unix:///var/run/containerd/containerd.sock
staticPodPath: /etc/kubernetes/manifests
`;

const standaloneUnit = `[Service]
ExecStart=
ExecStart=/usr/bin/kubelet --config=${DROP_INS}/kubelet.conf
Restart=always
`;

function memberConfig(name: string, address: string): string {
  const peers = Object.entries(MEMBERS).map(([one, ip]) => `${one}=https://${ip}:2380`);
  return `apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
etcd:
  local:
    extraArgs:
    - name: initial-cluster
      value: ${peers.join(',')}
    - name: initial-cluster-state
      value: new
    - name: name
      value: ${name}
    - name: listen-client-urls
      value: https://${address}:2379
`;
}

export function startStandaloneKubelet(name: string): string[] {
  return [
    install(name),
    writeFile(name, `${DROP_INS}/kubelet.conf`, standaloneConfig),
    writeFile(name, `${DROP_INS}/20-etcd-service-manager.conf`, standaloneUnit),
    `ssh ${name} 'systemctl daemon-reload && systemctl restart kubelet'`,
  ];
}

export function startMember(name: keyof typeof MEMBERS): string[] {
  const certificates = ['etcd-server', 'etcd-peer', 'etcd-healthcheck-client'];
  const phases = [...certificates.map((one) => `certs ${one}`), 'etcd local'];
  const authority =
    name === 'etcd-1'
      ? ['ssh etcd-1 kubeadm init phase certs etcd-ca']
      : ['crt', 'key'].map((ending) => copy('etcd-1', name, `${PKI}/etcd/ca.${ending}`));
  return [
    ...startStandaloneKubelet(name),
    writeFile(name, 'kubeadm.yaml', memberConfig(name, MEMBERS[name])),
    ...authority,
    ...phases.map((phase) => `ssh ${name} kubeadm init phase ${phase} --config kubeadm.yaml`),
  ];
}

const externalConfig = `apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
controlPlaneEndpoint: ${ENDPOINT}
networking:
  podSubnet: ${POD_RANGE}
etcd:
  external:
    endpoints: [${Object.values(MEMBERS).map((address) => `"https://${address}:2379"`)}]
    caFile: ${PKI}/etcd/ca.crt
    certFile: ${PKI}/apiserver-etcd-client.crt
    keyFile: ${PKI}/apiserver-etcd-client.key
`;

/** Needs a running etcd cluster, and the API server's client certificate on etcd-1. */
export const nodesOnExternalEtcd: readonly string[] = [
  ...['etcd/ca.crt', 'apiserver-etcd-client.crt', 'apiserver-etcd-client.key'].map((file) =>
    copy('etcd-1', 'cp-1', `${PKI}/${file}`),
  ),
  writeFile('cp-1', 'kubeadm.yaml', externalConfig),
  ...init('--config kubeadm.yaml'),
  ...otherNodes('--config kubeadm.yaml'),
];

export const externalBuild: readonly string[] = [
  configureBalancer,
  ...(['etcd-1', 'etcd-2', 'etcd-3'] as const).flatMap(startMember),
  'ssh etcd-1 kubeadm init phase certs apiserver-etcd-client',
  ...nodesOnExternalEtcd,
];
