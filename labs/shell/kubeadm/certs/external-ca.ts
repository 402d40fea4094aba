import { certificateErrorOf } from '../../../cluster/net/tls/tls.ts';
import { KubeadmError, type Context } from '../cli/command.ts';
import type { ClusterConfiguration } from '../config/types.ts';
import { baseNameOf, type AuthorityName } from '../generate/certificates.ts';
import { pathOf, readCertificate } from './managed.ts';

/**
 * For each CA: its display name, and the certificates it must have signed, with their display
 * names.
 */
const expected: Readonly<Record<AuthorityName, [string, Readonly<Record<string, string>>]>> = {
  ca: ['CA', { apiserver: 'API server', 'apiserver-kubelet-client': 'API server kubelet client' }],
  'front-proxy-ca': ['front-proxy CA', { 'front-proxy-client': 'front-proxy client' }],
  'etcd-ca': [
    'etcd CA',
    {
      'apiserver-etcd-client': 'apiserver etcd client',
      'etcd-server': 'etcd server',
      'etcd-peer': 'etcd peer',
      'etcd-healthcheck-client': 'etcd health-check client',
    },
  ],
};

/**
 * True if the node has a CA's certificate but not its key. Returns an error if such an external CA
 * should have signed a certificate that is missing or invalid.
 *
 * Source: cmd/kubeadm/app/phases/certs/certs.go `UsingExternalCA`
 */
export function isExternallyManaged(
  context: Context,
  cluster: ClusterConfiguration,
  name: AuthorityName,
): boolean | KubeadmError {
  const { process, machine } = context;
  const base = baseNameOf(name);
  const checking = `Error checking external CA condition for ${base} certificate authority`;
  const [title, leaves] = expected[name];
  const authority = readCertificate(context, cluster, name);
  if (authority instanceof KubeadmError) {
    return authority.wrap(`${checking}: failure loading certificate for ${title}`);
  }
  if (machine.files.isFile(pathOf(cluster, name, 'key'))) return false;
  for (const [leafName, leafTitle] of Object.entries(leaves)) {
    const leaf = readCertificate(context, cluster, leafName);
    if (leaf instanceof KubeadmError) {
      return leaf.wrap(`${checking}: failure loading certificate for ${leafTitle}`);
    }
    const fault = certificateErrorOf(leaf, [authority], process);
    if (fault === undefined) continue;
    const why = `certificate ${leafTitle} is not signed by corresponding CA: ${fault}`;
    return new KubeadmError(why).wrap(checking);
  }
  return true;
}
