import { expect, it } from 'vitest';
import type { Pod, ReplicaSet } from '../../../labs/cluster/api/index.ts';
import { formatRfc3339 } from '../../../labs/cluster/kernel/index.ts';
import { ControlLab } from './control-lab.ts';

const sets = '/apis/apps/v1/namespaces/default/replicasets';
const pods = '/api/v1/namespaces/default/pods';

const lab = new ControlLab('replica-set-status').start();
lab.startManager();
lab.run(2);

function patch(path: string, body: object): void {
  const contentType = 'application/merge-patch+json';
  expect(lab.request('PATCH', path, { body, contentType }).status).toBe(200);
}

/** Creates a ReplicaSet of two pods, marks one ready now, and returns that pod's path. */
function createHalfReady(name: string, minReadySeconds: number): string {
  const template = {
    metadata: { labels: { app: name, tier: 'web' } },
    spec: { containers: [{ name: 'c', image: 'nginx' }] },
  };
  const spec = { replicas: 2, minReadySeconds, selector: { matchLabels: { app: name } }, template };
  expect(lab.request('POST', sets, { body: { metadata: { name }, spec } }).status).toBe(201);
  lab.run(2);
  const first = lab.list<Pod>(pods).find(({ metadata }) => metadata.labels?.['app'] === name)!;
  const path = `${pods}/${first.metadata.name}`;
  const lastTransitionTime = formatRfc3339(lab.kernel.nowUs);
  const conditions = [{ type: 'Ready', status: 'True', lastTransitionTime }];
  patch(`${path}/status`, { status: { phase: 'Running', conditions } });
  return path;
}

function statusOf(name: string): ReplicaSet['status'] {
  return (JSON.parse(lab.request('GET', `${sets}/${name}`).body) as ReplicaSet).status;
}

it.each([
  [0, 1, 1],
  [10, 8, 0],
  [10, 12, 1],
])(
  'with minReadySeconds %i and one pod ready for %i s, availableReplicas is %i',
  (min, seconds, expected) => {
    const name = `web-${min}-${seconds}`;
    createHalfReady(name, min);
    lab.run(seconds);
    const status = statusOf(name);
    expect(status).toMatchObject({ replicas: 2, readyReplicas: 1 });
    expect(status?.availableReplicas ?? 0).toBe(expected);
  },
);

it("a pod without one of the template's labels is a replica, but not fully labeled", () => {
  patch(createHalfReady('relabeled', 0), { metadata: { labels: { tier: null } } });
  lab.run(1);
  expect(statusOf('relabeled')).toMatchObject({ replicas: 2, fullyLabeledReplicas: 1 });
});

it('a terminating pod is replaced, and is no longer counted as ready', () => {
  const path = createHalfReady('deleted', 0);
  patch(path, { metadata: { finalizers: ['example.com/keep'] } });
  lab.request('DELETE', path);
  lab.run(1);
  expect(statusOf('deleted')).toMatchObject({ replicas: 2, terminatingReplicas: 1 });
  expect(statusOf('deleted')?.readyReplicas).toBeUndefined();
});
