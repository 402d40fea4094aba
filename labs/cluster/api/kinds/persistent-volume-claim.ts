import { declareKind, statusSubresource, type Kind } from '../kind.ts';
import type { MetaSelector } from '../meta-selector.ts';
import type { KubeObject } from '../object.ts';
import type { AccessMode } from './persistent-volume.ts';
import type { PodSpec } from './pod-spec.ts';

export interface ClaimSpec {
  accessModes?: AccessMode[];
  selector?: MetaSelector;
  resources?: { requests?: Record<string, string>; limits?: Record<string, string> };
  volumeName?: string;
  /** Unset means the default class, and '' means no class. */
  storageClassName?: string;
  volumeAttributesClassName?: string;
  volumeMode?: string;
}

/** A request for storage, which pods in its namespace refer to by name. */
export interface PersistentVolumeClaim extends KubeObject {
  spec: ClaimSpec;
  status?: {
    phase?: 'Pending' | 'Bound' | 'Lost';
    accessModes?: AccessMode[];
    capacity?: Record<string, string>;
  };
}

export const persistentVolumeClaimKind: Kind<PersistentVolumeClaim> =
  declareKind<PersistentVolumeClaim>({
    kind: 'PersistentVolumeClaim',
    shortNames: ['pvc'],
    subresources: [statusSubresource],
    storageVersionHash: 'QWTyNDq0dC4=',
    module: 'storage-kinds',
  });

export function claimNamesOf({ spec }: { readonly spec: PodSpec }): string[] {
  return spec.volumes?.flatMap((volume) => volume.persistentVolumeClaim?.claimName ?? []) ?? [];
}
