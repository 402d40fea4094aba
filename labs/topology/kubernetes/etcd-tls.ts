import { PKI_DIR } from '../../shell/kubeadm/config/defaults.ts';
import type { MachineFiles } from '../profiles/machine-files.ts';
import type { MachineSpec } from '../spec.ts';
import { etcdHostConfiguration } from './configuration.ts';
import { etcdctlWrapper } from './etcdctl-wrapper.ts';
import { authorities, certificateFiles } from './pki.ts';

const authorityFile = { [`${PKI_DIR}/etcd/ca.crt`]: authorities['etcd-ca'].certificate };

/** The CA and client certificate that an API server needs to connect to etcd. */
export function etcdClientFiles(machine: MachineSpec): MachineFiles {
  const config = etcdHostConfiguration(machine);
  return { ...authorityFile, ...certificateFiles(config, 'apiserver-etcd-client') };
}

/** A member's certificates, with the CA that signed them. */
export function etcdMemberFiles(machine: MachineSpec): MachineFiles {
  const config = etcdHostConfiguration(machine);
  return {
    ...certificateFiles(config, 'etcd-ca', 'etcd-server', 'etcd-peer'),
    ...etcdctlCredentialFiles(machine),
  };
}

/** A client certificate for administering etcd, and an etcdctl that uses it by default. */
export function etcdctlCredentialFiles(machine: MachineSpec): MachineFiles {
  const config = etcdHostConfiguration(machine);
  return {
    ...authorityFile,
    ...certificateFiles(config, 'etcd-healthcheck-client'),
    ...etcdctlWrapper,
  };
}
