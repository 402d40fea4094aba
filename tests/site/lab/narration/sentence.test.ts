import { expect, test } from 'vitest';
import type { ComponentState, Scene } from '../../../../labs/host/protocol/protocol.ts';
import { stackedTopology } from '../../../../labs/topology/spec.ts';
import { eventsBetween } from '../../../../src/lab/narration/model/index.ts';
import { followEvents } from '../../../../labs/observers/history/events/index.ts';
import { sceneAfter } from '../../../../src/figures/scenes/scenes.ts';
import { stripsOf } from '../../../../src/lab/history/marks.ts';
import { levelAt } from '../../../../src/ui/strips/strip.ts';
import { fakeScene } from '../../diagram/fake-scene.ts';
import { say } from './say.ts';
import { eventAt, YEAR } from './timed-event.ts';

const healthy = fakeScene(stackedTopology(3, 2), 'healthy', 0);

function sceneWith(scheduler: ComponentState['status'], available: number): Scene {
  const cluster = healthy.cluster!;
  const components = cluster.components.map((one) =>
    one.name === 'kube-scheduler' && one.host === 'cp-1' ? { ...one, status: scheduler } : one,
  );
  const etcd = { ...cluster.etcd, available, hasQuorum: available > 1 };
  return { ...healthy, cluster: { ...cluster, components, etcd } };
}

test('a lab that opens broken names its most important fault', () => {
  expect(say(healthy)).toMatch(/^The cluster is healthy/);
  expect(say(sceneWith('stopped', 3))).toMatch(/^No scheduler is active/);
  expect(say(sceneWith('stopped', 1))).toBe(
    'Writes fail: etcd has 1 of 3 members, and needs 2. Also, the scheduler on cp-1 is stopped.',
  );
});

const app = { name: 'shop', level: 'up', isServed: true } as const;
const outage: Scene = {
  ...healthy,
  health: { api: { level: 'down', obstacle: { kind: 'etcd-frozen' } }, app },
};

test.each([
  ['all', 'The API is down: etcd is frozen. The shop still serves.'],
  ['symptoms', 'The API is down. The shop still serves.'],
  ['none', undefined],
] as const)('an outage is described as far as the disclosure "%s" allows', (disclosure, text) => {
  expect(say(outage, { disclosure })).toBe(text);
});

test('an election is a pause in the sentence, and has its own name on the strip', () => {
  const api = { level: 'down', obstacle: { kind: 'election' }, isElecting: true } as const;
  const health = { api, app };
  expect(say({ ...healthy, health })).toBe(
    'The API is paused: etcd is electing a leader. The shop still serves.',
  );
  expect(say({ ...healthy, health }, { disclosure: 'symptoms' })).toMatch(/^The API is paused\./);
  expect(levelAt(stripsOf([{ atUs: 0, health, events: [] }], false)[0]!, 0)).toBe('electing');
});

test('a puzzle’s fault without symptoms reads like no fault', () => {
  const health = { api: { level: 'up' }, app } as const;
  const events = [eventAt(1, { kind: 'disk', host: 'cp-1', fault: { isFull: true, syncMs: 1 } })];
  for (const scene of [healthy, sceneWith('stopped', 3)])
    expect(say({ ...scene, health }, { events, disclosure: 'symptoms' })).toBe(
      'The API is up. The shop is serving.',
    );
});

test('a culprit is named neither as a cause, nor as the app, nor in a change', () => {
  const hiding = (name: string) => ({ isSpoiler: (text: string) => text.includes(name) });
  expect(say(outage, hiding('etcd'))).toBe('The API is down. The shop still serves.');
  expect(say(outage, hiding('shop'))).toBe('The API is down.');
  const events = ['cart', 'noisy'].map((name, atUs) =>
    eventAt(atUs, {
      kind: 'workload',
      type: 'Deployment',
      namespace: 'default',
      name,
      change: 'created',
    }),
  );
  expect(say(healthy, { events })).toMatch(/^Deployment noisy/);
  expect(say(healthy, { events, ...hiding('noisy') })).toMatch(/^Deployment cart/);
});

test('only events between the step’s start and the shown time count', () => {
  const entries = [1, 2, 3, 4].map((atUs) => ({
    atUs,
    health: {},
    events: [eventAt(atUs, YEAR)],
  }));
  expect(eventsBetween(entries, 1, 3).map(({ atUs }) => atUs)).toEqual([2, 3]);
});

