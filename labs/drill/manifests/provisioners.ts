/* Tells from a StorageClass's provisioner which nodes can mount its volumes. */
import type { Container, StorageClass } from '../../cluster/api/index.ts';

/** An allow list. It matches whole words, since operators and charts add their own prefixes. */
const NETWORKED = new RegExp(
  '\\b(?:nfs|efs|smb|ceph|cephfs|glusterfs|longhorn|azure-file|' +
    'file\\.csi\\.azure\\.com|filestore\\.csi\\.storage\\.gke\\.io)\\b',
);
const ZONAL = /\bebs\b|\bpd\b|disk\.csi\.azure\.com|azure-disk|cinder/;

/** These are mounted without being attached, so nothing keeps a `ReadWriteOnce` one on a node. */
const FILE_SHARE = /\b(?:nfs|efs|azure-file|file\.csi\.azure\.com)\b/;
/** NFS provisioners that use an existing server. Others, such as Ganesha, may be the server. */
const NFS_CLIENT = /^nfs\.csi\.k8s\.io$|nfs-subdir|nfs-client/;
const SERVICE_NAME = /\.svc(?![\w-])|\.cluster\.local\b/;

/** What provides a volume: a StorageClass, or the same fields of an existing volume. */
export type Backend = Pick<StorageClass, 'parameters' | 'provisioner'>;

/** The fields that a PersistentVolume's spec and a pod's volume have in common. */
export interface VolumeSource {
  readonly csi?: { driver?: string; volumeAttributes?: Record<string, string> };
  readonly nfs?: { server?: string };
}

export function backendOf({ csi, nfs }: VolumeSource): Backend {
  if (nfs) return { provisioner: 'nfs', parameters: { server: nfs.server ?? '' } };
  return { provisioner: csi?.driver ?? '', parameters: csi?.volumeAttributes ?? {} };
}

export function isFileShare({ provisioner = '' }: Backend): boolean {
  return FILE_SHARE.test(provisioner);
}

/** A provisioner such as nfs-subdir gets its server from its own pod, not from the StorageClass. */
export function withServer(backend: Backend, containers: readonly Container[]): Backend {
  const valueOf = ({ env = [] }: Container, name: string): string | undefined =>
    env.find((variable) => variable.name === name)?.value;
  const own = containers.find((one) => valueOf(one, 'PROVISIONER_NAME') === backend.provisioner);
  const server = own && valueOf(own, 'NFS_SERVER');
  return server ? { ...backend, parameters: { server, ...backend.parameters } } : backend;
}

/** Says how a volume can fail with a node other than its pod's, as the end of a sentence. */
export function findNodeDependence(
  { parameters = {}, provisioner = '' }: Backend,
  isShared: boolean,
): string | undefined {
  if (/\blonghorn\b/.test(provisioner)) {
    if (parameters['numberOfReplicas'] === '1' && parameters['dataLocality'] !== 'strict-local') {
      return 'has only one Longhorn replica';
    }
    if (isShared) return 'is served by a single Longhorn share manager pod';
  }
  // Rook puts its namespace, such as openshift-storage, before the Ceph driver's name.
  if (isShared && /\brook\b|\.cephfs\.csi\./.test(provisioner))
    return 'is served by Rook’s pods in the cluster';
  // The SMB driver calls its server `source`.
  const server = parameters['server'] ?? parameters['source'];
  if (SERVICE_NAME.test(server ?? '')) return 'is served from inside the cluster';
  const mayBeServer = /\bnfs(?:rwx)?\b|ganesha/.test(provisioner) && !NFS_CLIENT.test(provisioner);
  return mayBeServer && !server ? 'may be served by a single NFS server pod' : undefined;
}

/** `unknown` includes node-local storage. */
export function reachOf({
  parameters = {},
  provisioner = '',
}: StorageClass): 'cluster' | 'zone' | 'unknown' {
  if (NETWORKED.test(provisioner)) return 'cluster';
  if (!ZONAL.test(provisioner)) return 'unknown';
  // Azure's zone-redundant disks can be attached in any zone.
  return isAzureRedundant(parameters) ? 'cluster' : 'zone';
}

/** Any node can mount such a file share, but it fails with its zone. Returns the setting to use. */
export function findRedundantSetting({
  parameters = {},
  provisioner = '',
}: StorageClass): string | undefined {
  // https://github.com/kubernetes-sigs/azurefile-csi-driver/blob/master/docs/driver-parameters.md
  if (/azure-file|file\.csi\.azure\.com/.test(provisioner) && !isAzureRedundant(parameters)) {
    return 'a `skuName` that ends in `ZRS`';
  }
  // https://cloud.google.com/filestore/docs/service-tiers
  const isRegional = /^(?:regional|enterprise)$/i.test(parameters['tier'] ?? '');
  return /\bfilestore\b/.test(provisioner) && !isRegional ? '`tier: regional`' : undefined;
}

function isAzureRedundant(parameters: Readonly<Record<string, string>>): boolean {
  return Object.entries(parameters).some(
    ([key, value]) => /^(?:skuName|storageAccountType)$/i.test(key) && value.endsWith('ZRS'),
  );
}
