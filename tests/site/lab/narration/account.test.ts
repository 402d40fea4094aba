// Off the lessons' paths, the sentence, the badges and the inspector agree with the account.
import { expect, test } from 'vitest';
import type { Health } from '../../../../labs/host/protocol/history.ts';
import type { ComponentState, Scene } from '../../../../labs/host/protocol/protocol.ts';
import { describeProblem } from '../../../../labs/observers/account/problem-wording/index.ts';
import { findProblem } from '../../../../labs/observers/account/problems/index.ts';
import { followEvents } from '../../../../labs/observers/history/events/index.ts';
import { stackedTopology } from '../../../../labs/topology/spec.ts';
import { componentAppearance } from '../../../../src/diagram/appearance/components.ts';
import { ClusterIndex } from '../../../../src/diagram/cluster-index.ts';
import { viewHost } from '../../../../src/diagram/ring/ring-state.ts';
import { sceneAfter, sceneAtStart } from '../../../../src/figures/scenes/scenes.ts';
import { componentDetails } from '../../../../src/lab/inspector/details/component.ts';
import { describeCluster } from '../../../../src/lab/narration/model/index.ts';
import { fakeScene } from '../../diagram/fake-scene.ts';
import { say } from './say.ts';
import { eventAt } from './timed-event.ts';

const healthy = fakeScene(stackedTopology(3, 2), 'healthy', 2);
const shop = { name: 'shop', isServed: true } as const;
const server = { host: 'cp-1', name: 'kube-apiserver' } as const;

function withComponent(scene: Scene, change: ComponentState): Scene {
  const components = scene.cluster!.components.map((one) =>
    one.host === change.host && one.name === change.name ? change : one,
  );
  return { ...scene, cluster: { ...scene.cluster!, components } };
}

function badgeOf(scene: Scene, component: ComponentState): string | undefined {
  const index = new ClusterIndex(scene, scene.cluster!, () => true);
  return componentAppearance(index, component).details[0]?.[0];
}

test('a component that’s shutting down isn’t called stopped anywhere', async () => {
  const before = await sceneAtStart('stacked');
  const draining = { ...server, status: 'stopped', problem: 'shutting down' } as const;
  const machines = before.machines.map((host) => ({
    ...host,
    units: host.units.map(({ balancer, ...unit }) => {
      const servers = balancer?.servers.map((one) => ({ ...one, isUp: one.name !== 'cp-1' }));
      return servers ? { ...unit, balancer: { servers } } : unit;
    }),
  }));
  const scene = withComponent({ ...before, machines }, draining);
  expect(say(scene)).toContain('The API server on cp-1 is shutting down');
  expect(badgeOf(scene, draining)).toBe('shutting down');
  expect(componentDetails(scene, server)!.status.text).toBe('shutting down');
  expect(followEvents()(before, scene).map(({ text }) => text)).toEqual([
    'kube-apiserver on cp-1 began shutting down.',
    'The load balancer marked cp-1 down: its API server is shutting down.',
  ]);
});

test('no member of a Kubernetes cluster’s etcd is a follower while there’s no leader', () => {
  const scene = withComponent(healthy, { host: 'cp-1', name: 'etcd', status: 'off' });
  const member = { host: 'cp-2', name: 'etcd', status: 'running', role: 'follower' } as const;
  expect(badgeOf(healthy, member)).toBe('follower');
  expect(badgeOf(scene, member)).toBe('no leader');
  expect(componentDetails(scene, member)!.status.text).toBe('no leader');
});

test('nor is one in the ring', async () => {
  const scene = await sceneAtStart('quorum');
  const statuses = (one: Scene): string[] =>
    one.machines.flatMap((host) => (host.role === 'etcd' ? viewHost(one, host).status : [])).sort();
  const machines = scene.machines.map((host) => ({
    ...host,
    isOn: viewHost(scene, host).status !== 'leader',
  }));
  expect(statuses(scene)).toEqual(['follower', 'follower', 'leader']);
  expect(statuses({ ...scene, machines })).toEqual(['no leader', 'no leader', 'powered off']);
});

test.each<[Health, RegExp]>([
  [{ api: { level: 'up' }, app: { ...shop, level: 'up' } }, /^The cluster is healthy/],
  [{ api: { level: 'unknown' } }, /^Every component is running/],
  [
    {
      api: { level: 'up' },
      app: { ...shop, isServed: false, level: 'down', obstacle: { kind: 'no-container' } },
    },
    /^The shop is down: none of its containers is running\. The API still works\.$/,
  ],
])('a cluster is healthy only if the account says so: %j', (health, pattern) => {
  expect(say({ ...fakeScene(stackedTopology(3, 2), 'healthy', 0), health })).toMatch(pattern);
});

test.each([
  ['up', 'The shop still serves.'],
  ['down', 'The shop is down.'],
] as const)('the mechanism of an API outage doesn’t hide that the app is %s', (level, half) => {
  const api = { level: 'read-only', obstacle: { kind: 'no-space' } } as const;
  const events = [eventAt(1, { kind: 'alarm', isRaised: true })];
  expect(say({ ...healthy, health: { api, app: { ...shop, level } } }, { events })).toContain(
    `reached the quota. ${half}`,
  );
});

