import { declareKind, type Kind } from '../kind.ts';
import type { KubeObject } from '../object.ts';

/** Names the provisioner that creates volumes for claims, and the settings of those volumes. */
export interface StorageClass extends KubeObject {
  provisioner?: string;
  parameters?: Record<string, string>;
  reclaimPolicy?: string;
  mountOptions?: string[];
  allowVolumeExpansion?: boolean;
  volumeBindingMode?: string;
  allowedTopologies?: { matchLabelExpressions?: { key: string; values: string[] }[] }[];
}

export const storageClassKind: Kind<StorageClass> = declareKind<StorageClass>({
  group: 'storage.k8s.io',
  kind: 'StorageClass',
  plural: 'storageclasses',
  shortNames: ['sc'],
  isNamespaced: false,
  storageVersionHash: 'K+m6uJwbjGY=',
  module: 'storage-kinds',
});
