import { expect, test } from 'vitest';
import type { Pod } from '../../../labs/cluster/api/index.ts';
import { planPods } from '../../../labs/cluster/controllers/statefulset/plan.ts';
import { statefulSet } from './stateful-sets.ts';

const READY_SINCE = '2026-01-01T00:00:00Z';
const NOW_SECONDS = Date.parse(READY_SINCE) / 1_000 + 5;

/** Parses a shorthand: `1:old,unready` is the pod db-1, on the old template and not ready. */
function podOf(text: string): Pod {
  const [ordinal, states = ''] = text.split(':');
  const isReady = !/unready|failed/.test(states);
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name: `db-${ordinal}`,
      labels: { 'controller-revision-hash': states.includes('old') ? 'old' : 'new' },
      ...(states.includes('terminating') && { deletionTimestamp: READY_SINCE }),
    },
    spec: { containers: [] },
    status: {
      phase: states.includes('failed') ? 'Failed' : 'Running',
      conditions: isReady
        ? [{ type: 'Ready', status: 'True', lastTransitionTime: READY_SINCE }]
        : [],
    },
  };
}

const parallel = { podManagementPolicy: 'Parallel' };

test.each([
  ['creates one pod at a time', {}, '0', '+1'],
  ['waits for readiness', {}, '0:unready', ''],
  ['waits for minReadySeconds', { minReadySeconds: 6 }, '0', ''],
  ['continues after minReadySeconds', { minReadySeconds: 5 }, '0', '+1'],
  ['waits for a terminating pod', {}, '0:terminating 2', ''],
  ['deletes a failed pod', {}, '0 1:failed 2', '-db-1'],
  ['scales down from the highest ordinal', { replicas: 1 }, '0 1 2', '-db-2'],
  ['scales down one at a time', { replicas: 1 }, '0 1 2:terminating', ''],
  ['does not scale down while a replica is unhealthy', { replicas: 1 }, '0:unready 1', ''],
  ['scales down the only unhealthy pod', { replicas: 1 }, '0 1 2:unready', '-db-2'],
  ['keeps the second unhealthy pod', { replicas: 1 }, '0 1:unready 2:unready', ''],
  ['starts at ordinals.start', { ordinals: { start: 5 } }, '0', '+5'],
  ['updates from the highest ordinal', {}, '0:old 1:old 2', '-db-1'],
  ['is stuck on a broken pod, even after a rollback', {}, '0 1 2:old,unready', ''],
  ['leaves pods alone with OnDelete', { updateStrategy: { type: 'OnDelete' } }, '0 1 2:old', ''],
  ['creates in parallel', parallel, '1:unready', '+0 +2'],
  ['scales down in parallel', { ...parallel, replicas: 1 }, '0:unready 1 2', '-db-2 -db-1'],
  ['updates one at a time, even in parallel', parallel, '0:old 1:old 2:unready', ''],
])('a StatefulSet %s', (_what, spec, pods, expected) => {
  const set = statefulSet('db', { replicas: 3, ...spec });
  const { missing, victims } = planPods(set, pods.split(' ').map(podOf), 'new', NOW_SECONDS);
  const changes = [
    ...missing.map((n) => `+${n}`),
    ...victims.map((pod) => `-${pod.metadata.name}`),
  ];
  expect(changes.join(' ')).toBe(expected);
});