test('an app’s outage says that the API works, whatever its cause', () => {
  const health = { api: { level: 'up' }, app: { ...shop, level: 'partial' } } as const;
  const machines = healthy.machines.map((one) => ({ ...one, isOn: one.name !== 'worker-1' }));
  const kubelet = { host: 'worker-1', name: 'kubelet', status: 'off' } as const;
  const scene = withComponent({ ...healthy, health, machines }, kubelet);
  const halves = /^Some shop requests fail: worker-1 lost power\.[^.]*\. The API still works\.$/;
  expect(say(scene)).toMatch(halves);
  expect(say(withComponent(scene, { ...server, status: 'stopped' }))).toBe(
    `${say(scene)} Also, the API server on cp-1 is stopped.`,
  );
  const unknown = { ...health, api: { level: 'unknown' } } as const;
  expect(say({ ...scene, health: unknown })).not.toContain('API still works');
});

test('a failover that isn’t drawn doesn’t take the lead from the hosts that were lost', async () => {
  const before = await sceneAtStart('essentials-external');
  const { components, pods, workloads } = before.cluster!;
  const isLost = (host: string): boolean => host === 'cp-2' || host === 'cp-3';
  const standby = { role: 'standby', isLeaseUnread: true } as const;
  const cluster = {
    ...before.cluster!,
    components: components.map((one): ComponentState => {
      if (isLost(one.host)) return { host: one.host, name: one.name, status: 'off' };
      return one.name === 'kube-controller-manager' || one.name === 'kube-scheduler'
        ? { ...one, ...standby }
        : one;
    }),
    pods: pods.filter(({ node }) => !isLost(node ?? '')),
    workloads: workloads.map((workload) =>
      workload.name === 'shop' ? { ...workload, desired: 3 } : workload,
    ),
  };
  const machines = before.machines.map((host) => ({ ...host, isOn: !isLost(host.name) }));
  const scene = { ...before, cluster, machines };
  expect(say(scene, { focus: ['kube-apiserver', 'etcd'] })).toMatch(
    /^The API still works without cp-2 and cp-3\. One API server is enough/,
  );
  expect(say(scene)).toMatch(/^No controller manager is active/);
});

test('a scheduler of the reader’s doesn’t hide the app’s outage', async () => {
  const scene = await sceneAfter('write-scheduler', 'your-turn');
  const events = [eventAt(1, { kind: 'program', name: 'scheduler.ts', status: 'running' })];
  const app = { ...shop, level: 'down', obstacle: { kind: 'no-rules' } } as const;
  expect(say(scene, { events, sinceUs: 0 })).toContain('were bound');
  expect(say({ ...scene, health: { ...scene.health, app } }, { events, sinceUs: 0 })).toMatch(
    /^The shop is down/,
  );
});

test('the API isn’t back until the account says so', async () => {
  const before = await sceneAfter('runtime', 'containers');
  const scheduler = { host: 'cp-1', name: 'kube-scheduler' } as const;
  const waiting = { status: 'running', role: 'standby', isLeaseUnread: true } as const;
  const scene = withComponent(before, { ...scheduler, ...waiting });
  const events = [
    eventAt(0, { kind: 'component', ...scheduler, change: 'exited' }),
    eventAt(1, { kind: 'component', ...server, change: 'running' }),
  ];
  expect(say(scene, { events })).toMatch(/^The API is back/);
  expect(say({ ...scene, health: { api: { level: 'unknown' } } }, { events })).toMatch(
    /^The scheduler isn’t active yet/,
  );
});

test('a workload’s sentence keeps its gist until the last pod is ready', () => {
  const cluster = healthy.cluster!;
  const { kind: type, name, namespace } = cluster.workloads[0]!;
  const change = { change: 'scaled', from: 1, to: 2 } as const;
  const events = [eventAt(1, { kind: 'workload', type, namespace, name, ...change })];
  const [none, one, both] = [0, 1, 2].map((ready) => {
    const pods = cluster.pods.map((pod, at) => ({ ...pod, isReady: at < ready }));
    const workloads = [{ ...cluster.workloads[0]!, desired: 2, ready }];
    return describeCluster({
      events,
      scene: { ...healthy, cluster: { ...cluster, pods, workloads } },
    })!;
  });
  expect([none!.rest, one!.rest]).toEqual([
    'It has 0 of 2 replicas ready.',
    'It has 1 of 2 replicas ready.',
  ]);
  expect(one!.gist).toBe(none!.gist ?? 'a gist');
  expect(both!.gist).toBeUndefined();
});

test('a dead node isn’t said to time out while no controller manager is active', () => {
  const machines = healthy.machines.map((host) =>
    host.name === 'worker-2' ? { ...host, isOn: false } : host,
  );
  const kubelet = { host: 'worker-2', name: 'kubelet', status: 'off' } as const;
  const scene = withComponent({ ...healthy, machines }, kubelet);
  const components = scene.cluster!.components.filter(
    ({ name }) => name !== 'kube-controller-manager',
  );
  const unwatched = { ...scene, cluster: { ...scene.cluster!, components } };
  const restOf = (one: Scene): string => describeProblem(one, findProblem(one, 'node')!).rest;
  expect(restOf(scene)).toMatch(/until its heartbeat times out/);
  expect(restOf(unwatched)).toMatch(/no controller manager is active/);
});
