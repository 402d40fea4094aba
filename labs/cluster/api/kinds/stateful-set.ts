import { declareKind, statusSubresource, type Kind } from '../kind.ts';
import type { KubeObject } from '../object.ts';
import { scaleSubresource } from './scale.ts';

export type StatefulSet = KubeObject;

export const statefulSetKind: Kind<StatefulSet> = declareKind<StatefulSet>({
  group: 'apps',
  kind: 'StatefulSet',
  shortNames: ['sts'],
  categories: ['all'],
  subresources: [scaleSubresource, statusSubresource],
  storageVersionHash: 'H+vl74LkKdo=',
  module: 'stateful-set-kind',
});
