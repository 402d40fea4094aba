import type { MachineFiles } from '../profiles/machine-files.ts';
import type { MachineSpec } from '../spec.ts';
import { etcdctlWrapper } from './etcdctl-wrapper.ts';
import { etcdAuthorityPair, pairFiles, signEtcdPair } from './pki.ts';

const PKI = '/etc/kubernetes/pki';

/** Where kubeadm keeps what belongs to etcd. */
export const ETCD_PKI = `${PKI}/etcd`;

/** What etcd is told of its certificates, as `kubeadm` tells it. */
export const etcdTlsFlags: Readonly<Record<string, string>> = {
  'cert-file': `${ETCD_PKI}/server.crt`,
  'client-cert-auth': 'true',
  'key-file': `${ETCD_PKI}/server.key`,
  'peer-cert-file': `${ETCD_PKI}/peer.crt`,
  'peer-client-cert-auth': 'true',
  'peer-key-file': `${ETCD_PKI}/peer.key`,
  'peer-trusted-ca-file': `${ETCD_PKI}/ca.crt`,
  'trusted-ca-file': `${ETCD_PKI}/ca.crt`,
};

/** What an API server shows to etcd. */
export const etcdClientFlags: readonly string[] = [
  `--etcd-cafile=${ETCD_PKI}/ca.crt`,
  `--etcd-certfile=${PKI}/apiserver-etcd-client.crt`,
  `--etcd-keyfile=${PKI}/apiserver-etcd-client.key`,
];

/** What those flags name, on a control-plane machine. */
export function etcdClientFiles(): MachineFiles {
  return {
    [`${ETCD_PKI}/ca.crt`]: etcdAuthorityPair.certificate,
    ...pairFiles(
      `${PKI}/apiserver-etcd-client`,
      signEtcdPair('apiserver-etcd-client', 'kube-apiserver-etcd-client'),
    ),
  };
}

/** A member's certificates, with the authority that signed them. */
export function etcdMemberFiles({ name, address }: MachineSpec): MachineFiles {
  const sans = [name, 'localhost', address, '127.0.0.1', '::1'];
  return {
    ...pairFiles(`${ETCD_PKI}/ca`, etcdAuthorityPair),
    ...pairFiles(`${ETCD_PKI}/server`, signEtcdPair('server', name, sans)),
    ...pairFiles(`${ETCD_PKI}/peer`, signEtcdPair('peer', name, sans)),
    ...etcdctlLogin(),
  };
}

/** Whoever administers etcd: a certificate to show, and an etcdctl that shows it unasked. */
export function etcdctlLogin(): MachineFiles {
  return {
    [`${ETCD_PKI}/ca.crt`]: etcdAuthorityPair.certificate,
    ...pairFiles(
      `${ETCD_PKI}/healthcheck-client`,
      signEtcdPair('healthcheck-client', 'kube-etcd-healthcheck-client'),
    ),
    ...etcdctlWrapper,
  };
}
