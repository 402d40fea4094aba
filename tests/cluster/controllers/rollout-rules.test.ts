import { describe, expect, it } from 'vitest';
import type {
  ControllerRevision,
  DaemonSet,
  Deployment,
  ReplicaSet,
} from '../../../labs/cluster/api/index.ts';
import { HOLD_FINALIZERS, PODS, SharedLab, templateOf, workload } from './shared-lab.ts';

const [DEPLOYMENTS, SETS, DAEMONS, REVISIONS] = [
  'deployments',
  'replicasets',
  'daemonsets',
  'controllerrevisions',
].map((plural) => `/apis/apps/v1/namespaces/default/${plural}`) as [string, string, string, string];
const REVISION = 'deployment.kubernetes.io/revision';
const FORBIDDEN = { priorityClassName: 'missing' };
const lab = SharedLab.open('rollout rules');

function create(path: string, spec: object = {}, podSpec: object = {}): string {
  const app = lab.newName();
  lab.create(path, workload(app, spec, podSpec));
  lab.run(0.5);
  return app;
}

function update(path: string, app: string, spec: object): void {
  lab.patch(`${path}/${app}`, { spec });
  lab.run(0.5);
}

function setImages(path: string, app: string, ...images: string[]): void {
  for (const image of images) update(path, app, { template: templateOf(app, {}, image) });
}

function condition(app: string, type: string): object | undefined {
  return lab
    .read<Deployment>(`${DEPLOYMENTS}/${app}`)
    .status?.conditions?.find((one) => one.type === type);
}

describe('a Deployment', () => {
  it.each([
    [0, ['4']],
    [1, ['3', '4']],
    [3, ['1', '2', '3', '4']],
  ])('with revisionHistoryLimit %i keeps revisions %j', (revisionHistoryLimit, expected) => {
    const app = create(DEPLOYMENTS, { replicas: 0, revisionHistoryLimit });
    setImages(DEPLOYMENTS, app, 'v2', 'v3', 'v4');
    const revisions = lab.listOf(app, SETS).map(({ metadata }) => metadata.annotations![REVISION]!);
    expect(revisions.sort()).toEqual(expected);
  });

  it('trims its history while it is paused', () => {
    const app = create(DEPLOYMENTS, { replicas: 0 });
    setImages(DEPLOYMENTS, app, 'v2', 'v3');
    update(DEPLOYMENTS, app, { paused: true, revisionHistoryLimit: 1 });
    const revisions = lab.listOf(app, SETS).map(({ metadata }) => metadata.annotations![REVISION]!);
    expect(revisions.sort()).toEqual(['2', '3']);
  });

  it('passes minReadySeconds to its ReplicaSet, also when it changes', () => {
    const app = create(DEPLOYMENTS, { replicas: 0, minReadySeconds: 7 });
    expect(lab.listOf(app, SETS)).toMatchObject([{ spec: { minReadySeconds: 7 } }]);
    update(DEPLOYMENTS, app, { minReadySeconds: 9 });
    expect(lab.listOf(app, SETS)).toMatchObject([{ spec: { minReadySeconds: 9 } }]);
  });

  it('puts the template hash in the name, selector and pods of its ReplicaSet', () => {
    const app = create(DEPLOYMENTS);
    const [set] = lab.listOf<ReplicaSet>(app, SETS);
    const labels = { app, 'pod-template-hash': set!.metadata.name!.slice(app.length + 1) };
    expect(set!.spec.selector).toEqual({ matchLabels: labels });
    const ownerReferences = [
      { uid: set!.metadata.uid, controller: true, blockOwnerDeletion: true },
    ];
    expect(lab.listOf(app)).toMatchObject([{ metadata: { labels, ownerReferences } }]);
    expect(lab.eventsOf(app)).toEqual([
      `Normal ScalingReplicaSet: Scaled up replica set ${set!.metadata.name} from 0 to 1`,
    ]);
  });

  it('does not time out while paused, and gets a new deadline when resumed', () => {
    const app = create(DEPLOYMENTS, { progressDeadlineSeconds: 5 });
    update(DEPLOYMENTS, app, { paused: true });
    lab.run(8);
    expect(condition(app, 'Progressing')).toMatchObject({
      status: 'Unknown',
      reason: 'DeploymentPaused',
    });
    update(DEPLOYMENTS, app, { paused: false });
    expect(condition(app, 'Progressing')).toMatchObject({ reason: 'DeploymentResumed' });
    lab.run(7);
    const timedOut = { status: 'False', reason: 'ProgressDeadlineExceeded' };
    expect(condition(app, 'Progressing')).toMatchObject(timedOut);
    update(DEPLOYMENTS, app, { paused: true });
    expect(condition(app, 'Progressing')).toMatchObject(timedOut);
  });

  it('restarts the progress deadline whenever a pod becomes ready', () => {
    const app = create(DEPLOYMENTS, { replicas: 2, progressDeadlineSeconds: 8 });
    lab.run(5);
    lab.makeReady(lab.listOf(app).slice(0, 1));
    lab.run(6);
    expect(condition(app, 'Progressing')).toMatchObject({ reason: 'ReplicaSetUpdated' });
  });

  it('stays NewReplicaSetAvailable when a pod is lost after the rollout', () => {
    const app = create(DEPLOYMENTS, { progressDeadlineSeconds: 2 });
    lab.makeReady(lab.listOf(app));
    lab.run(0.5);
    lab.request('DELETE', `${PODS}/${lab.listOf(app)[0]!.metadata.name}`);
    lab.run(4);
    expect(condition(app, 'Progressing')).toMatchObject({ reason: 'NewReplicaSetAvailable' });
    expect(condition(app, 'Available')).toMatchObject({
      status: 'False',
      reason: 'MinimumReplicasUnavailable',
    });
  });

  it('shows ReplicaFailure for as long as pods are refused', () => {
    const app = create(DEPLOYMENTS, {}, FORBIDDEN);
    expect(condition(app, 'ReplicaFailure')).toMatchObject({
      status: 'True',
      reason: 'FailedCreate',
    });
    expect(lab.eventsOf(lab.listOf(app, SETS)[0]!.metadata.name!)[0]).toMatch(
      /^Warning FailedCreate: Error creating: /,
    );
    update(DEPLOYMENTS, app, { replicas: 0 });
    expect(condition(app, 'ReplicaFailure')).toBeUndefined();
  });

  it('with Recreate does not wait for old pods that have finished', () => {
    const app = create(DEPLOYMENTS, { strategy: { type: 'Recreate' } });
    lab.patch(`${PODS}/${lab.listOf(app)[0]!.metadata.name}/status`, {
      status: { phase: 'Failed' },
    });
    setImages(DEPLOYMENTS, app, 'v2');
    expect(
      lab
        .listOf(app)
        .map(({ spec }) => spec.containers[0]!.image!)
        .sort(),
    ).toEqual(['v1', 'v2']);
  });
});

