import { invalidValue } from '../field-error.ts';
import { defineKind, statusSubresource, type Kind } from '../kind.ts';
import { formatSelector, type MetaSelector } from '../meta-selector.ts';
import { isDnsSubdomain } from '../name-rule.ts';
import type { KubeObject } from '../object.ts';
import { ageColumn, nameColumn, workloadDescriptions as about } from './column-table.ts';
import { checkNotNegative } from './field-checks.ts';
import { setTemplateDefaults } from './pod-defaults.ts';
import {
  checkWorkload,
  templateColumns,
  prepareStatusWithAnnotations,
  type PodTemplate,
} from './pod-template.ts';
import type { WorkloadCondition } from './replica-set.ts';
import { scaleSubresource } from './scale.ts';
import { checkDeploymentStrategy } from './update-strategy.ts';

/** Runs replicas of a pod template and rolls out changes to it through ReplicaSets. */
export interface Deployment extends KubeObject {
  spec: DeploymentSpec;
  status?: DeploymentStatus;
}

export interface DeploymentSpec {
  replicas?: number;
  selector?: MetaSelector;
  template: PodTemplate;
  strategy?: {
    type?: 'Recreate' | 'RollingUpdate';
    rollingUpdate?: { maxUnavailable?: number | string; maxSurge?: number | string };
  };
  minReadySeconds?: number;
  revisionHistoryLimit?: number;
  paused?: boolean;
  progressDeadlineSeconds?: number;
}

export interface DeploymentStatus {
  observedGeneration?: number;
  replicas?: number;
  updatedReplicas?: number;
  readyReplicas?: number;
  availableReplicas?: number;
  unavailableReplicas?: number;
  terminatingReplicas?: number;
  conditions?: WorkloadCondition[];
  collisionCount?: number;
}

export const deploymentKind: Kind<Deployment> = defineKind<Deployment>({
  group: 'apps',
  kind: 'Deployment',
  shortNames: ['deploy'],
  categories: ['all'],
  storageVersionHash: '8aSe+NMegvE=',
  hasGeneration: true,
  subresources: [scaleSubresource, statusSubresource],
  columns: [
    nameColumn,
    {
      name: 'Ready',
      description: about.ready,
      cell: ({ spec, status }) => `${status?.readyReplicas ?? 0}/${spec.replicas ?? 0}`,
    },
    {
      name: 'Up-to-date',
      description: about.updated,
      cell: ({ status }) => String(status?.updatedReplicas ?? 0),
    },
    {
      name: 'Available',
      description: about.available,
      cell: ({ status }) => String(status?.availableReplicas ?? 0),
    },
    ageColumn,
    ...templateColumns<Deployment>(({ spec }) => spec.template),
    {
      name: 'Selector',
      priority: 1,
      description: about.selector,
      cell: ({ spec }) => formatSelector(spec.selector ?? {}),
    },
  ],
  checkName: isDnsSubdomain,
  setDefaults: ({ spec }) => {
    spec.replicas ??= 1;
    spec.revisionHistoryLimit ??= 10;
    spec.progressDeadlineSeconds ??= 600;
    spec.strategy ??= {};
    spec.strategy.type ||= 'RollingUpdate';
    if (spec.strategy.type === 'RollingUpdate') {
      const rolling = (spec.strategy.rollingUpdate ??= {});
      rolling.maxUnavailable ??= '25%';
      rolling.maxSurge ??= '25%';
    }
    spec.template ??= { spec: { containers: [] } };
    spec.template.spec ??= { containers: [] };
    setTemplateDefaults(spec.template);
  },
  prepareForStatus: prepareStatusWithAnnotations,
  validate: ({ spec }, old) => [
    ...checkNotNegative(spec.replicas, 'spec.replicas'),
    ...checkWorkload(spec, old?.spec),
    ...checkDeploymentStrategy(spec.strategy),
    ...checkNotNegative(spec.minReadySeconds, 'spec.minReadySeconds'),
    ...checkNotNegative(spec.revisionHistoryLimit, 'spec.revisionHistoryLimit'),
    ...checkNotNegative(spec.progressDeadlineSeconds, 'spec.progressDeadlineSeconds'),
    ...checkDeadline(spec),
  ],
});

function checkDeadline({ minReadySeconds = 0, progressDeadlineSeconds }: DeploymentSpec) {
  if (progressDeadlineSeconds === undefined || progressDeadlineSeconds > minReadySeconds) return [];
  const why = 'must be greater than minReadySeconds';
  return [invalidValue('spec.progressDeadlineSeconds', progressDeadlineSeconds, why)];
}