test('a scheduler restart is reported only while etcd has quorum', () => {
  const restart = (available: number) =>
    followEvents()(sceneWith('running', available), sceneWith('crashing', available));
  expect(restart(3)).toHaveLength(1);
  expect(restart(1)).toEqual([]);
});

test('a request that the reader typed is described, but a loop’s isn’t', () => {
  const scene = fakeScene(stackedTopology(1, 2), 'healthy', 1);
  const cluster = scene.cluster!;
  const request = {
    kind: 'request',
    host: 'workstation',
    program: 'curl',
    result: 'ok',
    service: 'default/shop',
    target: cluster.pods[0]!.ip!,
  } as const;
  const after = (...seconds: number[]) => {
    const requests = seconds.map((id) => ({ ...request, id, atUs: id * 1_000_000 }));
    return say({ ...scene, cluster: { ...cluster, requests } });
  };
  expect(after(1, 2, 3, 5)).toContain('The request to Service shop reached');
  expect(after(1, 2, 3, 4)).not.toContain('request');
});

test('a dead node isn’t blamed for an outage that one of the replicas escaped', () => {
  const scene = fakeScene(stackedTopology(1, 2), 'healthy', 2);
  const { name } = scene.cluster!.pods[0]!.owner!;
  const machines = scene.machines.map((one) => ({ ...one, isOn: one.name !== 'worker-2' }));
  const components = scene.cluster!.components.map((one): ComponentState =>
    one.host === 'worker-2' ? { ...one, status: 'off' } : one,
  );
  const sayAt = (level: 'partial' | 'down') => {
    const obstacle = { kind: 'no-listener', host: 'worker-1', port: 80 } as const;
    const health = { app: { ...app, name, level, obstacle } };
    return say({ ...scene, machines, health, cluster: { ...scene.cluster!, components } });
  };
  expect(sayAt('partial')).toContain('worker-2 lost power');
  expect(sayAt('down')).toContain('is down: nothing listens');
});

test('a new etcd leader is reported only if it has a quorum', () => {
  const ledBy = (leader: string, available: number): Scene => {
    const cluster = sceneWith('running', available).cluster!;
    const components = cluster.components.map((one): ComponentState =>
      one.name === 'etcd' ? { ...one, role: one.host === leader ? 'leader' : 'follower' } : one,
    );
    return { ...healthy, cluster: { ...cluster, components } };
  };
  const subjects = (available: number): string[] =>
    followEvents()(ledBy('cp-1', 2), ledBy('cp-3', available)).map(({ subject }) => subject);
  expect(subjects(2)).toContain('leader/etcd');
  expect(subjects(1)).toEqual(['quorum']);
});

test('nodes that a stopped etcd member made NotReady are named with it', async () => {
  expect(say(await sceneAfter('stacked', 'member'))).toMatch(
    /^cp-2 and worker-1 are NotReady: etcd on cp-2 is stopped\. /,
  );
});

test('a DaemonSet’s pod isn’t said to be evicted', () => {
  const scene = fakeScene(stackedTopology(1, 1), 'healthy', 2);
  const cluster = scene.cluster!;
  const pod = cluster.pods[0]!;
  const pods = [
    { ...pod, evictionUs: 1 },
    { ...pod, owner: { ...pod.owner!, kind: 'DaemonSet' } },
  ];
  const nodes = cluster.nodes.map((one) => ({ ...one, isReady: one.name !== pod.node }));
  expect(say({ ...scene, cluster: { ...cluster, nodes, pods } })).toContain(
    'except for DaemonSet pods',
  );
});

test('a missing CNI config is the runtime’s problem, although the kubelet reports it', () => {
  const cluster = healthy.cluster!;
  const nodes = cluster.nodes.map((one) => ({ ...one, isReady: one.name !== 'worker-1' }));
  const components = cluster.components.map((one): ComponentState =>
    one.name === 'kubelet' && one.host === 'worker-1' ? { ...one, problem: 'no CNI config' } : one,
  );
  expect(say({ ...healthy, cluster: { ...cluster, components, nodes } })).toContain(
    'worker-1 is NotReady: containerd has no CNI config',
  );
});
