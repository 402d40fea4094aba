import { declareKind, statusSubresource, type Kind } from '../kind.ts';
import type { KubeObject } from '../object.ts';

export type PersistentVolume = KubeObject;

export const persistentVolumeKind: Kind<PersistentVolume> = declareKind<PersistentVolume>({
  kind: 'PersistentVolume',
  shortNames: ['pv'],
  isNamespaced: false,
  subresources: [statusSubresource],
  storageVersionHash: 'HN/zwEC+JgM=',
  module: 'storage-kinds',
});