describe('a ReplicaSet', () => {
  it.each([
    ['adopts a matching pod', false],
    ["leaves another controller's pod alone", true],
  ])('%s', (_rule, isOwned) => {
    const app = lab.newName();
    const { uid } = lab.read('/api/v1/namespaces/default').metadata;
    const owner = { apiVersion: 'v1', kind: 'Namespace', name: 'default', uid, controller: true };
    lab.create(SETS, workload(app));
    lab.run(0.5);
    const metadata = { name: app, labels: { app }, ownerReferences: isOwned ? [owner] : [] };
    lab.create(PODS, { ...templateOf(app, { nodeName: 'elsewhere' }), metadata });
    lab.run(0.5);
    expect(lab.listOf(app)).toHaveLength(isOwned ? 2 : 1);
    expect(lab.read(`${PODS}/${app}`).metadata.ownerReferences).toMatchObject([
      { kind: isOwned ? 'Namespace' : 'ReplicaSet' },
    ]);
  });

  it("copies the template's annotations and finalizers to its pods", () => {
    const metadata = {
      labels: { app: 'copy' },
      annotations: { a: 'b' },
      finalizers: HOLD_FINALIZERS,
    };
    lab.create(SETS, workload('copy', { template: { ...templateOf('copy'), metadata } }));
    lab.run(0.5);
    expect(lab.listOf('copy')).toMatchObject([{ metadata }]);
  });
});

it.each([
  ['ReplicaSet', SETS],
  ['Deployment', DEPLOYMENTS],
])('a %s that is being deleted no longer scales', (_kind, path) => {
  const app = create(path);
  lab.patch(`${path}/${app}`, { metadata: { finalizers: HOLD_FINALIZERS } });
  lab.request('DELETE', `${path}/${app}`);
  update(path, app, { replicas: 3 });
  expect(lab.listOf(app)).toHaveLength(1);
});

