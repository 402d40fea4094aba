/*
 * Tests the order of a trace's merged hops, and where a failing command's trace ends. The tests
 * share one cluster.
 */
import { beforeAll, expect, test } from 'vitest';
import { TracedLab } from './traced-lab.ts';

const lab = new TracedLab();
const runPod = (name: string, spec: object): string =>
  `kubectl run ${name} --image=nginx --overrides='${JSON.stringify({ spec })}'`;

beforeAll(() => lab.open({ lesson: 'playground/stacked-1-2' }));

test('merged hops come after all of their causes', () => {
  const line = 'kubectl run p --image=nginx; kubectl create deploy shop --image=nginx --replicas=2';
  expect(lab.trace(line, 8).slice(2)).toEqual([
    'The Deployment controller sees the change and creates a ReplicaSet.',
    'The ReplicaSet controller sees the change and creates 2 pods.',
    'The scheduler assigns 3 pods to worker-1 and worker-2.',
    'A watch event notifies the kubelets on worker-1 and worker-2 of 3 pods to run.',
    'The kubelet calls containerd, which starts 3 containers.',
    'The kubelet reports 3 pods as Running to the API server.',
  ]);
});

test('a rollout starts new pods before it stops old ones', () => {
  lab.run('kubectl expose deployment shop --port=80 --target-port=8080');
  expect(lab.trace('kubectl set image deploy/shop nginx=nginx:1.27', 20).join(' ')).toMatch(
    /creates a ReplicaSet.*creates 2 pods.*Running.*deletes 2 pods.*stops 2 containers.*kube-proxy/,
  );
});

test('the trace of a request to a closed port ends in a refused connection', () => {
  expect(lab.trace('kubectl exec p -- curl -m2 shop').at(-1)).toMatch(
    /^✕ Pod shop-\S+ refuses the connection on port 8080\.$/,
  );
});

test('the trace of a deletion names the deleted kind', () => {
  expect(lab.trace('kubectl delete deployment shop')[0]).toBe(
    'kubectl asks the API server to delete Deployment shop.',
  );
  lab.run('kubectl create ns x; kubectl -n x create deploy w --image=nginx --replicas=2', 8);
  const hops = lab.trace('kubectl delete ns x', 25);
  expect(hops.filter((hop) => hop.includes(' deletes '))).toEqual([
    'The namespace controller sees the change and deletes ' +
      '2 pods, a ConfigMap, a ServiceAccount and a Deployment.',
    'The garbage collector sees the change and deletes a ReplicaSet.',
  ]);
  expect(hops).toContain('The kubelet calls containerd, which stops 2 containers.');
});

test('a completed Job’s trace isn’t blocked, and counts every container', () => {
  expect(lab.trace('kubectl create job ok --image=busybox -- true', 8).join(' ')).toMatch(
    /^[^✕]*Succeeded[^✕]*$/,
  );
  const initContainers = [{ name: 'setup', image: 'busybox', command: ['true'] }];
  expect(lab.trace(runPod('two', { initContainers }), 8).slice(-2)).toEqual([
    'The kubelet calls containerd, which starts 2 containers.',
    'The kubelet reports the pod as Running to the API server.',
  ]);
});

test.each([
  ['kubectl create deploy crash --image=busybox -- false', /code 1, so the kubelet keeps restart/],
  ['kubectl run quits --image=busybox', /code 0, so the kubelet keeps restarting/],
  ['kubectl run once --image=busybox --restart=Never -- false', /code 1, so the pod fails/],
  [
    runPod('init', { initContainers: [{ name: 'setup', image: 'busybox', command: ['false'] }] }),
    /Init container setup .* exits with code 1/,
  ],
  [
    runPod('volume', { volumes: [{ name: 'v', configMap: { name: 'nope' } }] }),
    /can't mount a volume: configmap "nope" not found/,
  ],
  [runPod('custom', { schedulerName: 'mine' }), /No scheduler named mine/],
  [
    'kubectl create deploy sa --image=nginx --dry-run=client -o json | ' +
      `sed 's/"containers"/"serviceAccountName":"nope",&/' | kubectl apply -f -`,
    /ReplicaSet controller can't create a pod .*serviceaccount "nope" not found/,
  ],
])('the trace of `%s` ends at a blocked hop', (line, reason) => {
  const hops = lab.trace(line, 15);
  expect(hops.at(-1)).toMatch(/^✕/);
  expect(hops.at(-1)).toMatch(reason);
  expect(hops.join()).not.toContain('as Running');
});

test('a failing readiness probe blocks the trace at the running pod', () => {
  const containers = [{ name: 'web', image: 'nginx', readinessProbe: { tcpSocket: { port: 81 } } }];
  expect(lab.trace(runPod('probe', { containers }), 15).at(-1)).toMatch(/^✕ .*readiness probe/);
});

test('a scheduler without permissions blocks the pod, also after a restart', () => {
  lab.run('kubectl delete clusterrolebinding system:kube-scheduler');
  expect(lab.trace('kubectl run q --image=nginx').at(-1)).toBe(
    "✕ The scheduler can't bind a pod (403): RBAC doesn't allow it.",
  );
  lab.run('ssh cp-1 pkill kube-scheduler', 40);
  expect(lab.trace('kubectl run r --image=nginx', 60).at(-1)).toMatch(/^✕ RBAC denies/);
});
