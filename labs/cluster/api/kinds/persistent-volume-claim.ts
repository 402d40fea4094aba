import { declareKind, statusSubresource, type Kind } from '../kind.ts';
import type { KubeObject } from '../object.ts';

export type PersistentVolumeClaim = KubeObject;

export const persistentVolumeClaimKind: Kind<PersistentVolumeClaim> =
  declareKind<PersistentVolumeClaim>({
    kind: 'PersistentVolumeClaim',
    shortNames: ['pvc'],
    subresources: [statusSubresource],
    storageVersionHash: 'QWTyNDq0dC4=',
    module: 'storage-kinds',
  });
