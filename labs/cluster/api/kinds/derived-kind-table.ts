import { declareKind, defineKind, statusSubresource, type Kind } from '../kind.ts';
import { eventKind } from './event.ts';
import { horizontalPodAutoscalerKind } from './pod-autoscaler.ts';
import { bindingKind } from './pod-subresources.ts';

const clusterWide = { module: 'derived-kinds', isNamespaced: false } as const;

export const apiServiceKind: Kind = declareKind({
  ...clusterWide,
  group: 'apiregistration.k8s.io',
  kind: 'APIService',
  categories: ['api-extensions'],
  subresources: [statusSubresource],
  storageVersionHash: 'InPBPD7+PqM=',
});

export const ipAddressKind: Kind = declareKind({
  ...clusterWide,
  group: 'networking.k8s.io',
  kind: 'IPAddress',
  plural: 'ipaddresses',
  shortNames: ['ip'],
  storageVersionHash: '3f/plJFChNE=',
});

export const serviceCidrKind: Kind = declareKind({
  ...clusterWide,
  group: 'networking.k8s.io',
  kind: 'ServiceCIDR',
  subresources: [statusSubresource],
  storageVersionHash: 'gNLvruQhW2g=',
});

export const componentStatusKind: Kind = defineKind({
  ...clusterWide,
  kind: 'ComponentStatus',
  plural: 'componentstatuses',
  shortNames: ['cs'],
  verbs: ['get', 'list'],
  isStored: false,
  columns: [],
  checkName: () => [],
});

const converted = { module: 'derived-kinds', isStored: false } as const;

export const eventsV1Kind: Kind = {
  ...(eventKind as Kind),
  ...converted,
  group: 'events.k8s.io',
  typeName: 'Event_events',
};

export const autoscalerV1Kind: Kind = {
  ...(horizontalPodAutoscalerKind as Kind),
  ...converted,
  version: 'v1',
  typeName: 'HorizontalPodAutoscaler_autoscaling',
};

/** Kinds that the API server derives from other objects: see `apiserver/derived/`. */
export const derivedKinds: readonly Kind[] = [
  { ...(bindingKind as Kind), isStored: false, verbs: ['create'] },
  componentStatusKind,
  apiServiceKind,
  ipAddressKind,
  serviceCidrKind,
  eventsV1Kind,
  autoscalerV1Kind,
];
