import { expect, test } from 'vitest';
import type {
  AvailabilityState,
  MachineSnapshot,
} from '../../../../labs/host/protocol/protocol.ts';
import { majorityOf } from '../../../../labs/observers/state/availability.ts';
import { explain, summarize, worstFirst } from '../../../../src/lab/manifests/availability-text.ts';

/** A node's name starts with the letter of its zone. */
const machines = ['a1', 'a2', 'b1', 'c1'].map(
  (name) => ({ name, zone: `zone-${name[0]}` }) as MachineSnapshot,
);

function workload(
  kind: string,
  nodes: string,
  own: Partial<AvailabilityState> = {},
): AvailabilityState {
  const replicas = nodes.split(' ').map((node) => ({ node, isServing: true }));
  const { length: serving } = replicas;
  const majority = majorityOf(kind, own.desired ?? serving);
  const counts = { desired: serving, serving, replicas, ...(majority && { majority }) };
  return { kind, namespace: 'default', name: 'app', status: 'fine', ...counts, ...own };
}

const outage = { startUs: 0, endUs: 20_000_000, nodes: ['a1'] };
const budget = (needed: number, allowed: number) => ({ budget: { name: 'b', needed, allowed } });

test.each([
  ['', workload('Deployment', 'a1 a2 b1')],
  ['', workload('StatefulSet', 'a1 b1 c1', budget(2, 1))],
  ['Was down for 0:20. At risk: one node', workload('Deployment', 'a1', { outage })],
  ['At risk: one zone', workload('StatefulSet', 'a1 a2 a2')],
  [
    'At risk if it needs a quorum: losing zone-a leaves 1 of 3',
    workload('StatefulSet', 'a1 a2 b1'),
  ],
  ['At risk if it needs a quorum: losing b1 leaves 1 of 3', workload('StatefulSet', 'a1 b1 b1')],
  ['No majority, so down if it needs a quorum', workload('StatefulSet', 'a1 b1', { desired: 5 })],
  [
    'PodDisruptionBudget b needs 2: losing zone-a leaves 1 of 3',
    workload('Deployment', 'a1 a2 b1', budget(2, 1)),
  ],
  ['PodDisruptionBudget b blocks every drain', workload('Deployment', 'a1 b1', budget(2, 0))],
  ['', workload('DaemonSet', 'a1 b1', budget(2, 0))],
  [
    'No node fits. PodDisruptionBudget b blocks drains for now',
    workload('Deployment', 'a1 b1', { desired: 3, waitingFor: 'no node fits', ...budget(2, 0) }),
  ],
])('note %#: %s', (note, one) => {
  expect(explain(one, machines)).toBe(note);
});

test('Jobs and custom resources are named in the summary, and get no row', () => {
  const others = ['Prometheus', 'Job', 'Database', 'Database'].map((kind) =>
    workload(kind, 'a1', { status: 'uncounted' }),
  );
  const all = [workload('Deployment', 'a1'), ...others];
  expect(worstFirst(all)).toHaveLength(1);
  expect(summarize(all)).toBe(
    '1 workload: 1 fine. Not counted: 1 Job, any pods that an operator would create for ' +
      '3 custom resources (Database, Prometheus).',
  );
});
