import { defineKind, type Kind, type Subresource } from '../kind.ts';
import { formatSelector, selectorOf } from '../meta-selector.ts';
import { isDnsSubdomain } from '../name-rule.ts';
import type { KubeObject } from '../object.ts';
import { ageColumn, nameColumn } from './column-table.ts';
import { checkNotNegative } from './field-checks.ts';

/** The body of the `/scale` subresource, which exposes the replica count of any scalable kind. */
export interface Scale extends KubeObject {
  spec: { replicas?: number };
  status: { replicas: number; selector?: string };
}

/** Not a top-level resource: it's served only as a subresource. */
export const scaleKind: Kind<Scale> = defineKind<Scale>({
  group: 'autoscaling',
  kind: 'Scale',
  columns: [
    nameColumn,
    { name: 'Desired', type: 'integer', description: '', cell: ({ spec }) => spec.replicas ?? 0 },
    { name: 'Available', type: 'integer', description: '', cell: ({ status }) => status.replicas },
    ageColumn,
  ],
  checkName: isDnsSubdomain,
  validate: ({ spec }) => checkNotNegative(spec.replicas, 'spec.replicas'),
});

export const scaleSubresource: Subresource = {
  name: 'scale',
  verbs: ['get', 'patch', 'update'],
  answers: { group: 'autoscaling', version: 'v1', kind: 'Scale' },
};

interface Scalable extends KubeObject {
  spec: { replicas?: number };
  status?: { replicas?: number };
}

export function scaleOf(object: Scalable): Scale {
  const { metadata, spec, status } = object;
  const { creationTimestamp, name, namespace, resourceVersion, uid } = metadata;
  const selector = formatSelector(selectorOf(object));
  return {
    kind: 'Scale',
    apiVersion: 'autoscaling/v1',
    metadata: {
      ...(name !== undefined && { name }),
      ...(namespace !== undefined && { namespace }),
      ...(uid !== undefined && { uid }),
      ...(resourceVersion !== undefined && { resourceVersion }),
      ...(creationTimestamp !== undefined && { creationTimestamp }),
    },
    spec: spec.replicas ? { replicas: spec.replicas } : {},
    status: { replicas: status?.replicas ?? 0, ...(selector !== '' && { selector }) },
  };
}
