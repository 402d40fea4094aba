import { declareKind, statusSubresource, type Kind } from '../kind.ts';
import type { MetaSelector } from '../meta-selector.ts';
import type { KubeObject } from '../object.ts';
import type { PersistentVolumeClaim } from './persistent-volume-claim.ts';
import type { PodTemplate } from './pod-template.ts';
import { scaleSubresource } from './scale.ts';

/** Pods with stable names, each with its own PersistentVolumeClaims. */
export interface StatefulSet extends KubeObject {
  spec: {
    replicas?: number;
    selector?: MetaSelector;
    template: PodTemplate;
    volumeClaimTemplates?: PersistentVolumeClaim[];
    serviceName?: string;
    podManagementPolicy?: 'OrderedReady' | 'Parallel';
    updateStrategy?: {
      type?: 'RollingUpdate' | 'OnDelete';
      rollingUpdate?: { partition?: number; maxUnavailable?: number | string };
    };
    revisionHistoryLimit?: number;
    minReadySeconds?: number;
    persistentVolumeClaimRetentionPolicy?: { whenDeleted?: Retention; whenScaled?: Retention };
    ordinals?: { start?: number };
  };
  status?: StatefulSetStatus;
}

type Retention = 'Retain' | 'Delete';

export interface StatefulSetStatus {
  observedGeneration?: number;
  replicas: number;
  readyReplicas?: number;
  currentReplicas?: number;
  updatedReplicas?: number;
  currentRevision?: string;
  updateRevision?: string;
  collisionCount?: number;
  availableReplicas?: number;
}

export const statefulSetKind: Kind<StatefulSet> = declareKind<StatefulSet>({
  group: 'apps',
  kind: 'StatefulSet',
  shortNames: ['sts'],
  categories: ['all'],
  subresources: [scaleSubresource, statusSubresource],
  storageVersionHash: 'H+vl74LkKdo=',
  module: 'stateful-set-kind',
});
