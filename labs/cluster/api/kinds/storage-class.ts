import { declareKind, type Kind } from '../kind.ts';
import type { KubeObject } from '../object.ts';

export type StorageClass = KubeObject;

export const storageClassKind: Kind<StorageClass> = declareKind<StorageClass>({
  group: 'storage.k8s.io',
  kind: 'StorageClass',
  plural: 'storageclasses',
  shortNames: ['sc'],
  isNamespaced: false,
  storageVersionHash: 'K+m6uJwbjGY=',
  module: 'storage-kinds',
});
