import { beforeEach, expect, test } from 'vitest';
import type { Deployment, Event, Pod, ReplicaSet, Scale } from '../../../labs/cluster/api/index.ts';
import { ControlLab } from './control-lab.ts';

const deployments = '/apis/apps/v1/namespaces/default/deployments';
const replicaSets = '/apis/apps/v1/namespaces/default/replicasets';
const pods = '/api/v1/namespaces/default/pods';

let lab: ControlLab;
beforeEach(() => {
  lab = new ControlLab('deployments').start();
  lab.startManager();
});

function deploy(spec: object = {}, nodeName = ''): void {
  const labels = { app: 'web' };
  const template = {
    metadata: { labels },
    spec: { nodeName, containers: [{ name: 'nginx', image: 'nginx:1.27' }] },
  };
  const body = {
    metadata: { name: 'web', labels },
    spec: { replicas: 4, selector: { matchLabels: labels }, template, ...spec },
  };
  expect(lab.request('POST', deployments, { body }).status).toBe(201);
}

function change(path: string, body: object): void {
  const contentType = 'application/strategic-merge-patch+json';
  expect(lab.request('PATCH', path, { body, contentType }).status).toBe(200);
}

function setImage(image: string): void {
  const containers = [{ name: 'nginx', image }];
  change(`${deployments}/web`, { spec: { template: { spec: { containers } } } });
}

/** Marks pending pods as running and ready, as the kubelets would. */
function runPods(isReady: (pod: Pod) => boolean = () => true): void {
  for (const pod of lab.list<Pod>(pods)) {
    if (pod.status?.phase !== 'Pending' || !isReady(pod)) continue;
    const conditions = [{ type: 'Ready', status: 'True' }];
    change(`${pods}/${pod.metadata.name}/status`, { status: { phase: 'Running', conditions } });
  }
}

const get = (): Deployment => JSON.parse(lab.request('GET', `${deployments}/web`).body);
const progress = (): string | undefined =>
  get().status?.conditions?.find(({ type }) => type === 'Progressing')?.reason;
const sizes = (): Record<string, number> =>
  Object.fromEntries(
    lab.list<ReplicaSet>(replicaSets).map(({ spec }) => {
      return [spec.template.spec.containers[0]!.image!, spec.replicas!];
    }),
  );
const messages = (): string[] =>
  lab.list<Event>('/api/v1/namespaces/default/events').map(({ message = '' }) => message);

test('a Deployment of four replicas becomes four pods, and a lost one is replaced', () => {
  deploy();
  lab.run(2);
  expect(lab.list<Pod>(pods)).toHaveLength(4);
  expect(progress()).toBe('ReplicaSetUpdated');
  runPods();
  lab.run(2);
  expect(get().status).toMatchObject({ readyReplicas: 4, availableReplicas: 4 });
  expect(progress()).toBe('NewReplicaSetAvailable');
  const [lost] = lab.list<Pod>(pods);
  expect(lost!.metadata.ownerReferences).toMatchObject([{ kind: 'ReplicaSet', controller: true }]);
  lab.request('DELETE', `${pods}/${lost!.metadata.name}`);
  lab.run(1);
  const names = lab.list<Pod>(pods).map(({ metadata }) => metadata.name);
  expect(names).toHaveLength(4);
  expect(names).not.toContain(lost!.metadata.name);
});

test('a controller recreates its deleted ServiceAccount and keeps working', () => {
  deploy();
  lab.run(2);
  const accounts = '/api/v1/namespaces/kube-system/serviceaccounts';
  expect(lab.request('DELETE', `${accounts}/replicaset-controller`).status).toBe(200);
  change(`${deployments}/web`, { spec: { replicas: 6 } });
  lab.run(5);
  expect(lab.list<Pod>(pods)).toHaveLength(6);
});

