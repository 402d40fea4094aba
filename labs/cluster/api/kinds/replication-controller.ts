import { declareKind, statusSubresource, type Kind } from '../kind.ts';
import type { KubeObject } from '../object.ts';
import { scaleSubresource } from './scale.ts';

export type ReplicationController = KubeObject;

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
