import { parseSchedule } from '../cron-schedule.ts';
import { invalidValue, required, unsupported, type FieldError } from '../field-error.ts';
import { defineKind, statusSubresource, type Kind } from '../kind.ts';
import { formatSelector } from '../meta-selector.ts';
import { isDnsSubdomain } from '../name-rule.ts';
import type { KubeObject, ObjectMeta } from '../object.ts';
import { ageOf } from '../timestamp.ts';
import { ageColumn, cronJobDescriptions as about, nameColumn } from './column-table.ts';
import type { ObjectReference } from './event.ts';
import { checkNotNegative } from './field-checks.ts';
import type { JobSpec } from './job-spec.ts';
import { checkJobSpec } from './job-validation.ts';
import { setTemplateDefaults } from './pod-defaults.ts';
import { templateColumns } from './pod-template.ts';

/** The lab has no time zone database, so it checks only that a zone name looks valid. */
const AREAS = 'Africa|America|Antarctica|Asia|Atlantic|Australia|Etc|Europe|Indian|Pacific|US';
const TIME_ZONE = new RegExp(`^(UTC|GMT|[CEW]ET|(${AREAS})/[\\w/+-]+)$`);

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
    spec.concurrencyPolicy ??= 'Allow';
    spec.suspend ??= false;
    spec.successfulJobsHistoryLimit ??= 3;
    spec.failedJobsHistoryLimit ??= 1;
    const template = ((spec.jobTemplate ??= {} as never).spec ??= {} as never);
    template.template ??= { spec: { containers: [] } };
    template.template.spec ??= { containers: [] };
    setTemplateDefaults(template.template);
  },
  validate: ({ metadata, spec }, old) => [
    ...checkTimes(spec),
    ...checkNotNegative(spec.startingDeadlineSeconds, 'spec.startingDeadlineSeconds'),
    ...checkPolicy(spec.concurrencyPolicy ?? ''),
    ...checkJobSpec(spec.jobTemplate.spec, 'spec.jobTemplate.spec'),
    ...checkNotNegative(spec.successfulJobsHistoryLimit, 'spec.successfulJobsHistoryLimit'),
    ...checkNotNegative(spec.failedJobsHistoryLimit, 'spec.failedJobsHistoryLimit'),
    ...(old === undefined ? checkLength(metadata.name ?? '') : []),
  ],
});

/**
 * Unlike upstream, checks only the format of the time zone name.
 *
 * Source: pkg/apis/batch/validation/validation.go `validateScheduleFormat`, `validateTimeZone`
 */
function checkTimes({ schedule, timeZone }: CronJob['spec']): FieldError[] {
  if (!schedule) return [required('spec.schedule')];
  const errors: FieldError[] = [];
  const parsed = parseSchedule(schedule.replace(/^(CRON_)?TZ=\S+\s+/, ''));
  if (typeof parsed === 'string') errors.push(invalidValue('spec.schedule', schedule, parsed));
  if (schedule.includes('TZ')) {
    const why = 'cannot use TZ or CRON_TZ in schedule, use timeZone field instead';
    errors.push(invalidValue('spec.schedule', schedule, why));
  }
  if (timeZone === '') {
    const why = 'timeZone must be nil or non-empty string';
    errors.push(invalidValue('spec.timeZone', timeZone, why));
  } else if (timeZone !== undefined && !TIME_ZONE.test(timeZone)) {
    errors.push(invalidValue('spec.timeZone', timeZone, `unknown time zone ${timeZone}`));
  }
  return errors;
}

function checkPolicy(policy: string): FieldError[] {
  const known = ['Allow', 'Forbid', 'Replace'];
  return known.includes(policy) ? [] : [unsupported('spec.concurrencyPolicy', policy, known)];
}

/** Leaves room for the 11 characters that the controller appends to form Job names. */
function checkLength(name: string): FieldError[] {
  if (name.length <= 52) return [];
  return [invalidValue('metadata.name', name, 'must be no more than 52 characters')];
}