test('a rolling update stays within maxSurge and maxUnavailable', () => {
  deploy();
  lab.run(2);
  runPods();
  lab.run(2);
  setImage('nginx:1.28');
  lab.run(1);
  // With 3 old and 2 new pods, the total is one above the desired 4, and only 3 are available.
  expect(sizes()).toEqual({ 'nginx:1.27': 3, 'nginx:1.28': 2 });
  lab.run(30);
  expect(sizes()).toEqual({ 'nginx:1.27': 3, 'nginx:1.28': 2 });
  for (let step = 0; step < 6; step++) {
    runPods();
    lab.run(2);
    const { availableReplicas = 0, replicas = 0 } = get().status!;
    expect(availableReplicas).toBeGreaterThanOrEqual(3);
    expect(replicas).toBeLessThanOrEqual(5);
  }
  expect(sizes()).toEqual({ 'nginx:1.27': 0, 'nginx:1.28': 4 });
  expect(get().metadata.annotations).toMatchObject({ 'deployment.kubernetes.io/revision': '2' });
  // Going back to the old template reuses its ReplicaSet, as revision 3.
  setImage('nginx:1.27');
  lab.run(2);
  expect(lab.list(replicaSets)).toHaveLength(2);
  expect(get().metadata.annotations).toMatchObject({ 'deployment.kubernetes.io/revision': '3' });
});

test('a rollout whose pods never get ready stalls with ProgressDeadlineExceeded', () => {
  deploy({ progressDeadlineSeconds: 60 });
  lab.run(2);
  runPods();
  lab.run(2);
  setImage('broken');
  lab.run(50);
  expect(progress()).toBe('ReplicaSetUpdated');
  lab.run(20);
  expect(progress()).toBe('ProgressDeadlineExceeded');
  expect(get().status).toMatchObject({ availableReplicas: 3 });
});

test('Recreate waits for every old pod to go before it creates a new one', () => {
  // This node has no kubelet, so deleted pods stay Terminating.
  deploy({ strategy: { type: 'Recreate' } }, 'silent');
  lab.run(2);
  runPods();
  lab.run(2);
  setImage('nginx:1.28');
  lab.run(2);
  expect(sizes()).toEqual({ 'nginx:1.27': 0 });
  lab.request('DELETE', pods, { body: { gracePeriodSeconds: 0 } });
  lab.run(2);
  expect(sizes()).toEqual({ 'nginx:1.27': 0, 'nginx:1.28': 4 });
});

test('the scale subresource works for Deployments and ReplicaSets', () => {
  deploy();
  lab.run(2);
  const scale = JSON.parse(lab.request('GET', `${deployments}/web/scale`).body) as Scale;
  expect(scale).toMatchObject({ kind: 'Scale', spec: { replicas: 4 } });
  expect(scale.status).toEqual({ replicas: 4, selector: 'app=web' });
  scale.spec.replicas = 1;
  expect(lab.request('PUT', `${deployments}/web/scale`, { body: scale }).status).toBe(200);
  // The resourceVersion is now stale.
  expect(lab.request('PUT', `${deployments}/web/scale`, { body: scale }).status).toBe(409);
  lab.run(2);
  expect(lab.list<Pod>(pods)).toHaveLength(1);
  change(`${replicaSets}/${lab.list<ReplicaSet>(replicaSets)[0]!.metadata.name}/scale`, {
    spec: { replicas: 3 },
  });
  lab.run(2);
  // The Deployment reverts a direct scale of its ReplicaSet.
  expect(sizes()).toEqual({ 'nginx:1.27': 1 });
  expect(messages()).toContainEqual(
    expect.stringMatching(/^Scaled down replica set .* from 3 to 1$/),
  );
});

test('a paused Deployment scales, but doesn’t roll out a new template', () => {
  deploy();
  lab.run(2);
  runPods();
  lab.run(2);
  change(`${deployments}/web`, { spec: { paused: true } });
  setImage('nginx:1.28');
  change(`${deployments}/web`, { spec: { replicas: 6 } });
  lab.run(3);
  expect(sizes()).toEqual({ 'nginx:1.27': 6 });
  change(`${deployments}/web`, { spec: { paused: false } });
  lab.run(3);
  expect(Object.keys(sizes())).toContain('nginx:1.28');
});

test('a ReplicaSet adopts a matching pod, and releases one that stops matching', () => {
  deploy({ replicas: 2 });
  lab.run(2);
  const [first] = lab.list<Pod>(pods);
  const { name = '', labels = {} } = first!.metadata;
  change(`${pods}/${name}`, { metadata: { labels: { app: 'debug' } } });
  lab.run(2);
  expect(lab.list<Pod>(pods)).toHaveLength(3);
  const released = JSON.parse(lab.request('GET', `${pods}/${name}`).body) as Pod;
  expect(released.metadata.ownerReferences).toBeUndefined();
  change(`${pods}/${name}`, { metadata: { labels } });
  lab.run(2);
  expect(lab.list<Pod>(pods)).toHaveLength(2);
});
