/* Tells from a StorageClass's provisioner which nodes can mount its volumes. */
import type { StorageClass } from '../../../cluster/api/index.ts';

/** An allow list. It matches whole words, since operators and charts add their own prefixes. */
const NETWORKED = new RegExp(
  '\\b(?:nfs|efs|smb|ceph|cephfs|glusterfs|longhorn|azure-file|' +
    'file\\.csi\\.azure\\.com|filestore\\.csi\\.storage\\.gke\\.io)\\b',
);
const ZONAL = /\bebs\b|\bpd\b|disk\.csi\.azure\.com|azure-disk|cinder/;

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
