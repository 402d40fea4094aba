import { isFields, type KubeObject } from '../../cluster/api/index.ts';
import type { CustomResourceState } from './state-shape.ts';

const FIELDS_MAX = 8;
const VALUE_CHARACTERS_MAX = 60;

/**
 * Detects a custom resource by the dot in its API group. Built-in workloads' groups have no dot.
 */
export function isCustom({ apiVersion }: KubeObject): boolean {
  return /\..*\//.test(apiVersion);
}

/** Operators don't always mark their reference as the controller, so any reference counts. */
function owns(owner: KubeObject, { metadata }: KubeObject): boolean {
  return metadata.ownerReferences?.some(({ uid }) => uid === owner.metadata.uid) ?? false;
}

export function customResourceState(
  resource: KubeObject,
  candidates: readonly KubeObject[],
): CustomResourceState {
  return {
    group: resource.apiVersion.split('/')[0]!,
    owned: candidates
      .filter((object) => owns(resource, object))
      .map(({ kind, metadata: { name = '', namespace = '' } }) => ({ kind, namespace, name })),
    spec: plainFields(resource.spec),
    status: plainFields(resource.status),
    isTerminating: resource.metadata.deletionTimestamp !== undefined,
  };
}

function plainFields(fields: unknown): string[] {
  return Object.entries(isFields(fields) ? fields : {})
    .filter(([, value]) => typeof value !== 'object')
    .slice(0, FIELDS_MAX)
    .map(([key, value]) => `${key}: ${String(value)}`)
    .map((text) =>
      text.length > VALUE_CHARACTERS_MAX ? `${text.slice(0, VALUE_CHARACTERS_MAX)}…` : text,
    );
}
