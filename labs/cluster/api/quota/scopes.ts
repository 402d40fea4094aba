import type { Pod, ResourceQuota, ScopeRequirement } from '../kinds/index.ts';
import { qosClassOf } from '../kinds/pod-qos.ts';
import { isFields } from '../json.ts';
import type { KubeObject } from '../object.ts';

/** `spec.scopes` is a short form of `spec.scopeSelector`. */
export function requirementsOf({ spec }: ResourceQuota): ScopeRequirement[] {
  const listed = (spec.scopes ?? []).map((scopeName) => ({ scopeName, operator: 'Exists' }));
  return [...listed, ...(spec.scopeSelector?.matchExpressions ?? [])];
}

/** Whether an object counts against a quota. A quota without scopes covers every object. */
export function isInScope(quota: ResourceQuota, object: KubeObject): boolean {
  return requirementsOf(quota).every((requirement) => {
    if (object.kind === 'Pod') return matchesPod(requirement, object as Pod);
    if (requirement.scopeName !== 'VolumeAttributesClass') return false;
    const spec = object.spec as { volumeAttributesClassName?: string } | undefined;
    const isClaim = object.kind === 'PersistentVolumeClaim';
    return isClaim && matchesName(requirement, spec?.volumeAttributesClassName);
  });
}

function matchesPod(requirement: ScopeRequirement, { spec }: Pod): boolean {
  switch (requirement.scopeName) {
    case 'Terminating':
      return spec.activeDeadlineSeconds !== undefined;
    case 'NotTerminating':
      return spec.activeDeadlineSeconds === undefined;
    case 'BestEffort':
      return qosClassOf(spec) === 'BestEffort';
    case 'NotBestEffort':
      return qosClassOf(spec) !== 'BestEffort';
    case 'PriorityClass':
      return matchesName(requirement, spec.priorityClassName);
    case 'CrossNamespacePodAffinity':
      return namesNamespaces(spec.affinity);
    default:
      return false;
  }
}

function matchesName({ operator, values = [] }: ScopeRequirement, name = ''): boolean {
  if (operator === 'Exists') return name !== '';
  if (operator === 'DoesNotExist') return name === '';
  return values.includes(name) === (operator === 'In');
}

/** Whether any pod affinity or anti-affinity term sets `namespaces` or `namespaceSelector`. */
function namesNamespaces(value: unknown): boolean {
  if (Array.isArray(value)) return value.some(namesNamespaces);
  if (!isFields(value)) return false;
  if (!('topologyKey' in value)) return Object.values(value).some(namesNamespaces);
  const { namespaces, namespaceSelector } = value;
  return namespaceSelector !== undefined || (Array.isArray(namespaces) && namespaces.length > 0);
}
