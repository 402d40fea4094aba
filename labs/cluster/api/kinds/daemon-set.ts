import { defineKind, statusSubresource, type Kind } from '../kind.ts';
import { formatSelector, type MetaSelector } from '../meta-selector.ts';
import { isDnsSubdomain } from '../name-rule.ts';
import type { KubeObject } from '../object.ts';
import { ageColumn, daemonDescriptions as about, nameColumn } from './column-table.ts';
import { checkNotNegative } from './field-checks.ts';
import { setTemplateDefaults } from './pod-defaults.ts';
import { checkWorkload, templateColumns, type PodTemplate } from './pod-template.ts';
import { checkDaemonSetStrategy } from './update-strategy.ts';

/** Runs one pod on every eligible node. */
export interface DaemonSet extends KubeObject {
  spec: {
    selector?: MetaSelector;
    template: PodTemplate;
    updateStrategy?: {
      type?: 'RollingUpdate' | 'OnDelete';
      rollingUpdate?: { maxUnavailable?: number | string; maxSurge?: number | string };
    };
    minReadySeconds?: number;
    revisionHistoryLimit?: number;
  };
  status?: DaemonSetStatus;
}

export interface DaemonSetStatus {
  currentNumberScheduled: number;
  numberMisscheduled: number;
  desiredNumberScheduled: number;
  numberReady: number;
  observedGeneration?: number;
  updatedNumberScheduled?: number;
  numberAvailable?: number;
  numberUnavailable?: number;
}

const count = (field: keyof DaemonSetStatus) => ({
  type: 'integer' as const,
  cell: ({ status }: DaemonSet) => status?.[field] ?? 0,
});

export const daemonSetKind: Kind<DaemonSet> = defineKind<DaemonSet>({
  group: 'apps',
  kind: 'DaemonSet',
  shortNames: ['ds'],
  categories: ['all'],
  storageVersionHash: 'dd7pWHUlMKQ=',
  hasGeneration: true,
  subresources: [statusSubresource],
  columns: [
    nameColumn,
    { name: 'Desired', description: about.desired, ...count('desiredNumberScheduled') },
    { name: 'Current', description: about.current, ...count('currentNumberScheduled') },
    { name: 'Ready', description: about.ready, ...count('numberReady') },
    { name: 'Up-to-date', description: about.updated, ...count('updatedNumberScheduled') },
    { name: 'Available', description: about.available, ...count('numberAvailable') },
    {
      name: 'Node Selector',
      description: about.nodeSelector,
      cell: ({ spec }) =>
        formatSelector({ matchLabels: spec.template.spec.nodeSelector ?? {} }) || '<none>',
    },
    ageColumn,
    ...templateColumns<DaemonSet>(({ spec }) => spec.template),
    {
      name: 'Selector',
      priority: 1,
      description: about.selector,
      cell: ({ spec }) => formatSelector(spec.selector ?? {}),
    },
  ],
  checkName: isDnsSubdomain,
  setDefaults: ({ spec }) => {
    spec.updateStrategy ??= {};
    spec.updateStrategy.type ||= 'RollingUpdate';
    if (spec.updateStrategy.type === 'RollingUpdate') {
      const rolling = (spec.updateStrategy.rollingUpdate ??= {});
      rolling.maxUnavailable ??= 1;
      rolling.maxSurge ??= 0;
    }
    spec.revisionHistoryLimit ??= 10;
    spec.template ??= { spec: { containers: [] } };
    spec.template.spec ??= { containers: [] };
    setTemplateDefaults(spec.template);
  },
  validate: ({ spec }, old) => [
    ...checkWorkload(spec, old?.spec, 'DaemonSet'),
    ...checkNotNegative(spec.minReadySeconds, 'spec.minReadySeconds'),
    ...checkDaemonSetStrategy(spec.updateStrategy),
    ...checkNotNegative(spec.revisionHistoryLimit, 'spec.revisionHistoryLimit'),
  ],
});
