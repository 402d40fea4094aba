/*
 * Builds external etcd as kubeadm's guide does: every certificate is issued on the first host,
 * which keeps the only `ca.key`, and each member listens only on its own IP address.
 *
 * Source: https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/setup-ha-etcd-with-kubeadm/
 */
import {
  configureBalancer,
  MEMBERS,
  nodesOnExternalEtcd,
  PKI,
  startStandaloneKubelet,
  writeFile,
} from '../../fidelity/drills/by-hand.ts';

type Member = keyof typeof MEMBERS;

const NAMES = Object.keys(MEMBERS) as Member[];
const CERTIFICATES = [
  'etcd-server',
  'etcd-peer',
  'etcd-healthcheck-client',
  'apiserver-etcd-client',
];

function formatConfig(name: Member): string {
  const address = MEMBERS[name];
  const flags = {
    'initial-cluster': NAMES.map((one) => `${one}=https://${MEMBERS[one]}:2380`).join(','),
    'initial-cluster-state': 'new',
    name,
    'listen-peer-urls': `https://${address}:2380`,
    'listen-client-urls': `https://${address}:2379`,
    'advertise-client-urls': `https://${address}:2379`,
    'initial-advertise-peer-urls': `https://${address}:2380`,
  };
  const extraArgs = Object.entries(flags).map(([flag, value]) => ({ name: flag, value }));
  return `apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
nodeRegistration:
  name: ${name}
localAPIEndpoint:
  advertiseAddress: ${address}
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
etcd:
  local:
    serverCertSANs: ["${address}"]
    peerCertSANs: ["${address}"]
    extraArgs: ${JSON.stringify(extraArgs)}
`;
}

function issueCertificates(name: Member): string[] {
  const config = `hosts/${name}/kubeadmcfg.yaml`;
  const issue = CERTIFICATES.map((one) => `kubeadm init phase certs ${one} --config=${config}`);
  const handOver = [
    `cp -R ${PKI} hosts/${name}/`,
    `find ${PKI} -type f -not -name ca.crt -not -name ca.key -delete`,
    `rm hosts/${name}/pki/etcd/ca.key`,
    `scp -r hosts/${name}/pki ${name}:/etc/kubernetes/`,
  ];
  const lines = name === 'etcd-1' ? issue : [...issue, ...handOver];
  return [
    writeFile('etcd-1', config, formatConfig(name)),
    ...lines.map((line) => `ssh etcd-1 ${line}`),
  ];
}

export const etcdGuideBuild: readonly string[] = [
  configureBalancer,
  ...NAMES.flatMap(startStandaloneKubelet),
  'ssh etcd-1 kubeadm init phase certs etcd-ca',
  ...NAMES.toReversed().flatMap(issueCertificates),
  ...NAMES.flatMap((name) => [
    writeFile(name, 'kubeadmcfg.yaml', formatConfig(name)),
    `ssh ${name} kubeadm init phase etcd local --config=kubeadmcfg.yaml`,
  ]),
  ...nodesOnExternalEtcd,
];
