import {
  groupVersionOf,
  isStatus,
  jobKind,
  type CronJob,
  type CronJobStatus,
  type Job,
  type ObjectMeta,
} from '../../api/index.ts';
import {
  controllerRef,
  unwrap,
  isControlledBy,
  ReconcileError,
  recordEvent,
  type ReconcileContext,
} from '../../client/controller/index.ts';
import { failureText, isFailure, ResourceClient } from '../../client/rest/resource.ts';
import { EPOCH_SECONDS, formatRfc3339, SECOND, type Task } from '../../kernel/index.ts';
import { httpDate } from '../../net/http/date.ts';
import { wallSeconds } from '../../net/tls/tls.ts';

/** One reconcile of a CronJob. `status` is the new status, which each step updates in place. */
export interface CronJobSync {
  readonly context: ReconcileContext;
  readonly cronJob: CronJob;
  readonly status: CronJobStatus;
}

/**
 * Creates the Job for a scheduled time, unless the starting deadline has passed or the concurrency
 * policy forbids it.
 *
 * Source: cronjob_controllerv2.go `syncCronJob`
 *
 * @param at the scheduled time, in Unix seconds
 */
export function* startJob(work: CronJobSync, at: number): Task<void> {
  const { cronJob, context, status } = work;
  const { concurrencyPolicy, startingDeadlineSeconds: deadline = Infinity } = cronJob.spec;
  const running = status.active ?? [];
  if (at + deadline < wallSeconds(context.process)) {
    const time = httpDate(usOf(at)).replace('GMT', '+0000');
    recordEvent(
      context,
      'Warning',
      'MissSchedule',
      `Missed scheduled time to start a job: ${time}`,
    );
    return;
  }
  if (running.some(({ name }) => name === nameOf(cronJob, at))) return;
  if (concurrencyPolicy === 'Forbid' && running.length > 0) {
    const why = 'prior execution is running and concurrency policy is Forbid';
    recordEvent(context, 'Normal', 'JobAlreadyActive', `Not starting job because ${why}`);
    return;
  }
  if (concurrencyPolicy === 'Replace') for (const one of running) yield* deleteJob(work, one);
  const job = yield* createJob(work, at);
  if (job === undefined) return;
  const { name = '', namespace = '', resourceVersion = '', uid = '' } = job.metadata;
  const kind = { kind: jobKind.kind, apiVersion: groupVersionOf(jobKind) };
  const reference = { ...kind, name, namespace, resourceVersion, uid };
  status.active = [...(status.active ?? []), reference];
  status.lastScheduleTime = formatRfc3339(usOf(at));
}

const usOf = (seconds: number): number => (seconds - EPOCH_SECONDS) * SECOND;

/** The suffix is the scheduled time in Unix minutes, so the same run can't be created twice. */
function nameOf({ metadata }: CronJob, at: number): string {
  return `${metadata.name}-${Math.floor(at / 60)}`;
}

/** Returns undefined if a Job with that name exists and doesn't belong to this CronJob. */
function* createJob({ cronJob, context }: CronJobSync, at: number): Task<Job | undefined> {
  const { metadata, spec } = cronJob.spec.jobTemplate;
  const { namespace } = cronJob.metadata;
  const name = nameOf(cronJob, at);
  const time = { 'batch.kubernetes.io/cronjob-scheduled-timestamp': formatRfc3339(usOf(at)) };
  const jobs = new ResourceClient(context.client, jobKind, namespace);
  const made = yield* jobs.create({
    apiVersion: groupVersionOf(jobKind),
    kind: jobKind.kind,
    metadata: {
      name,
      ...(namespace !== undefined && { namespace }),
      ...(metadata?.labels && { labels: metadata.labels }),
      annotations: { ...metadata?.annotations, ...time },
      ownerReferences: [controllerRef(cronJob, context.kind)],
    },
    spec,
  });
  if (isStatus(made) && made.reason === 'AlreadyExists') {
    const there = unwrap(yield* jobs.get(name));
    return isControlledBy(there, cronJob) ? there : undefined;
  }
  if (isFailure(made)) {
    const why = failureText(made);
    recordEvent(context, 'Warning', 'FailedCreate', `Error creating job: ${why}`);
    throw new ReconcileError(why);
  }
  recordEvent(context, 'Normal', 'SuccessfulCreate', `Created job ${name}`);
  return made;
}

/** Deletes a Job and its pods, and removes it from `status.active`. */
export function* deleteJob(
  { cronJob, context, status }: CronJobSync,
  { name = '', uid }: Pick<ObjectMeta, 'name' | 'uid'>,
): Task<void> {
  const jobs = new ResourceClient(context.client, jobKind, cronJob.metadata.namespace);
  const deleted = yield* jobs.delete(name, { propagationPolicy: 'Background' });
  if (isFailure(deleted)) {
    const why = failureText(deleted);
    recordEvent(context, 'Warning', 'FailedDelete', `Deleted job: ${why}`);
    throw new ReconcileError(why);
  }
  if (status.active) status.active = status.active.filter((one) => one.uid !== uid);
  recordEvent(context, 'Normal', 'SuccessfulDelete', `Deleted job ${name}`);
}
