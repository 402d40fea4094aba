import { beforeAll, describe, expect, test } from 'vitest';
import type { Container, Event, Pod, PodSpec } from '../../../labs/cluster/api/index.ts';
import type { RestOptions } from '../../../labs/cluster/client/rest/rest.ts';
import { SmallCluster } from './cluster.ts';

/*
 * Checks that the kubelet implements each part of the pod spec. The tests share one cluster, and
 * each uses its own pod.
 */

const PODS = '/api/v1/namespaces/default/pods';
let cluster: SmallCluster;

beforeAll(() => {
  cluster = new SmallCluster();
  cluster.run(30);
});

/** Sends a request as admin, and asserts that it isn't rejected. */
function send(method: 'POST' | 'PATCH', path: string, body: object, rest: RestOptions = {}): void {
  let status = 0;
  cluster.asAdmin(function* (client) {
    const answer = yield* client.request(method, path, { body, ...rest });
    if ('status' in answer) ({ status } = answer);
  });
  expect(status).toBeLessThan(300);
}

/** A container that runs the steps in `words`. See task-image.ts. */
function task(name: string, words: string, rest: Partial<Container> = {}): Container {
  return { name, image: 'task', command: ['task', ...words.split(' ')], ...rest };
}

function run(name: string, containers: Container[], spec: Partial<PodSpec> = {}): void {
  const own = { nodeName: 'worker-1', hostNetwork: true, containers, ...spec };
  send('POST', PODS, { metadata: { name, labels: { app: name } }, spec: own });
}

function podNamed(name: string): Pod {
  return cluster.list<Pod>('pods', 'default')!.find(({ metadata }) => metadata.name === name)!;
}

function conditionOf(name: string, type: string) {
  return podNamed(name).status?.conditions?.find((one) => one.type === type);
}

/** Returns a container's log lines, across restarts. */
function logLinesOf(pod: string, container: string): string[] {
  const { files } = cluster.worker;
  const folder = `/var/log/pods/default_${pod}_${podNamed(pod).metadata.uid}/${container}`;
  const logs = (files.list(folder) ?? []).map((name) => files.read(`${folder}/${name}`) ?? '');
  return logs.flatMap((log) => log.trimEnd().split('\n')).map((line) => line.split(' F ')[1]!);
}

function eventsOf(pod: string): string[] {
  const events = cluster.list<Event>('events', 'default')!;
  return events
    .filter(({ involvedObject }) => involvedObject.name === pod)
    .map(({ message, reason }) => `${reason}: ${message}`);
}

test('changing a container’s image restarts it, even with restartPolicy Never', () => {
  run('changed', [task('c', 'say:one')], { restartPolicy: 'Never' });
  cluster.run(3);
  const body = { spec: { containers: [{ name: 'c', image: 'docker.io/library/task:latest' }] } };
  const contentType = 'application/strategic-merge-patch+json';
  send('PATCH', `${PODS}/changed`, body, { contentType });
  cluster.run(35);
  expect(podNamed('changed').status).toMatchObject({
    phase: 'Running',
    containerStatuses: [{ restartCount: 1, image: 'docker.io/library/task:latest' }],
  });
  expect(eventsOf('changed')).toContain(
    'Killing: Container c definition changed, will be restarted',
  );
});

test('the kubelet keeps a custom condition, which satisfies its readiness gate', () => {
  const gate = 'example.com/ready';
  run('gated', [task('c', 'say:up')], { readinessGates: [{ conditionType: gate }] });
  cluster.run(3);
  expect(conditionOf('gated', 'ContainersReady')?.status).toBe('True');
  expect(conditionOf('gated', 'Ready')).toMatchObject({
    status: 'False',
    message: `corresponding condition of pod readiness gate "${gate}" does not exist.`,
  });
  const status = { conditions: [{ type: gate, status: 'True' }] };
  const contentType = 'application/strategic-merge-patch+json';
  send('PATCH', `${PODS}/gated/status`, { status }, { contentType });
  cluster.run(1);
  expect(conditionOf('gated', 'Ready')?.status).toBe('True');
  cluster.run(120);
  expect(conditionOf('gated', gate)?.status).toBe('True');
});

describe('probes', () => {
  const quick = { periodSeconds: 1, failureThreshold: 1 };
  // The pods use hostNetwork, so each needs its own port.
  let port = 8100;
  test.each([
    ['a command that fails', { exec: { command: ['false'] } }, false, /probe failed: $/],
    ['a command that succeeds', { exec: { command: ['true'] } }, true, undefined],
    [
      'a command that does not exist',
      { exec: { command: ['nosuch'] } },
      false,
      /errored and resulted in unknown state: .*exec: "nosuch": executable file not found/,
    ],
    [
      'a closed port',
      { tcpSocket: { port: 8099 } },
      false,
      /dial tcp 10.0.0.31:8099: connect: connection refused/,
    ],
    ['an open port, by its name', { tcpSocket: { port: 'web' } }, true, undefined],
    ['a port without gRPC', { grpc: { port: 8099 } }, false, /failed to connect service at/],
  ])('set readiness correctly for %s', (title, action, isReady, expectedEvent) => {
    const name = title.replace(/\W+/g, '-').toLowerCase();
    const ports = [{ name: 'web', containerPort: ++port }];
    const probe = { ...action, ...quick };
    run(name, [task('c', `listen:${port}`, { ports, readinessProbe: probe })]);
    cluster.run(4);
    expect(podNamed(name).status?.containerStatuses?.[0]?.ready).toBe(isReady);
    const unhealthy = eventsOf(name).find((event) => event.startsWith('Unhealthy'));
    if (expectedEvent) expect(unhealthy).toMatch(expectedEvent);
    else expect(unhealthy).toBeUndefined();
  });
});

