import { describe, expect, it } from 'vitest';
import type { CronJob, Job } from '../../../labs/cluster/api/index.ts';
import { HOLD_FINALIZERS, PODS, SharedLab, templateOf } from './shared-lab.ts';

const JOBS = '/apis/batch/v1/namespaces/default/jobs';
const CRON_JOBS = '/apis/batch/v1/namespaces/default/cronjobs';
const lab = SharedLab.open('batch');

function createJob(spec: object = {}, podSpec: object = {}): string {
  const name = lab.newName();
  const template = templateOf(name, { restartPolicy: 'Never', ...podSpec });
  lab.create(JOBS, { metadata: { name }, spec: { template, ...spec } });
  lab.run(1.5);
  return name;
}

/** Moves the first pending pod to the first phase, the second pod to the second, and so on. */
function finish(app: string, ...phases: string[]): void {
  const pending = lab.listOf(app).filter(({ status }) => status?.phase === 'Pending');
  for (const [at, phase] of phases.entries()) {
    lab.patch(`${PODS}/${pending[at]!.metadata.name}/status`, { status: { phase } });
  }
  lab.run(3);
}

const statusOf = (name: string): Job['status'] => lab.read<Job>(`${JOBS}/${name}`).status;
const conditionsOf = (name: string): string[] =>
  (statusOf(name)?.conditions ?? []).map(({ type }) => type);

describe('a Job', () => {
  it.each([
    [{ parallelism: 5, completions: 2 }, 2],
    [{ parallelism: 3 }, 3],
    [{ parallelism: 0 }, 0],
    [{ managedBy: 'example.com/queue' }, 0],
  ])('with the spec %j starts %i pods', (spec, count) => {
    expect(lab.listOf(createJob(spec))).toHaveLength(count);
  });

  it('with completions unset stops starting pods after one succeeds, then completes', () => {
    const app = createJob({ parallelism: 2 });
    finish(app, 'Succeeded');
    expect(lab.listOf(app)).toHaveLength(2);
    expect(conditionsOf(app)).toEqual([]);
    finish(app, 'Failed');
    expect(conditionsOf(app)).toEqual(['SuccessCriteriaMet', 'Complete']);
    expect(statusOf(app)?.completionTime).toBeDefined();
  });

  it('deletes unready pods first when parallelism drops, and does not count them as failed', () => {
    const app = createJob({ parallelism: 3, completions: 9 });
    lab.makeReady(lab.listOf(app).slice(1, 2));
    lab.run(1.5);
    expect(statusOf(app)).toMatchObject({ active: 3, ready: 1 });
    lab.patch(`${JOBS}/${app}`, { spec: { parallelism: 1 } });
    lab.run(3);
    expect(statusOf(app)).toMatchObject({ active: 1, ready: 1 });
    expect(statusOf(app)?.failed).toBeUndefined();
  });

  it.each([
    ['TerminatingOrFailed', 2, 1],
    ['Failed', 1, undefined],
  ])(
    'with podReplacementPolicy %s has %i pods while one terminates',
    (podReplacementPolicy, count, failed) => {
      const app = createJob({ podReplacementPolicy }, { nodeName: 'silent' });
      lab.request('DELETE', `${PODS}/${lab.listOf(app)[0]!.metadata.name}`);
      lab.run(13);
      expect(lab.listOf(app)).toHaveLength(count);
      expect(statusOf(app)?.terminating).toBe(1);
      expect(statusOf(app)?.failed).toBe(failed);
    },
  );

  it('is Failed only after its last pod has stopped, and has no completionTime', () => {
    const app = createJob({ activeDeadlineSeconds: 2 }, { nodeName: 'silent' });
    lab.run(3);
    expect(conditionsOf(app)).toEqual(['FailureTarget']);
    finish(app, 'Failed');
    expect(conditionsOf(app)).toEqual(['FailureTarget', 'Failed']);
    expect(statusOf(app)?.completionTime).toBeUndefined();
    expect(lab.eventsOf(app)).toContain(
      'Warning DeadlineExceeded: Job was active longer than specified deadline',
    );
  });

  it('that is being deleted starts no more pods', () => {
    const app = createJob({ completions: 2 });
    lab.patch(`${JOBS}/${app}`, { metadata: { finalizers: HOLD_FINALIZERS } });
    lab.request('DELETE', `${JOBS}/${app}`, { body: { propagationPolicy: 'Background' } });
    finish(app, 'Succeeded');
    expect(lab.listOf(app)).toHaveLength(1);
  });

  it.each(['Succeeded', 'Failed'])(
    'counts its TTL from the time that it finished, when its pod has %s',
    (phase) => {
      const app = createJob({ ttlSecondsAfterFinished: 6, backoffLimit: 0 });
      lab.run(7);
      finish(app, phase);
      expect(lab.has(`${JOBS}/${app}`)).toBe(true);
      lab.run(6);
      expect(lab.has(`${JOBS}/${app}`)).toBe(false);
    },
  );

  it('with a TTL of zero is deleted as soon as it ends', () => {
    const app = createJob({ ttlSecondsAfterFinished: 0 });
    finish(app, 'Succeeded');
    expect(lab.has(`${JOBS}/${app}`)).toBe(false);
  });
});

