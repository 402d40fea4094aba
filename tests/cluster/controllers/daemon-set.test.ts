import { expect, test } from 'vitest';
import type { DaemonSet, Pod } from '../../../labs/cluster/api/index.ts';
import { MILLISECOND, sleep, type Task } from '../../../labs/cluster/kernel/index.ts';
import { ControlLab } from './control-lab.ts';

const sets = '/apis/apps/v1/namespaces/default/daemonsets';

test('a DaemonSet that is deleted right away and recreated gets its pods', () => {
  const lab = new ControlLab('daemons').start();
  lab.startManager();
  lab.startKubelet('worker-1');
  lab.run(5);
  const names = Array.from({ length: 24 }, (_, at) => `agent-${at}`);
  lab.as('admin', function* (client): Task<void> {
    for (const [at, name] of names.entries()) {
      const labels = { app: name };
      const template = {
        metadata: { labels },
        spec: { containers: [{ name: 'agent', image: 'agent' }] },
      };
      const body = { metadata: { name }, spec: { selector: { matchLabels: labels }, template } };
      yield* client.request('POST', sets, { body });
      // Vary the delay so that some deletes land before the controller has seen the new pod.
      yield* sleep((at * MILLISECOND) / 4);
      yield* client.request('DELETE', `${sets}/${name}`);
      yield* client.request('POST', sets, { body });
    }
  });
  lab.run(20);
  const lacking = lab
    .list<DaemonSet>(sets)
    .filter(({ status }) => status?.currentNumberScheduled !== 1)
    .map(({ metadata }) => metadata.name);
  expect(lacking).toEqual([]);
});

test('pods that never became ready are all replaced when the template changes', () => {
  const lab = new ControlLab('daemons').start();
  lab.startManager();
  for (const name of ['worker-1', 'worker-2']) lab.startKubelet(name);
  lab.run(5);
  const labels = { app: 'agent' };
  const specOf = (image: string): object => {
    return { metadata: { labels }, spec: { containers: [{ name: 'agent', image }] } };
  };
  const spec = { selector: { matchLabels: labels }, template: specOf('wrong') };
  lab.request('POST', sets, { body: { metadata: { name: 'agent' }, spec } });
  lab.run(2);
  const images = (): (string | undefined)[] =>
    lab.list<Pod>('/api/v1/namespaces/default/pods').map((pod) => pod.spec.containers[0]!.image);
  expect(images()).toEqual(['wrong', 'wrong']);
  const body = { spec: { template: specOf('right') } };
  const contentType = 'application/merge-patch+json';
  expect(lab.request('PATCH', `${sets}/agent`, { body, contentType }).status).toBe(200);
  lab.run(2);
  expect(images()).toEqual(['right', 'right']);
});

test('a rolling update respects maxUnavailable, and OnDelete waits for a delete', () => {
  const lab = new ControlLab('rolling').start();
  lab.startManager();
  const workers = Array.from({ length: 5 }, (_, at) => `worker-${at + 1}`);
  for (const name of workers) lab.startKubelet(name);
  lab.run(5);
  const pods = '/api/v1/namespaces/default/pods';
  const contentType = 'application/merge-patch+json';
  const labels = { app: 'agent' };
  const specOf = (image: string, strategy: object): object => ({
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: { containers: [{ name: 'agent', image }] } },
    updateStrategy: strategy,
  });
  const all = (): Pod[] => lab.list<Pod>(pods);
  const imagesOf = (): string =>
    all()
      .map((pod) => pod.spec.containers[0]!.image)
      .sort()
      .join(' ');
  /** Marks every pod ready, as the kubelets would. */
  const makeReady = (): void => {
    for (const { metadata } of all()) {
      const status = { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] };
      const path = `${pods}/${metadata.name}/status`;
      lab.request('PATCH', path, { body: { status }, contentType });
    }
    lab.run(1);
  };
  const rolling = { type: 'RollingUpdate', rollingUpdate: { maxUnavailable: '40%' } };
  const body = { metadata: { name: 'agent' }, spec: specOf('a', rolling) };
  lab.request('POST', sets, { body });
  lab.run(1);
  makeReady();
  const change = (image: string, strategy: object): void => {
    const patch = { spec: specOf(image, strategy) };
    lab.request('PATCH', `${sets}/agent`, { body: patch, contentType });
    lab.run(1);
  };
  change('b', rolling);
  expect(imagesOf()).toBe('a a a b b');
  makeReady();
  expect(imagesOf()).toBe('a b b b b');
  makeReady();
  makeReady();
  expect(imagesOf()).toBe('b b b b b');
  change('c', { type: 'OnDelete', rollingUpdate: null });
  expect(imagesOf()).toBe('b b b b b');
  lab.request('DELETE', `${pods}/${all()[0]!.metadata.name}`);
  lab.run(1);
  expect(imagesOf()).toBe('b b b b c');
});

test('a DaemonSet whose pods are rejected still reports how many it wants', () => {
  const lab = new ControlLab('rejected').start();
  lab.startManager();
  lab.startKubelet('worker-1');
  lab.run(5);
  const labels = { app: 'agent' };
  const pod = { serviceAccountName: 'missing', containers: [{ name: 'agent', image: 'agent' }] };
  const spec = { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: pod } };
  lab.request('POST', sets, { body: { metadata: { name: 'agent' }, spec } });
  lab.run(2);
  expect(lab.list<DaemonSet>(sets)[0]?.status).toMatchObject({
    desiredNumberScheduled: 1,
    currentNumberScheduled: 0,
    observedGeneration: 1,
  });
  const accounts = '/api/v1/namespaces/default/serviceaccounts';
  lab.request('POST', accounts, { body: { metadata: { name: 'missing' } } });
  lab.run(5);
  expect(lab.list<DaemonSet>(sets)[0]?.status?.currentNumberScheduled).toBe(1);
});
