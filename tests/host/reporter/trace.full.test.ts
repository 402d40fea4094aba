/* Tests the hops in a command's trace. The Kubernetes tests share one cluster and run in order. */
import { beforeAll, expect, test } from 'vitest';
import { parts } from '../../../labs/host/parts.ts';
import type { ClusterState, Scene } from '../../../labs/host/protocol/protocol.ts';
import { applySceneReply } from '../../../labs/host/protocol/scene.ts';
import { stateAtHop } from '../../../src/diagram/state-at-hop.ts';
import { targetId } from '../../../src/diagram/target.ts';
import { TracedLab } from './traced-lab.ts';

const MANIFESTS = '/etc/kubernetes/manifests';
const lab = new TracedLab();
const pathOf = (hop: number): string[] => lab.latest!.hops.at(hop)!.path.map(targetId);
const stop = (name: string) => lab.run(`ssh cp-1 mv ${MANIFESTS}/${name}.yaml .`, 10);
const restore = () => lab.run(`ssh cp-1 'mv *.yaml ${MANIFESTS}/'`, 30);
const running = 'The kubelet reports the pod as Running to the API server.';

function statesAtEachHop(): ClusterState[] {
  const { cluster } = lab.all('scene').reduce<Scene | undefined>(applySceneReply, undefined)!;
  return lab.latest!.hops.map((_, current) => stateAtHop(cluster!, { ...lab.latest!, current }));
}

function podsAtEachHop(): string[] {
  return statesAtEachHop().map(({ pods }) =>
    pods
      .filter(({ owner }) => owner?.name === 'shop')
      .map((pod) => `${pod.status}${pod.node ? ' on a node' : ''}${pod.isRunning ? ', up' : ''}`)
      .join(),
  );
}

beforeAll(() => lab.open({ lesson: 'names' }));

test('the trace of creating a Deployment has eight hops and no background traffic', () => {
  expect(lab.trace('ls')).toEqual([]);
  expect(lab.run('kubectl create deployment shop --image=nginx --replicas=3', 15)).toEqual([
    'kubectl asks the API server to create Deployment shop.',
    'The API server validates the change and saves it in etcd.',
    'The Deployment controller sees the change and creates a ReplicaSet.',
    'The ReplicaSet controller sees the change and creates 3 pods.',
    'The scheduler assigns 3 pods to worker-1 and worker-2.',
    'A watch event notifies the kubelets on worker-1 and worker-2 of 3 pods to run.',
    'The kubelet calls containerd, which starts 3 containers.',
    'The kubelet reports 3 pods as Running to the API server.',
  ]);
  expect(pathOf(0)).toEqual([
    'component/workstation/kubectl',
    'component/lb/haproxy',
    'component/cp-1/kube-apiserver',
  ]);
  expect(pathOf(5)[0]).toBe('component/cp-1/kube-apiserver');
  expect(lab.latest!.hops[1]!.requests).toEqual(['Txn /registry/deployments/default/shop → OK']);
});

test('each hop shows the pods as they were at that moment', () => {
  const all = (state: string): string => Array(3).fill(state).join();
  expect(podsAtEachHop()).toEqual([
    ...['', '', ''],
    ...['Pending', 'Pending on a node', 'ContainerCreating on a node'].map(all),
    ...['ContainerCreating on a node, up', 'Running on a node, up'].map(all),
  ]);
  const shop = statesAtEachHop().map(({ workloads }) =>
    workloads.find((one) => one.name === 'shop'),
  );
  expect(shop.map((one) => one && `${one.replicaSets.length}:${one.ready}`)).toEqual([
    ...[undefined, '0:0', '1:0', '1:0', '1:0', '1:0', '1:0', '1:3'],
  ]);
});

test('a later command isn’t added to the trace, but marks it as stale', () => {
  const before = lab.latest!;
  expect(before.isStale).toBe(false);
  lab.run('kubectl scale deployment shop --replicas=1');
  expect(lab.latest).toEqual({ ...before, isStale: true });
});

test('the trace of a pod deletion shows the pod until the hop that removes it', () => {
  expect(lab.trace('kubectl delete pod -l app=shop').join(' ')).toMatch(
    /deletion.*stops the container.*removes.*ReplicaSet.*Running/,
  );
  expect(podsAtEachHop().slice(0, 6)).toEqual([
    'Running on a node, up',
    ...['Terminating on a node, up', 'Terminating on a node, up', 'Terminating on a node'],
    ...['', 'Pending'],
  ]);
});

