import { defineKind, type Kind, type Subresource } from '../kind.ts';
import { formatSelector, selectorOf } from '../meta-selector.ts';
import { isDnsSubdomain } from '../name-rule.ts';
import type { KubeObject } from '../object.ts';
import { ageColumn, nameColumn } from './column-table.ts';
import { checkNotNegative } from './field-checks.ts';

/** How many copies there are to be, asked the same way of every kind that has copies. */
export interface Scale extends KubeObject {
  spec: { replicas?: number };
  status: { replicas: number; selector?: string };
}

/** No resource of its own: it is read and written below others. */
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

/** What has copies. */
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
