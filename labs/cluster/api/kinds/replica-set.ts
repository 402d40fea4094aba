import { defineKind, statusSubresource, type Kind } from '../kind.ts';
import { formatSelector, type MetaSelector } from '../meta-selector.ts';
import { isDnsSubdomain } from '../name-rule.ts';
import type { KubeObject } from '../object.ts';
import { ageColumn, nameColumn, workloadDescriptions as about } from './column-table.ts';
import { checkNotNegative } from './field-checks.ts';
import { setTemplateDefaults } from './pod-defaults.ts';
import { checkWorkload, templateColumns } from './pod-template.ts';
import type { PodTemplate } from './pod-template.ts';
import { scaleSubresource } from './scale.ts';

/** Keeps a given number of identical pods running. */
export interface ReplicaSet extends KubeObject {
  spec: ReplicaSetSpec;
  status?: ReplicaSetStatus;
}

interface ReplicaSetSpec {
  replicas?: number;
  minReadySeconds?: number;
  selector?: MetaSelector;
  template: PodTemplate;
}

export interface ReplicaSetStatus {
  replicas: number;
  fullyLabeledReplicas?: number;
  readyReplicas?: number;
  availableReplicas?: number;
  terminatingReplicas?: number;
  observedGeneration?: number;
  conditions?: WorkloadCondition[];
}

export interface WorkloadCondition {
  type: string;
  status: 'True' | 'False' | 'Unknown';
  lastUpdateTime?: string;
  lastTransitionTime?: string;
  reason?: string;
  message?: string;
}

export const replicaSetKind: Kind<ReplicaSet> = defineKind<ReplicaSet>({
  group: 'apps',
  kind: 'ReplicaSet',
  shortNames: ['rs'],
  categories: ['all'],
  storageVersionHash: 'P1RzHs8/mWQ=',
  hasGeneration: true,
  subresources: [scaleSubresource, statusSubresource],
  columns: [
    nameColumn,
    {
      name: 'Desired',
      type: 'integer',
      description: about.desired,
      cell: ({ spec }) => spec.replicas ?? 0,
    },
    {
      name: 'Current',
      type: 'integer',
      description: about.current,
      cell: ({ status }) => status?.replicas ?? 0,
    },
    {
      name: 'Ready',
      type: 'integer',
      description: about.readyOfSet,
      cell: ({ status }) => status?.readyReplicas ?? 0,
    },
    ageColumn,
    ...templateColumns<ReplicaSet>(({ spec }) => spec.template),
    {
      name: 'Selector',
      priority: 1,
      description: about.selectorOfSet,
      cell: ({ spec }) => formatSelector(spec.selector ?? {}),
    },
  ],
  checkName: isDnsSubdomain,
  setDefaults: ({ spec }) => {
    spec.replicas ??= 1;
    spec.template ??= { spec: { containers: [] } };
    spec.template.spec ??= { containers: [] };
    setTemplateDefaults(spec.template);
  },
  validate: ({ spec }, old) => [
    ...checkNotNegative(spec.replicas, 'spec.replicas'),
    ...checkNotNegative(spec.minReadySeconds, 'spec.minReadySeconds'),
    ...checkWorkload(spec, old?.spec),
  ],
});
