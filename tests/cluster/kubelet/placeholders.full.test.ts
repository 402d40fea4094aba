import { beforeAll, expect, test } from 'vitest';
import type { Container } from '../../../labs/cluster/api/index.ts';
import { openPlayground } from './playground.ts';

const { run, type } = openPlayground();
const image = 'registry.example.com/team/app:7';
const often = { periodSeconds: 1, failureThreshold: 1, initialDelaySeconds: 1 };
const ports = [{ name: 'web', containerPort: 8080 }];

const servers: Record<string, Partial<Container>> = {
  http: { ports, readinessProbe: { httpGet: { port: 'web', path: '/ready' }, ...often } },
  https: { livenessProbe: { httpGet: { port: 9000, scheme: 'HTTPS' }, ...often } },
  tcp: { startupProbe: { tcpSocket: { port: 5432 }, ...often } },
  grpc: { readinessProbe: { grpc: { port: 9555 }, ...often } },
  exec: { readinessProbe: { exec: { command: ['pg_isready', '-q'] }, ...often } },
  hook: { lifecycle: { postStart: { exec: { command: ['/warm-up'] } } } },
  command: { command: ['/bin/sh', '-c'], args: ['exit 1'], workingDir: '/app' },
  never: { imagePullPolicy: 'Never' },
  'non-root': { securityContext: { runAsNonRoot: true } },
  digest: { image: `nginx:1.27@sha256:${'a'.repeat(64)}` },
};
let before = '';
let after = '';

beforeAll(() => {
  for (const [name, own] of Object.entries(servers)) run(name, { image, ...own });
  const initContainers = [
    { name: 'migrate', image, command: ['./migrate'] },
    { name: 'proxy', image, restartPolicy: 'Always', startupProbe: { tcpSocket: { port: 80 } } },
  ];
  run('init', { image, ports }, { initContainers });
  const watcher = { name: 'watcher', image, readinessProbe: { httpGet: { port: 80 }, ...often } };
  const web = { name: 'web', image: 'nginx', ports: [{ containerPort: 80 }] };
  run('shared', {}, { containers: [watcher, web] });
  run('tutorial', { image: 'gcr.io/google-samples/kubernetes-bootcamp:v10' });
  run('component', { image: 'registry.k8s.io/kube-proxy:v1.36.99' });
  type(`kubectl create job report --image=${image} --  ./report`);
  // Long enough for a back-off of more than a minute.
  before = type('sleep 100; kubectl get pods');
  after = type('placeholders on; sleep 6; kubectl get pods');
});

test.each(Object.keys(servers))(
  'pod %s fails to pull, and is ready as soon as placeholders are on',
  (name) => {
    expect(before).toMatch(new RegExp(`^${name} +0/1 +(ImagePullBackOff|ErrImage)`, 'm'));
    expect(after).toMatch(new RegExp(`^${name} +1/1 +Running +0 `, 'm'));
  },
);

test('init containers and Jobs complete, and sidecars keep running', () => {
  expect(type('sleep 15; kubectl get pod init')).toMatch(/2\/2 +Running +0 /);
  expect(type('kubectl get job report')).toMatch(/Complete +1\/1/);
});

test('a placeholder identifies itself in its logs, response, events and status', () => {
  expect(type('kubectl logs command')).toMatch(/placeholder for \S+app:7.*args are ignored/s);
  expect(type('kubectl exec http -- curl -s localhost:8080/x')).toContain(
    `Placeholder for ${image}, served by http`,
  );
  expect(type('kubectl describe pod http')).toMatch(
    /Image ID: +lab-placeholder.*Warning +Placeholder .*Running a placeholder/s,
  );
});

test('a placeholder doesn’t affect another container’s port or image', () => {
  expect(after).toMatch(/^shared +2\/2 +Running +0 /m);
  expect(type('kubectl exec shared -c watcher -- curl -s localhost')).toContain('Welcome to nginx');
});

test.each(['tutorial', 'component'])('the %s image gets no placeholder', (name) => {
  expect(type(`kubectl get pod ${name}`)).toMatch(/ErrImagePull|ImagePullBackOff/);
});

test('only `placeholders all` replaces a configured built-in image, except for debugging', () => {
  run('script', { image: 'busybox', command: ['sh', '-c', 'exit 1'] });
  expect(type('sleep 25; kubectl get pod script')).toMatch(/Error|CrashLoopBackOff/);
  expect(type('placeholders all; sleep 3; kubectl get pod script')).toMatch(/1\/1 +Running/);
  type('kubectl run probe --image=busybox --restart=Never -- echo really ran; sleep 5');
  expect(type('kubectl logs probe')).toContain('really ran');
  expect(type('kubectl exec shared -c watcher -- curl -s localhost')).toContain('Welcome to nginx');
});

test('once placeholders are turned off, new pods fail to pull again', () => {
  expect(type('placeholders of')).toContain('expected "on", "all" or "off", not "of"');
  type('placeholders off');
  run('later', { image });
  expect(type('sleep 20; kubectl get pods later http')).toMatch(/later +0\/1 .*http +1\/1/s);
});
