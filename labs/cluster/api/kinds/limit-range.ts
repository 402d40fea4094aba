import { declareKind, type Kind } from '../kind.ts';
import type { KubeObject } from '../object.ts';

export type LimitRange = KubeObject;

export const limitRangeKind: Kind<LimitRange> = declareKind<LimitRange>({
  kind: 'LimitRange',
  shortNames: ['limits'],
  storageVersionHash: 'EBKMFVe6cwo=',
  module: 'more-kinds',
});