describe('a DaemonSet', () => {
  const statusOf = (app: string): DaemonSet['status'] =>
    lab.read<DaemonSet>(`${DAEMONS}/${app}`).status;
  const revisionsOf = (app: string): number[] =>
    lab
      .listOf<ControllerRevision>(app, REVISIONS)
      .map(({ revision }) => revision)
      .sort((a, b) => a - b);
  lab.startKubelet('worker-1');
  lab.run(1);

  it('counts a pod as available only after minReadySeconds', () => {
    const app = create(DAEMONS, { minReadySeconds: 5 });
    expect(statusOf(app)).toMatchObject({
      desiredNumberScheduled: 1,
      numberReady: 0,
      updatedNumberScheduled: 1,
      observedGeneration: 1,
    });
    lab.makeReady(lab.listOf(app));
    lab.run(3);
    expect(statusOf(app)).toMatchObject({ numberReady: 1, numberUnavailable: 1 });
    lab.run(4);
    expect(statusOf(app)).toMatchObject({ numberAvailable: 1 });
  });

  it('adds and removes its pod as a node’s labels and taints change', () => {
    const app = create(DAEMONS, {}, { nodeSelector: { gpu: 'yes' } });
    const change = (patch: object): number => {
      lab.patch('/api/v1/nodes/worker-1', patch);
      lab.run(0.5);
      return lab.listOf(app).length;
    };
    expect(change({})).toBe(0);
    expect(change({ metadata: { labels: { gpu: 'yes' } } })).toBe(1);
    expect(change({ spec: { taints: [{ key: 'a', effect: 'NoSchedule' }] } })).toBe(1);
    expect(statusOf(app)).toMatchObject({ numberMisscheduled: 1, desiredNumberScheduled: 0 });
    expect(change({ metadata: { labels: null }, spec: { taints: null } })).toBe(0);
  });

  it('replaces a failed pod and reports it', () => {
    const app = create(DAEMONS);
    const { name } = lab.listOf(app)[0]!.metadata;
    lab.patch(`${PODS}/${name}/status`, { status: { phase: 'Failed' } });
    lab.run(0.5);
    expect(lab.listOf(app)).toMatchObject([{ status: { phase: 'Pending' } }]);
    expect(lab.eventsOf(app)).toContain(
      `Warning FailedDaemonPod: Found failed daemon pod default/${name} ` +
        'on node worker-1, will try to kill it',
    );
  });

  it.each([
    ['renumbers a revision that it returns to', {}, ['v2', 'v1'], [2, 3]],
    [
      'drops the oldest revisions over the limit',
      { revisionHistoryLimit: 1 },
      ['v2', 'v3'],
      [2, 3],
    ],
    [
      'keeps a revision that a pod uses',
      { revisionHistoryLimit: 0, updateStrategy: { type: 'OnDelete' } },
      ['v2', 'v3'],
      [1, 3],
    ],
  ])('%s', (_rule, spec, images, expected) => {
    const app = create(DAEMONS, spec);
    setImages(DAEMONS, app, ...images);
    expect(revisionsOf(app)).toEqual(expected);
    expect(statusOf(app)?.updatedNumberScheduled ?? 0).toBe('updateStrategy' in spec ? 0 : 1);
  });
});

describe('a ReplicaSet that scales down', () => {
  it.each(['worker-1', 'worker-2'])(
    'prefers to delete its pod on %s, where a sibling ReplicaSet also has one',
    (crowded) => {
      const [app, sibling] = [lab.newName(), lab.newName()];
      const owner = lab.create('/api/v1/namespaces/default/configmaps', {
        metadata: { name: app },
      });
      const { uid } = owner.metadata;
      const ownerReferences = [
        { apiVersion: 'v1', kind: 'ConfigMap', name: app, uid, controller: true },
      ];
      for (const nodeName of ['worker-1', 'worker-2']) {
        const metadata = { name: `${app}-${nodeName}`, labels: { app } };
        lab.create(PODS, { ...templateOf(app, { nodeName }), metadata });
      }
      lab.run(0.5);
      for (const [name, replicas] of [
        [app, 2],
        [sibling, 1],
      ] as const) {
        const set = workload(name, { replicas }, { nodeName: crowded });
        lab.create(SETS, { ...set, metadata: { name, ownerReferences } });
      }
      lab.run(0.5);
      update(SETS, app, { replicas: 1 });
      const deleted = lab.listOf(app).filter(({ metadata }) => metadata.deletionTimestamp);
      expect(deleted.map(({ spec }) => spec.nodeName)).toEqual([crowded]);
    },
  );
});
