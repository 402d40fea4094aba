import { expect, test } from 'vitest';
import { openSession } from '../../labs/host/open-session.ts';
import { playRecord } from '../../labs/host/replay.ts';
import type { Session } from '../../labs/host/session.ts';
import { findLesson } from '../../labs/lessons/index.ts';
import { observeCluster, type StateReader } from '../../labs/observers/state/index.ts';
import { explain, summarize } from '../../src/lab/manifests/availability-text.ts';
import { run, wait } from '../host/records/terminal.ts';

const lesson = findLesson('playground/manifests')!;
const ZONE = 'topology.kubernetes.io/zone';
const containers = [{ name: 'app', image: 'registry.example.com/app:1' }];
/** A short toleration, so that the test needn't simulate the default five minutes. */
const tolerations = [
  {
    key: 'node.kubernetes.io/unreachable',
    operator: 'Exists',
    effect: 'NoExecute',
    tolerationSeconds: 5,
  },
];

function workload(kind: string, name: string, replicas: number, own: object) {
  const labels = { app: name };
  const template = { metadata: { labels }, spec: { containers, tolerations, ...own } };
  const spec = { replicas, selector: { matchLabels: labels }, template };
  return { apiVersion: 'apps/v1', kind, metadata: { name }, spec };
}

const preference = { matchExpressions: [{ key: ZONE, operator: 'In', values: ['zone-a'] }] };
const preferredDuringSchedulingIgnoredDuringExecution = [{ weight: 100, preference }];
const inZoneA = { nodeSelector: { [ZONE]: 'zone-a' } };
const spread = { maxSkew: 1, topologyKey: ZONE, whenUnsatisfiable: 'ScheduleAnyway' };
const items = [
  workload('Deployment', 'single', 1, {
    affinity: { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution } },
  }),
  workload('Deployment', 'spread', 3, {
    topologySpreadConstraints: [{ ...spread, labelSelector: { matchLabels: { app: 'spread' } } }],
  }),
  workload('StatefulSet', 'db', 2, inZoneA),
  {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'bare' },
    spec: { containers, tolerations, ...inZoneA },
  },
];

const image = containers[0]!.image;
const object = (apiVersion: string, kind: string, name: string, rest: object) => {
  return { apiVersion, kind, metadata: { name }, ...rest };
};
const hostPaths = [
  { name: 'id', hostPath: { path: '/etc/machine-id', type: 'File' } },
  { name: 'bpf', hostPath: { path: '/sys/fs/bpf', type: 'Directory' } },
];
const onePort = { httpGet: { port: 8081 }, periodSeconds: 1 };
const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
const agent = workload('DaemonSet', 'agent', 1, { nodeSelector: { gpu: 'true' } });
const addOn = workload('Deployment', 'add-on', 1, { nodeName: 'worker-3', volumes: hostPaths });
/** What released installs commonly have. */
const install = [
  { ...agent, spec: { ...agent.spec, replicas: undefined } },
  { ...addOn, metadata: { name: 'add-on', namespace: 'kube-system' } },
  workload('Deployment', 'env', 1, {
    containers: [{ name: 'c', image, envFrom: [{ secretRef: { name: 'later' } }] }],
  }),
  workload('Deployment', 'mount', 1, {
    hostNetwork: true,
    volumes: [{ name: 'v', configMap: { name: 'absent' } }],
  }),
  workload('Deployment', 'big', 1, {
    containers: [{ name: 'c', image, resources: { requests: { cpu: '9' } } }],
    nodeSelector: { [ZONE]: 'zone-b' },
  }),
  workload('Deployment', 'refused', 1, { priorityClassName: 'gold' }),
  object('v1', 'PersistentVolumeClaim', 'data', { spec: { ...claim, storageClassName: 'gp3' } }),
  workload('Deployment', 'disk', 1, {
    volumes: [{ name: 'v', persistentVolumeClaim: { claimName: 'data' } }],
  }),
  workload('Deployment', 'site', 1, {
    containers: [
      {
        name: 'c',
        image: 'nginx',
        readinessProbe: onePort,
        volumeMounts: [{ name: 'v', mountPath: '/etc/nginx/conf.d' }],
      },
    ],
    volumes: [{ name: 'v', configMap: { name: 'site' } }],
  }),
  object('policy/v1', 'PodDisruptionBudget', 'all', {
    spec: { minAvailable: 3, selector: { matchLabels: { app: 'spread' } } },
  }),
  object('batch/v1', 'Job', 'once', {
    spec: { template: { spec: { containers, restartPolicy: 'Never' } } },
  }),
];

