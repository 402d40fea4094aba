import { declareKind, statusSubresource, type Kind } from '../kind.ts';
import type { KubeObject } from '../object.ts';

/** Caps the total resources and the number of objects in a namespace. */
export interface ResourceQuota extends KubeObject {
  spec: {
    hard?: Record<string, string>;
    scopes?: string[];
    scopeSelector?: { matchExpressions?: ScopeRequirement[] };
  };
  status?: { hard?: Record<string, string>; used?: Record<string, string> };
}

export interface ScopeRequirement {
  scopeName: string;
  operator: string;
  values?: string[];
}

export const resourceQuotaKind: Kind<ResourceQuota> = declareKind<ResourceQuota>({
  kind: 'ResourceQuota',
  shortNames: ['quota'],
  subresources: [statusSubresource],
  storageVersionHash: '8uhSgffRX6w=',
  module: 'more-kinds',
});