test('repeated liveness failures put a container in CrashLoopBackOff', () => {
  const livenessProbe = { exec: { command: ['false'] }, periodSeconds: 1, failureThreshold: 1 };
  const grace = { terminationGracePeriodSeconds: 0 };
  run('sick', [task('c', 'say:up', { livenessProbe })], grace);
  cluster.run(55);
  // Two immediate restarts, then back-offs of 10 s and 20 s.
  const [status] = podNamed('sick').status!.containerStatuses!;
  expect(status!.restartCount).toBe(4);
  expect(status!.state?.waiting?.reason).toBe('CrashLoopBackOff');
});

describe('init containers', () => {
  test('run in order, before the main containers', () => {
    run('initial', [task('main', 'say:main')], {
      initContainers: [task('first', 'wait:5 exit:0'), task('second', 'exit:0')],
    });
    cluster.run(4);
    expect(podNamed('initial').status).toMatchObject({
      phase: 'Pending',
      initContainerStatuses: [{ state: { running: {} } }, { state: { waiting: {} } }],
      containerStatuses: [{ state: { waiting: { reason: 'PodInitializing' } } }],
    });
    expect(conditionOf('initial', 'Initialized')?.message).toContain('[first second]');
    cluster.run(8);
    expect(podNamed('initial').status?.phase).toBe('Running');
    expect(conditionOf('initial', 'Initialized')?.status).toBe('True');
  });

  test('fail the pod if they fail with restartPolicy Never', () => {
    run('broken', [task('main', 'say:main')], {
      initContainers: [task('first', 'exit:3')],
      restartPolicy: 'Never',
    });
    cluster.run(5);
    expect(podNamed('broken').status?.phase).toBe('Failed');
    expect(logLinesOf('broken', 'main')).toEqual([]);
  });

  test('that are sidecars run alongside the main containers, and stop after them', () => {
    run('helped', [task('main', 'wait:8 exit:0')], {
      initContainers: [task('sidecar', 'say:beside', { restartPolicy: 'Always' })],
      restartPolicy: 'Never',
    });
    cluster.run(6);
    const { initContainerStatuses, phase } = podNamed('helped').status!;
    expect([phase, initContainerStatuses?.[0]?.ready]).toEqual(['Running', true]);
    cluster.run(40);
    expect(podNamed('helped').status).toMatchObject({
      phase: 'Succeeded',
      initContainerStatuses: [{ state: { terminated: {} } }],
    });
  });
});

describe('container configuration', () => {
  beforeAll(() => {
    const data = { greeting: 'hello', 'app.conf': 'port=80' };
    send('POST', '/api/v1/namespaces/default/configmaps', { metadata: { name: 'told' }, data });
  });

  test('can set environment variables from a ConfigMap and the downward API', () => {
    const greeting = { configMapKeyRef: { name: 'told', key: 'greeting' } };
    const env = [
      { name: 'GREETING', valueFrom: greeting },
      { name: 'WHO', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
      { name: 'BOTH', value: '$(GREETING), $(WHO)' },
    ];
    run('env', [task('c', 'say:$(BOTH)', { env })]);
    cluster.run(3);
    expect(logLinesOf('env', 'c')).toEqual(['hello, env']);
  });

  test('is mounted from volumes, and follows ConfigMap updates', () => {
    const volumes = [
      { name: 'config', configMap: { name: 'told' } },
      {
        name: 'me',
        downwardAPI: { items: [{ path: 'l', fieldRef: { fieldPath: 'metadata.labels' } }] },
      },
    ];
    const volumeMounts = [
      { name: 'config', mountPath: '/config' },
      { name: 'me', mountPath: '/me' },
    ];
    run(
      'files',
      [
        task('c', 'show:/config/app.conf show:/me/l wait:100 show:/config/app.conf', {
          volumeMounts,
        }),
      ],
      { volumes },
    );
    cluster.run(3);
    const path = '/api/v1/namespaces/default/configmaps/told';
    const contentType = 'application/merge-patch+json';
    send('PATCH', path, { data: { 'app.conf': 'port=81' } }, { contentType });
    cluster.run(100);
    expect(logLinesOf('files', 'c')).toEqual(['port=80', 'app="files"', 'port=81']);
  });

  test('can’t come from a missing ConfigMap, and the pod’s events or status say so', () => {
    const volumes = [{ name: 'config', configMap: { name: 'nosuch' } }];
    run('without', [task('c', 'say:up')], { volumes });
    run('unset', [task('c', 'say:up', { envFrom: [{ configMapRef: { name: 'nosuch' } }] })]);
    cluster.run(3);
    expect(eventsOf('without')).toContain(
      'FailedMount: MountVolume.SetUp failed for volume "config" : configmap "nosuch" not found',
    );
    expect(podNamed('unset').status?.containerStatuses?.[0]?.state?.waiting).toEqual({
      reason: 'CreateContainerConfigError',
      message: 'configmap "nosuch" not found',
    });
  });
});
