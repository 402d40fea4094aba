import { parseSchedule } from '../cron-schedule.ts';
import { invalidValue, required, unsupported, type FieldError } from '../field-error.ts';
import type { CronJob } from './cron-job.ts';
import { checkNotNegative } from './field-checks.ts';
import type { JobSpec } from './job-spec.ts';
import { checkJobSpec } from './job-validation.ts';
import { timeZonesByArea } from './time-zone-table.ts';

const timeZones = new Set(
  Object.entries(timeZonesByArea).flatMap(([area, names]) =>
    names.split(/\s+/).map((name) => (area === '' ? name : `${area}/${name}`)),
  ),
);

/** Source: pkg/apis/batch/validation/validation.go `validateCronJobSpec` */
export function checkCronJob({ metadata, spec }: CronJob, old?: CronJob): FieldError[] {
  return [
    ...checkSchedule(spec.schedule),
    ...checkNotNegative(spec.startingDeadlineSeconds, 'spec.startingDeadlineSeconds'),
    ...checkTimeZone(spec.timeZone),
    ...checkPolicy(spec.concurrencyPolicy ?? ''),
    ...checkJobSpec(spec.jobTemplate.spec, 'spec.jobTemplate.spec'),
    ...checkNoSelector(spec.jobTemplate.spec, 'spec.jobTemplate.spec'),
    ...checkNotNegative(spec.successfulJobsHistoryLimit, 'spec.successfulJobsHistoryLimit'),
    ...checkNotNegative(spec.failedJobsHistoryLimit, 'spec.failedJobsHistoryLimit'),
    ...(old === undefined ? checkLength(metadata.name ?? '') : []),
  ];
}

function checkSchedule(schedule: string): FieldError[] {
  if (!schedule) return [required('spec.schedule')];
  const [prefix = '', zone = ''] = /^(?:CRON_)?TZ=(\S*)\s+/.exec(schedule) ?? [];
  const parsed = isLoadable(zone)
    ? parseSchedule(schedule.slice(prefix.length))
    : `provided bad location ${zone}: unknown time zone ${zone}`;
  const faults = typeof parsed === 'string' ? [parsed] : [];
  if (schedule.includes('TZ')) {
    faults.push('cannot use TZ or CRON_TZ in schedule, use timeZone field instead');
  }
  return faults.map((why) => invalidValue('spec.schedule', schedule, why));
}

function checkTimeZone(zone: string | undefined): FieldError[] {
  if (zone === undefined) return [];
  const faults = zone === '' ? ['timeZone must be nil or non-empty string'] : [];
  if (zone.toLowerCase() === 'local') {
    const database = 'https://www.iana.org/time-zones';
    faults.push(`timeZone must be an explicit time zone as defined in ${database}`);
  }
  if (!isLoadable(zone)) faults.push(`unknown time zone ${zone}`);
  return faults.map((why) => invalidValue('spec.timeZone', zone, why));
}

/** Source: Go's `time.LoadLocation` */
function isLoadable(zone: string): boolean {
  return zone === '' || zone === 'Local' || timeZones.has(zone);
}

/** Each Job gets its own selector. Source: `ValidateJobTemplateSpec` */
function checkNoSelector({ manualSelector, selector }: JobSpec, at: string): FieldError[] {
  const why = '`selector` will be auto-generated';
  return [
    ...(selector ? [invalidValue(`${at}.selector`, selector, why)] : []),
    ...(manualSelector ? [unsupported(`${at}.manualSelector`, true, ['nil', 'false'])] : []),
  ];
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
