/* Source: cmd/kubeadm/app/phases/certs/renewal manager.go, readwriter.go */
import { decodeBase64, decodeCertificates, type Certificate } from '../../../cluster/api/index.ts';
import {
  loadKubeconfig,
  type AuthInfo,
  type ClusterInfo,
  type Kubeconfig,
} from '../../../cluster/client/rest/kubeconfig.ts';
import type { Machine } from '../../../cluster/machine/index.ts';
import { KubeadmError, type Context } from '../cli/command.ts';
import { KUBERNETES_DIR } from '../config/defaults.ts';
import type { ClusterConfiguration } from '../config/types.ts';
import { baseNameOf, type AuthorityName } from '../generate/certificates.ts';
import { loadCertificate } from '../phases/certs.ts';

/** A certificate that kubeadm renews. The kubelet rotates its own, and CAs are never renewed. */
export interface ManagedCertificate {
  /** A certificate name such as `etcd-server`, or a kubeconfig name such as `admin.conf`. */
  readonly name: string;
  readonly longName: string;
  readonly authority: AuthorityName;
}

const EMBEDDED = 'embedded in the kubeconfig file for the';

const rows: readonly (readonly [name: string, authority: AuthorityName, purpose: string])[] = [
  ['admin.conf', 'ca', `${EMBEDDED} admin to use and for kubeadm itself`],
  ['apiserver', 'ca', 'for serving the Kubernetes API'],
  ['apiserver-etcd-client', 'etcd-ca', 'the apiserver uses to access etcd'],
  ['apiserver-kubelet-client', 'ca', 'for the API server to connect to kubelet'],
  ['controller-manager.conf', 'ca', `${EMBEDDED} controller manager to use`],
  ['etcd-healthcheck-client', 'etcd-ca', 'for liveness probes to healthcheck etcd'],
  ['etcd-peer', 'etcd-ca', 'for etcd nodes to communicate with each other'],
  ['etcd-server', 'etcd-ca', 'for serving etcd'],
  ['front-proxy-client', 'front-proxy-ca', 'for the front proxy client'],
  ['scheduler.conf', 'ca', `${EMBEDDED} scheduler manager to use`],
  ['super-admin.conf', 'ca', `${EMBEDDED} super-admin`],
];

export const allCertificates: readonly ManagedCertificate[] = rows.map(
  ([name, authority, purpose]) => ({ name, authority, longName: `certificate ${purpose}` }),
);

/** With external etcd, the etcd certificates are omitted: the administrator manages them. */
export function managedCertificates({ etcd }: ClusterConfiguration): ManagedCertificate[] {
  return allCertificates.filter(({ authority }) => !etcd.external || authority !== 'etcd-ca');
}

export function isInKubeconfig(name: string): boolean {
  return name.endsWith('.conf');
}

/** The path of a managed certificate or CA, or of its private key. */
export function certPathOf(cluster: ClusterConfiguration, name: string, extension = 'crt'): string {
  if (isInKubeconfig(name)) return `${KUBERNETES_DIR}/${name}`;
  return `${certBaseOf(cluster, name)}.${extension}`;
}

export function certBaseOf({ certificatesDir }: ClusterConfiguration, name: string): string {
  return `${certificatesDir}/${baseNameOf(name)}`;
}

export function readCertificate(
  context: Context,
  cluster: ClusterConfiguration,
  name: string,
): Certificate | KubeadmError {
  if (!isInKubeconfig(name)) return loadCertificate(context, certBaseOf(cluster, name));
  const embedding = readKubeconfig(context.machine, certPathOf(cluster, name));
  return embedding instanceof KubeadmError ? embedding : embedding.certificate;
}

/** A kubeconfig, with the entries that its current context selects. */
export interface ResolvedKubeconfig {
  readonly config: Kubeconfig;
  readonly cluster: ClusterInfo;
  readonly user: AuthInfo;
  readonly certificate: Certificate;
}

export function readKubeconfig(machine: Machine, path: string): ResolvedKubeconfig | KubeadmError {
  const config = loadKubeconfig(machine, path);
  if (typeof config === 'string') {
    return new KubeadmError(`failed to load kubeConfig file ${path}: ${config}`);
  }
  const missing = (what: string): KubeadmError =>
    new KubeadmError(`invalid kubeConfig file ${path}: missing ${what}`);
  const current = config['current-context'] ?? '';
  const context = config.contexts?.find(({ name }) => name === current)?.context;
  if (!context) return missing(`context ${current}`);
  const cluster = config.clusters?.find(({ name }) => name === context.cluster)?.cluster;
  if (!cluster) return missing(`cluster ${context.cluster}`);
  const user = config.users?.find(({ name }) => name === context.user)?.user;
  if (!user) return missing(`authInfo ${context.user}`);
  const [certificate] = decodeCertificates(
    decodeBase64(user['client-certificate-data'] ?? '') ?? '',
  );
  if (certificate) return { config, cluster, user, certificate };
  return new KubeadmError(`kubeConfig file ${path} does not have an embedded client certificate`);
}
