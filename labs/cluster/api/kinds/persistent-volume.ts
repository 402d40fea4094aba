import { declareKind, statusSubresource, type Kind } from '../kind.ts';
import type { KubeObject } from '../object.ts';
import type { NodeSelectorTerm } from './affinity.ts';
import type { ObjectReference } from './event.ts';
import type { Volume } from './pod-spec.ts';

export type AccessMode = 'ReadWriteOnce' | 'ReadOnlyMany' | 'ReadWriteMany' | 'ReadWriteOncePod';

/** A piece of storage, and how a node reaches it. */
export interface PersistentVolume extends KubeObject {
  spec: {
    capacity?: Record<string, string>;
    accessModes?: AccessMode[];
    claimRef?: ObjectReference;
    persistentVolumeReclaimPolicy?: string;
    storageClassName?: string;
    volumeAttributesClassName?: string;
    mountOptions?: string[];
    volumeMode?: string;
    nodeAffinity?: { required?: { nodeSelectorTerms: NodeSelectorTerm[] } };
    hostPath?: { path: string; type?: string };
    local?: { path: string };
    nfs?: Volume['nfs'];
    csi?: { driver: string; volumeHandle: string; fsType?: string; readOnly?: boolean };
  };
  status?: {
    phase?: 'Pending' | 'Available' | 'Bound' | 'Released' | 'Failed';
    message?: string;
    reason?: string;
  };
}

export const persistentVolumeKind: Kind<PersistentVolume> = declareKind<PersistentVolume>({
  kind: 'PersistentVolume',
  shortNames: ['pv'],
  isNamespaced: false,
  subresources: [statusSubresource],
  storageVersionHash: 'HN/zwEC+JgM=',
  module: 'storage-kinds',
});