function checkInstall(session: Session, read: StateReader): void {
  const find = (name: string) => read().availability!.find((one) => one.name === name)!;
  const maps = { apiVersion: 'v1', kind: 'ConfigMapList', items: [{ metadata: { name: 'site' } }] };
  const text = [maps, ...install].map((one) => JSON.stringify(one)).join('\n');
  session.input({ type: 'write-file', machine: 'workstation', path: '/srv/install.json', text });
  expect(run(session, 'placeholders off; kubectl apply -f /srv/install.json; sleep 6')).toContain(
    'configmap/site created',
  );
  expect(find('site').waitingFor).toContain('only imitates image "nginx"');
  // The kubelet reports a failed start one sync later.
  run(session, 'placeholders on; sleep 17');
  const names = ['agent', 'env', 'mount', 'big', 'refused', 'disk'];
  expect(names.map((name) => `${find(name).status}: ${find(name).waitingFor}`)).toEqual([
    'starting: no node has the label gpu=true',
    'starting: Secret "later" doesn\'t exist',
    'starting: ConfigMap "absent" doesn\'t exist',
    'starting: no node fits: Insufficient cpu',
    'starting: its pods are refused: no PriorityClass with name gold was found',
    'starting: claim "data" (StorageClass "gp3") isn\'t bound',
  ]);
  expect([find('site').status, find('add-on').status]).toEqual(['fine', 'fine']);
  expect(find('coredns')).toBeUndefined();
  expect(find('once').status).toBe('uncounted');
  expect(find('spread').budget).toEqual({ name: 'all', needed: 3, allowed: 0 });
  const id = run(session, 'ssh worker-3 cat /etc/machine-id');
  expect(run(session, 'kubectl get node worker-3 -o yaml')).toContain(`machineID: ${id}`);
}

test('a zone failure shows which workloads lost every replica, even afterwards', async () => {
  const session = await openSession({ lesson });
  const read = observeCluster(session.cluster);
  const rows = () =>
    read().availability!.map((one) => {
      const note = explain(one, session.takeScene().machines);
      return `${one.name} ${one.serving}/${one.desired} ${one.status} ${note}`.trim();
    });
  const expectRows = (...patterns: RegExp[]) =>
    expect(rows().sort()).toEqual(patterns.map((pattern) => expect.stringMatching(pattern)));
  expect(run(session, 'kubectl get pods')).toBe('No resources found in default namespace.');
  const text = JSON.stringify({ apiVersion: 'v1', kind: 'List', items });
  session.input({ type: 'write-file', machine: 'workstation', path: '/srv/app.json', text });
  run(session, 'kubectl apply -f /srv/app.json; sleep 5');
  expectRows(/bare 0\/1 starting/, /db 0\/2 starting/, /single 0\/1 starting/, /0\/3 starting/);
  expect(read().pods.flatMap((pod) => pod.unknownImages ?? [])).toContain(containers[0]!.image);

  // This pod fails its probe and is deleted, which must leave no row behind.
  const probe = {
    readinessProbe: { exec: { command: ['test', '!', '-f', '/x'] }, periodSeconds: 1 },
  };
  const overrides = { spec: { containers: [{ name: 'c', image: 'nginx', ...probe }] } };
  run(session, `kubectl run brief --image=nginx --overrides='${JSON.stringify(overrides)}'`);
  run(session, 'placeholders on; sleep 5; kubectl exec brief -- touch /x; sleep 5');
  expect(rows()).toContainEqual(expect.stringMatching(/brief 0\/1 down/));
  run(session, 'kubectl delete pod brief');
  expectRows(/fine/, /db 2\/2 fine At risk: one zone/, /fine At risk: one node/, /3\/3 fine$/);

  session.input({ type: 'fault', fault: { kind: 'zone-off', zone: 'zone-a' } });
  wait(session, 2);
  expectRows(/bare 0\/1 down/, /down Was on worker-1, worker-2/, /0\/1 down/, /2\/3 degraded$/);

  wait(session, 120);
  expectRows(/down Gone/, /db 0\/2 down/, /single 1\/1 fine Was down for [01]:/, /3\/3 fine$/);
  expect(summarize(read().availability!)).toBe('4 workloads: 2 down, 2 fine. 1 had an outage.');

  const again = await openSession({ lesson });
  const readAgain = observeCluster(again.cluster);
  await playRecord(again, session.recording(0));
  expect(readAgain().availability).toEqual(read().availability);

  checkInstall(session, read);
});

test('a sample taken just as a container starts doesn’t leave its pod shown as down', async () => {
  const session = await openSession({ lesson: findLesson('playground/stacked-1-2')! });
  const read = observeCluster(session.cluster);
  session.cluster.kernel.trace.observe(({ kind }) => void (kind === 'spawn' && read()));
  run(session, 'kubectl run idle --image=busybox -- sleep 999; sleep 10');
  const pod = read().pods.find(({ name }) => name === 'idle');
  expect(pod).toMatchObject({ isReady: true, isRunning: true });
});

test('a workload that loses its node just after becoming ready is down, not starting', async () => {
  const session = await openSession({ lesson });
  const read = observeCluster(session.cluster);
  const find = () => read().availability!.find(({ name }) => name === 'web');
  run(session, 'kubectl create deployment web --image=nginx');
  while (find()?.status !== 'fine') wait(session, 0.01);
  const machine = find()!.replicas[0]!.node!;
  session.input({ type: 'fault', fault: { kind: 'power-off', machine } });
  wait(session, 2);
  expect(find()).toMatchObject({ status: 'down', outage: { nodes: [machine] } });
});
