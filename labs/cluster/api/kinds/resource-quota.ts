import { declareKind, statusSubresource, type Kind } from '../kind.ts';
import type { KubeObject } from '../object.ts';

export type ResourceQuota = KubeObject;

export const resourceQuotaKind: Kind<ResourceQuota> = declareKind<ResourceQuota>({
  kind: 'ResourceQuota',
  shortNames: ['quota'],
  subresources: [statusSubresource],
  storageVersionHash: '8uhSgffRX6w=',
  module: 'more-kinds',
});