test.each([
  ['kubectl create cm a --dry-run=client -o yaml | kubectl apply -f -', /ConfigMap a.*etcd\.$/],
  ['kubectl expose deployment shop --port=80', /EndpointSlice controller.*kube-proxy on 3 nodes/],
  ['kubectl get pods', /list pods.*queries etcd.*returns the result/],
  ['kubectl get pods --as=bob', /list pods\. ✕ .*403: RBAC/],
  ['kubectl create cm a -n missing', /✕ .*404: admission/],
  ['kubectl logs deploy/shop', /logs of shop.*connects to the kubelet on worker/],
  ['kubectl exec deploy/shop -- curl -s shop', /kubelet.*CoreDNS resolves shop.*iptables.*200/],
  ['kubectl exec deploy/shop -- curl -s typo', /✕ CoreDNS .*NXDOMAIN/],
  ['kubectl run typo --image=ngnix', /✕ The container can't start .*ImagePull/],
])('the trace of `%s` describes what it did', (line, expected) => {
  expect(lab.trace(line).join(' ')).toMatch(expected);
});

test("a request over ssh goes through that node's rules to a pod", () => {
  lab.trace('ip=$(kubectl get svc shop -o jsonpath={.spec.clusterIP}); ssh worker-1 curl -s $ip');
  expect(lab.latest!.hops.map(({ view }) => view)).toEqual(['network', 'network', 'network']);
  expect(pathOf(0)).toEqual(['requests/worker-1', 'rules/worker-1/default/shop']);
  expect(pathOf(1)[1]).toMatch(/^pod\/default\/shop-/);
});

test.each([
  ['kube-scheduler', 2, 4],
  ['kube-controller-manager', 3, 2],
])(
  'a trace is blocked while %s is stopped, and continues once it restarts',
  (name, replicas, blockedAt) => {
    stop(name);
    // Wait 35 s, which is longer than the kernel keeps attributing messages to a command.
    const hops = lab.trace(`kubectl scale deployment shop --replicas=${replicas}`, 35);
    expect(hops.slice(blockedAt)).toEqual([expect.stringContaining(`✕ ${name} is stopped`)]);
    expect(restore().slice(7)).toEqual([running]);
  },
);

test.each(['kubelet', 'containerd'])(
  'a trace is blocked while %s is stopped, and continues once it restarts',
  (name) => {
    lab.run(`ssh worker-1 systemctl stop ${name}`, 1);
    const pin = `--overrides='{"spec":{"nodeName":"worker-1"}}'`;
    const hops = lab.trace(`kubectl run ${name} --image=nginx ${pin}`);
    expect(hops.at(-1)).toContain(`✕ ${name} on worker-1 is stopped`);
    expect(lab.run(`ssh worker-1 systemctl start ${name}`, 25).at(-1)).toBe(running);
  },
);

test.each(['kube-apiserver', 'etcd'])(
  'a failed request’s trace still blames %s after it is repaired',
  (name) => {
    stop(name);
    const hops = lab.trace('kubectl create configmap lost --request-timeout=3s', 15);
    expect(hops.slice(1)).toEqual([expect.stringContaining(`✕ ${name} is stopped`)]);
    expect(restore()).toEqual(hops);
  },
);

test('an etcd write’s trace shows replication, or is blocked without a quorum', async () => {
  const etcd = new TracedLab();
  await etcd.open({ lesson: 'quorum' });
  expect(etcd.trace('etcdctl put a 1').join(' ')).toMatch(
    /replicates it to etcd-\d and etcd-\d.*on disk.*commits/,
  );
  etcd.run('ssh etcd-1 systemctl stop etcd; ssh etcd-2 systemctl stop etcd', 10);
  expect(etcd.trace('etcdctl put a 2').at(-1)).toMatch(/^✕ etcd-3 .*majority/);
  etcd.send({ type: 'trace', isOn: false });
  expect(etcd.latest).toBeUndefined();
});

test('tracing changes neither the record nor its hash', async () => {
  // Without the observer, the API server doesn't log its stages either.
  const [traced, plain] = [new TracedLab(), new TracedLab({ ...parts, observer: () => undefined })];
  await Promise.all([traced, plain].map((one) => one.open({ lesson: 'wish' })));
  const line = 'kubectl create deployment shop --image=nginx';
  expect(traced.trace(line)).toHaveLength(8);
  plain.run(line);
  expect(traced.recording()).toEqual(plain.recording());
});
