import { declareKind, statusSubresource, type Kind } from '../kind.ts';
import type { KubeObject } from '../object.ts';
import type { PodTemplate } from './pod-template.ts';
import type { ReplicaSetStatus } from './replica-set.ts';
import { scaleSubresource } from './scale.ts';

/** The predecessor of the ReplicaSet. Its selector is a plain map of labels. */
export interface ReplicationController extends KubeObject {
  spec: {
    replicas?: number;
    minReadySeconds?: number;
    selector?: Record<string, string>;
    template: PodTemplate;
  };
  status?: ReplicaSetStatus;
}

export const replicationControllerKind: Kind<ReplicationController> =
  declareKind<ReplicationController>({
    kind: 'ReplicationController',
    shortNames: ['rc'],
    categories: ['all'],
    subresources: [scaleSubresource, statusSubresource],
    storageName: 'controllers',
    storageVersionHash: 'Jond2If31h0=',
    module: 'more-kinds',
  });
