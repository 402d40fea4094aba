/* Issues credentials from a prebuilt cluster's CAs, for tests that assemble their own hosts. */
import type { Subject } from '../../labs/cluster/api/index.ts';
import { subjectOf, type KeyPair } from '../../labs/shell/kubeadm/generate/certificates.ts';
import { kubeconfigSpec } from '../../labs/shell/kubeadm/generate/kubeconfigs.ts';
import { kubeconfigOf } from '../../labs/topology/kubernetes/kubeconfigs.ts';
import { sign } from '../../labs/topology/kubernetes/pki.ts';
import type { MachineSpec } from '../../labs/topology/spec.ts';

/** A server certificate if it has SANs, and a client certificate otherwise. */
export function signPair(subject: Subject, sans: readonly string[] = []): KeyPair {
  return sign({ subject, sans, usages: [sans.length > 0 ? 'server auth' : 'client auth'] });
}

/** Like `signPair`, but from etcd's CA. Always allows client auth, as members call each other. */
export function signEtcdPair(file: string, name: string, sans: readonly string[] = []): KeyPair {
  const server = sans.length > 0 ? (['server auth'] as const) : [];
  return sign(
    { subject: subjectOf(name), sans, usages: [...server, 'client auth'] },
    'etcd-ca',
    file,
  );
}

/** A kubeconfig for one host's own API server. */
export function componentKubeconfig(
  { address }: MachineSpec,
  name: string,
  ...groups: string[]
): string {
  return kubeconfigOf(kubeconfigSpec('', `https://${address}:6443`, subjectOf(name, ...groups)));
}

export function superAdminKubeconfig(machine: MachineSpec): string {
  return componentKubeconfig(machine, 'kubernetes-super-admin', 'system:masters');
}