it('a CronJob names Jobs by scheduled minute, and applies both history limits', () => {
  const limits = { failed: [5, 1], succeeded: [1, 5] };
  for (const [name, [successfulJobsHistoryLimit, failedJobsHistoryLimit]] of Object.entries(
    limits,
  )) {
    const template = templateOf(name, { restartPolicy: 'Never' });
    const jobTemplate = {
      metadata: { labels: { app: name } },
      spec: { template, backoffLimit: 0 },
    };
    const spec = {
      schedule: '* * * * *',
      jobTemplate,
      successfulJobsHistoryLimit,
      failedJobsHistoryLimit,
    };
    lab.create(CRON_JOBS, { metadata: { name }, spec });
  }
  for (let round = 0; round < 2; round++) {
    lab.run(61 - ((Date.parse(lab.now) / 1_000) % 60));
    finish('failed', 'Failed');
    finish('succeeded', 'Succeeded');
  }
  const minute = Math.floor(Date.parse(lab.now) / 60_000);
  for (const name of Object.keys(limits)) {
    const { status } = lab.read<CronJob>(`${CRON_JOBS}/${name}`);
    expect(Date.parse(status!.lastScheduleTime!)).toBe(minute * 60_000);
    expect(status?.lastSuccessfulTime !== undefined).toBe(name === 'succeeded');
    const annotations = {
      'batch.kubernetes.io/cronjob-scheduled-timestamp': status?.lastScheduleTime,
    };
    expect(lab.listOf(name, JOBS)).toMatchObject([
      { metadata: { name: `${name}-${minute}`, annotations } },
    ]);
  }
});

it('a CronJob with Forbid starts the missed run once its active Job is deleted', () => {
  const template = templateOf('forbid', { restartPolicy: 'Never' });
  const jobTemplate = { metadata: { labels: { app: 'forbid' } }, spec: { template } };
  const spec = { schedule: '* * * * *', concurrencyPolicy: 'Forbid', jobTemplate };
  lab.create(CRON_JOBS, { metadata: { name: 'forbid' }, spec });
  lab.run(121);
  const { name } = lab.listOf('forbid', JOBS)[0]!.metadata;
  lab.request('DELETE', `${JOBS}/${name}`, { body: { propagationPolicy: 'Background' } });
  lab.run(1);
  expect(lab.eventsOf('forbid')).toContain(`Normal MissingJob: Active job went missing: ${name}`);
  expect(lab.listOf('forbid', JOBS)).toHaveLength(1);
});

it('an Indexed Job starts the lowest indexes that have not succeeded', () => {
  const app = createJob({ completionMode: 'Indexed', completions: 5, parallelism: 2 });
  finish(app, 'Succeeded');
  expect(lab.listOf(app).map(({ spec }) => spec.hostname)).toEqual(
    [0, 1, 2].map((index) => `${app}-${index}`),
  );
});

it('the pods of a Job deleted with Orphan stay, and lose their tracking finalizer', () => {
  const app = createJob();
  expect(lab.listOf(app)[0]!.metadata.finalizers).toEqual(['batch.kubernetes.io/job-tracking']);
  lab.request('DELETE', `${JOBS}/${app}`, { body: { propagationPolicy: 'Orphan' } });
  lab.run(3);
  expect(lab.listOf(app).map(({ metadata }) => metadata.finalizers ?? [])).toEqual([[]]);
});
