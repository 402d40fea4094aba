import { expect, it } from 'vitest';
import type { CronJob, Job, Pod } from '../../../labs/cluster/api/index.ts';
import { parseSchedule } from '../../../labs/cluster/api/cron-schedule.ts';
import { findScheduleTimes } from '../../../labs/cluster/controllers/cronjob/schedule-times.ts';
import {
  countFailures,
  remainingBackoffUs,
} from '../../../labs/cluster/controllers/job/back-off.ts';
import { finishingCondition } from '../../../labs/cluster/controllers/job/conditions.ts';
import { hasFailed } from '../../../labs/cluster/controllers/job/pods-by-state.ts';
import { EPOCH_SECONDS, SECOND } from '../../../labs/cluster/kernel/index.ts';
import { NOW, pod, secondsAgo, type PodFacts } from './objects.ts';

const NOW_US = (NOW - EPOCH_SECONDS) * SECOND;

function job(spec: object, restartPolicy = 'Never'): Job {
  const template = { spec: { restartPolicy } };
  return { spec: { template, ...spec }, status: { startTime: secondsAgo(60) } } as Job;
}

function finished(ago: number): Pod {
  const state = { terminated: { finishedAt: secondsAgo(ago) } };
  return pod('a', { status: { containerStatuses: [{ state }] } });
}

it.each([
  [1, 0, 10],
  [2, 0, 20],
  [3, 0, 40],
  [6, 0, 320],
  [7, 0, 600],
  [40, 0, 600],
  [1, 9, 1],
  [1, 11, 0],
])(
  'after %i failures, the last one %i s ago, a Job has %i s of back-off left',
  (count, ago, seconds) => {
    expect(remainingBackoffUs({ count, lastAt: NOW - ago }, NOW_US)).toBe(seconds * SECOND);
  },
);

it.each([
  ['adds new failures', [], [5, 9], { count: 5, lastAt: NOW - 5 }],
  ['is reset by a success', [5], [9], undefined],
  ['counts only failures after a success', [7], [5, 9], { count: 1, lastAt: NOW - 5 }],
])('Job back-off %s', (_rule, succeeded, failed, expected) => {
  const before = { count: 3, lastAt: NOW - 100 };
  expect(countFailures(before, succeeded.map(finished), failed.map(finished))).toEqual(expected);
});

it.each([
  [2, 'Never', 2, 0, false],
  [2, 'Never', 3, 0, true],
  [0, 'Never', 1, 0, true],
  [2, 'Never', 0, 5, false],
  [2, 'OnFailure', 0, 1, false],
  [2, 'OnFailure', 0, 2, true],
  [0, 'OnFailure', 0, 0, false],
  [0, 'OnFailure', 0, 1, true],
])(
  'a Job with backoffLimit %i, restartPolicy %s, %i failed pods and %i restarts has failed: %s',
  (backoffLimit, policy, failed, restartCount, expected) => {
    const pods = [pod('a', { status: { containerStatuses: [{ restartCount }] } })];
    const reason = finishingCondition(job({ backoffLimit }, policy), pods, failed, NOW_US)?.reason;
    expect(reason).toBe(expected ? 'BackoffLimitExceeded' : undefined);
  },
);

it.each([
  [{ activeDeadlineSeconds: 61 }, undefined],
  [{ activeDeadlineSeconds: 60 }, 'DeadlineExceeded'],
  [{ activeDeadlineSeconds: 1, suspend: true }, undefined],
])('after 60 s, the failure reason of a Job with %j is %s', (spec, reason) => {
  expect(finishingCondition(job(spec), [], 0, NOW_US)?.reason).toBe(reason);
});

it.each<[PodFacts, string, boolean]>([
  [{ phase: 'Failed' }, 'Failed', true],
  [{ isTerminating: true }, 'Failed', false],
  [{ isTerminating: true }, 'TerminatingOrFailed', true],
  [{ isTerminating: true, phase: 'Succeeded' }, 'TerminatingOrFailed', false],
])(
  'a pod with %j counts as failed under podReplacementPolicy %s: %s',
  (facts, policy, expected) => {
    expect(hasFailed(pod('a', facts), job({ podReplacementPolicy: policy }))).toBe(expected);
  },
);

it.each([
  [59, undefined, undefined],
  [60, undefined, 60],
  [330, undefined, 300],
  [330, 31, 300],
  [330, 29, undefined],
])(
  '%i s after its last run, a CronJob with starting deadline %s starts the run due at second %s',
  (since, deadline, expected) => {
    const last = NOW - (NOW % 60);
    const status = { lastScheduleTime: secondsAgo(NOW - last) };
    const cronJob = {
      metadata: {},
      spec: { startingDeadlineSeconds: deadline },
      status,
    } as CronJob;
    const schedule = parseSchedule('* * * * *');
    if (typeof schedule === 'string') throw new Error(schedule);
    expect(findScheduleTimes(cronJob, schedule, last + since)?.at).toBe(
      expected && last + expected,
    );
  },
);
