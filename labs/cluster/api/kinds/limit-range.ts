import { declareKind, type Kind } from '../kind.ts';
import type { KubeObject } from '../object.ts';

/** Defaults and bounds for the resources of each container, pod or claim in a namespace. */
export interface LimitRange extends KubeObject {
  spec: { limits?: LimitRangeItem[] };
}

export interface LimitRangeItem {
  type?: string;
  min?: Record<string, string>;
  max?: Record<string, string>;
  default?: Record<string, string>;
  defaultRequest?: Record<string, string>;
  maxLimitRequestRatio?: Record<string, string>;
}

export const limitRangeKind: Kind<LimitRange> = declareKind<LimitRange>({
  kind: 'LimitRange',
  shortNames: ['limits'],
  storageVersionHash: 'EBKMFVe6cwo=',
  module: 'more-kinds',
});
