import { defineKind, statusSubresource, type Kind } from '../kind.ts';
import { formatSelector } from '../meta-selector.ts';
import { isDnsSubdomain } from '../name-rule.ts';
import type { KubeObject, ObjectMeta } from '../object.ts';
import { ageOf } from '../timestamp.ts';
import { ageColumn, cronJobDescriptions as about, nameColumn } from './column-table.ts';
import type { ObjectReference } from './event.ts';
import type { JobSpec } from './job-spec.ts';
import { setTemplateDefaults } from './pod-defaults.ts';
import { templateColumns } from './pod-template.ts';

/** Creates Jobs on a repeating schedule. */
export interface CronJob extends KubeObject {
  spec: {
    /** In cron format: `minute hour day month weekday`. */
    schedule: string;
    timeZone?: string;
    startingDeadlineSeconds?: number;
    concurrencyPolicy?: 'Allow' | 'Forbid' | 'Replace';
    suspend?: boolean;
    jobTemplate: { metadata?: ObjectMeta; spec: JobSpec };
    successfulJobsHistoryLimit?: number;
    failedJobsHistoryLimit?: number;
  };
  status?: CronJobStatus;
}

export interface CronJobStatus {
  active?: ObjectReference[];
  lastScheduleTime?: string;
  lastSuccessfulTime?: string;
}

export const cronJobKind: Kind<CronJob> = defineKind<CronJob>({
  group: 'batch',
  kind: 'CronJob',
  shortNames: ['cj'],
  categories: ['all'],
  storageVersionHash: 'sd5LIXh4Fjs=',
  hasGeneration: true,
  subresources: [statusSubresource],
  columns: [
    nameColumn,
    { name: 'Schedule', description: about.schedule, cell: ({ spec }) => spec.schedule },
    {
      name: 'Timezone',
      description: about.timeZone,
      cell: ({ spec }) => spec.timeZone ?? '<none>',
    },
    {
      name: 'Suspend',
      description: about.suspend,
      cell: ({ spec }) => (spec.suspend ? 'True' : 'False'),
    },
    {
      name: 'Active',
      type: 'integer',
      description: about.active,
      cell: ({ status }) => status?.active?.length ?? 0,
    },
    {
      name: 'Last Schedule',
      description: about.lastScheduleTime,
      cell: ({ status }, nowSeconds) => {
        return status?.lastScheduleTime ? ageOf(status.lastScheduleTime, nowSeconds) : '<none>';
      },
    },
    ageColumn,
    ...templateColumns<CronJob>(({ spec }) => spec.jobTemplate.spec.template),
    {
      name: 'Selector',
      priority: 1,
      description: about.selector,
      cell: ({ spec }) => formatSelector(spec.jobTemplate.spec.selector ?? {}) || '<none>',
    },
  ],
  checkName: isDnsSubdomain,
  setDefaults: ({ spec }) => {
    spec.concurrencyPolicy ||= 'Allow';
    spec.suspend ??= false;
    spec.successfulJobsHistoryLimit ??= 3;
    spec.failedJobsHistoryLimit ??= 1;
    const template = ((spec.jobTemplate ??= {} as never).spec ??= {} as never);
    template.template ??= { spec: { containers: [] } };
    template.template.spec ??= { containers: [] };
    setTemplateDefaults(template.template);
  },
  isValidatedOnDemand: true,
});
