import { expect, it } from 'vitest';
import type { PodStatus } from '../../../labs/cluster/api/index.ts';
import { Kernel, SECOND } from '../../../labs/cluster/kernel/index.ts';
import { deadlineUsOf } from '../../../labs/cluster/kubelet/active-deadline.ts';
import { makePodStatus, type PodStatusInputs } from '../../../labs/cluster/kubelet/pod-status.ts';
import { webPod } from './fakes.ts';

const run = (attempt: number, exitCode?: number) => {
  const state = exitCode === undefined ? 'running' : 'exited';
  return { name: 'c', image: 'web', attempt, state, exitCode, startedAtUs: 0, finishedAtUs: 0 };
};
const backOff = new Map([['c', { reason: 'CrashLoopBackOff' }]]);

function statusOf(own: object, previous?: PodStatus): PodStatus {
  const probes = { isStarted: () => true, isReady: () => true };
  const { calendar } = new Kernel('status');
  const usual = {
    pod: webPod(),
    hostIp: '10.0.0.31',
    wallUs: 0,
    calendar,
    startedUs: 0,
    containers: [],
  };
  return makePodStatus(
    { ...usual, ...probes, reasons: new Map(), ...own } as unknown as PodStatusInputs,
    previous,
  );
}

it.each([
  ['not created', {}, { state: { waiting: { reason: 'ContainerCreating' } }, restartCount: 0 }],
  [
    'restarted',
    { containers: [run(2), run(1, 7)] },
    { state: { running: {} }, lastState: { terminated: { exitCode: 7 } }, restartCount: 2 },
  ],
  [
    'backing off',
    { containers: [run(2, 9), run(1, 7)], reasons: backOff },
    { state: { waiting: backOff.get('c') }, lastState: { terminated: { exitCode: 9 } } },
  ],
  ['exited', { containers: [run(0, 0)] }, { ready: false, started: false }],
  [
    'never to restart',
    { pod: webPod({ restartPolicy: 'Never' }), containers: [run(0, 9)], reasons: backOff },
    { state: { terminated: { exitCode: 9 } } },
  ],
])('reports the status of a container that is %s', (_title, facts, expected) => {
  expect(statusOf(facts).containerStatuses![0]).toMatchObject(expected);
});

it.each(['Succeeded', 'Failed'] as const)('a pod that has %s keeps its phase and IP', (phase) => {
  const previous = { phase, podIP: '10.244.1.2' };
  expect(statusOf({ containers: [run(1)] }, previous)).toMatchObject(previous);
});

it.each<[number | undefined, PodStatus, number]>([
  [undefined, { phase: 'Running' }, Infinity],
  [20, { phase: 'Pending' }, 25],
  [20, { phase: 'Running' }, 25],
  [20, { phase: 'Succeeded' }, Infinity],
  [20, { phase: 'Failed', reason: 'Evicted' }, Infinity],
])(
  'a pod started at 5 s with activeDeadlineSeconds %s and the status %j expires at %d s',
  (seconds, status, expected) => {
    const pod = { ...webPod({ activeDeadlineSeconds: seconds }), status };
    expect(deadlineUsOf(pod, 5 * SECOND)).toBe(expected * SECOND);
  },
);
