import {
  formatSelector,
  humanDuration,
  parseTimestamp,
  type CronJob,
  type Job,
} from '../../../../cluster/api/index.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import { describeEvents, fetchEvents } from './events.ts';
import { DescribePage } from './page.ts';
import { describeTemplate } from './template.ts';
import type { DescribeContext } from './view.ts';

/** The list of completed indexes is cut at the first comma after this many characters. */
const INDEXES_MAX = 50;

/** Source: kubectl pkg/describe/describe.go `describeJob` */
export function* describeJob(
  view: DescribeContext,
  { metadata, spec, status = {} }: Job,
): Task<string> {
  const { name = '', namespace = '', uid = '' } = metadata;
  const events = yield* fetchEvents(view, { kind: 'Job', name, namespace, uid });
  const page = new DescribePage(view.wallUs);
  const given = (title: string, value: unknown): void => {
    if (value !== undefined) page.line(0, title, String(value));
  };
  page.line(0, 'Name:', name);
  page.line(0, 'Namespace:', namespace);
  page.line(0, 'Selector:', formatSelector(spec.selector ?? {}));
  page.labels('Labels', metadata.labels);
  page.annotations(metadata.annotations);
  const owner = metadata.ownerReferences?.find(({ controller }) => controller);
  if (owner) page.line(0, 'Controlled By:', `${owner.kind}/${owner.name}`);
  given('Parallelism:', spec.parallelism);
  page.line(0, 'Completions:', String(spec.completions ?? '<unset>'));
  given('Completion Mode:', spec.completionMode);
  given('Suspend:', spec.suspend);
  given('Backoff Limit:', spec.backoffLimit);
  given('TTL Seconds After Finished:', spec.ttlSecondsAfterFinished);
  const { completionTime, startTime } = status;
  if (startTime !== undefined) page.line(0, 'Start Time:', page.time(startTime));
  if (completionTime !== undefined) page.line(0, 'Completed At:', page.time(completionTime));
  const [start, end] = [parseTimestamp(startTime), parseTimestamp(completionTime)];
  if (start !== undefined && end !== undefined) {
    page.line(0, 'Duration:', humanDuration(end - start));
  }
  const { activeDeadlineSeconds: deadline } = spec;
  if (deadline !== undefined) page.line(0, 'Active Deadline Seconds:', `${deadline}s`);
  const ready = status.ready === undefined ? '' : ` (${status.ready} Ready)`;
  const ended = `${status.succeeded ?? 0} Succeeded / ${status.failed ?? 0} Failed`;
  page.line(0, 'Pods Statuses:', `${status.active ?? 0} Active${ready} / ${ended}`);
  if (spec.completionMode === 'Indexed') {
    page.line(0, 'Completed Indexes:', shorten(status.completedIndexes));
  }
  describeTemplate(page, spec.template);
  describeEvents(page, events);
  return page.finish();
}

/** Truncates a long index list, as in `0-2,5,7,...`. Source: `capIndexesListOrNone` */
function shorten(indexes = ''): string {
  const comma = indexes.indexOf(',', INDEXES_MAX);
  if (comma < 0) return indexes || '<none>';
  return `${indexes.slice(0, comma + 1)}...`;
}

/** Source: kubectl pkg/describe/describe.go `describeCronJob` */
export function* describeCronJob(
  view: DescribeContext,
  { metadata, spec, status }: CronJob,
): Task<string> {
  const { name = '', namespace = '', uid = '' } = metadata;
  const events = yield* fetchEvents(view, { kind: 'CronJob', name, namespace, uid });
  const page = new DescribePage(view.wallUs);
  const { startingDeadlineSeconds: deadline } = spec;
  const { activeDeadlineSeconds, completions, parallelism, selector, template } =
    spec.jobTemplate.spec;
  const line = (title: string, value: unknown): void => {
    page.line(0, `${title}:`, String(value ?? '<unset>'));
  };
  line('Name', name);
  line('Namespace', namespace);
  page.labels('Labels', metadata.labels);
  page.annotations(metadata.annotations);
  line('Schedule', spec.schedule);
  line('Concurrency Policy', spec.concurrencyPolicy);
  line('Suspend', spec.suspend ? 'True' : 'False');
  line('Time Zone', spec.timeZone);
  line('Successful Job History Limit', spec.successfulJobsHistoryLimit);
  line('Failed Job History Limit', spec.failedJobsHistoryLimit);
  line('Starting Deadline Seconds', deadline === undefined ? undefined : `${deadline}s`);
  line('Selector', selector && formatSelector(selector));
  line('Parallelism', parallelism);
  line('Completions', completions);
  if (activeDeadlineSeconds !== undefined) {
    line('Active Deadline Seconds', `${activeDeadlineSeconds}s`);
  }
  describeTemplate(page, template);
  const { active = [], lastScheduleTime: last } = status ?? {};
  line('Last Schedule Time', last && page.time(last));
  line('Active Jobs', active.map((job) => job.name).join(', ') || '<none>');
  describeEvents(page, events);
  return page.finish();
}
