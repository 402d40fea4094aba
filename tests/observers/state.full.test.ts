/* Compares the observed state with what the lab's own tools report. The tests share one cluster. */
import { expect, test } from 'vitest';
import {
  applySceneReply,
  mergeSceneReplies,
  type SceneReply,
} from '../../labs/host/protocol/scene.ts';
import { StateFeed } from '../../labs/host/reporter/state-feed.ts';
import { openObservedCluster } from './observed-lab.ts';
import { run } from '../topology/playground-lab.ts';

const { component, connections, read, session, sh } = await openObservedCluster('stacked-1-2');
const pod = (name: string) => read().pods.find((one) => one.name === name)!;
const shop = () => read().services.find(({ name }) => name === 'shop')!;
sh(`kubectl create deployment shop --image=nginx --replicas=2
kubectl expose deployment shop --port=80 --type=NodePort
kubectl run tools --image=busybox -- sleep 9999; sleep 10`);

test('an idle cluster returns the same state object', () => {
  const before = read();
  run(session, 12);
  expect(read()).toBe(before);
  expect(connections('ok')).toHaveLength(before.connections.length);
});

test('only changed fields are sent, and the page rebuilds the whole state', () => {
  const feed = new StateFeed(read);
  const reply = (): SceneReply => {
    const cluster = feed.takeChanges();
    return structuredClone({
      type: 'scene',
      scene: session.takeScene(),
      traffic: [],
      ...(cluster && { cluster }),
    });
  };
  const first = reply();
  const scene = applySceneReply(undefined, first);
  expect(applySceneReply(scene, reply())).toBe(scene);
  sh('curl worker-1');
  const second = reply();
  expect(Object.keys(second.cluster!)).toEqual(['requests']);
  expect(applySceneReply(scene, second).cluster).toEqual(read());
  expect(applySceneReply(undefined, mergeSceneReplies(first, second)).cluster).toEqual(read());
});

test('pods, requested CPU and rejections match kubectl', () => {
  sh(`kubectl run typo --image=ngnix; kubectl run crash --image=busybox -- false
kubectl cordon worker-2; kubectl set resources deployment shop --requests=cpu=900; sleep 8`);
  const rows = sh('kubectl get pods -A --no-headers').map((row) => row.split(/ +/).slice(0, 5));
  expect(
    read().pods.map((one) => [
      one.namespace,
      one.name,
      one.isReady ? '1/1' : '0/1',
      one.status,
      String(one.restarts),
    ]),
  ).toEqual(rows);
  expect(sh('kubectl describe node cp-1').join('\n')).toMatch(
    new RegExp(`cpu +${read().nodes[0]!.cpu.requested}m`),
  );
  const { message, owner, rejections } = read().pods.find(({ node }) => !node)!;
  expect(owner).toEqual({ kind: 'Deployment', name: 'shop' });
  expect(rejections).toMatchObject({
    'worker-1': 'Insufficient cpu',
    'worker-2': 'node(s) were unschedulable',
  });
  for (const reason of Object.values(rejections!)) expect(message).toContain(`1 ${reason}`);
  expect(read().workloads.find(({ name }) => name === 'shop')).toMatchObject({
    desired: 2,
    ready: 2,
    replicaSets: [
      { current: 1, ready: 0 },
      { current: 2, ready: 2 },
    ],
  });
  sh('kubectl rollout undo deployment shop; kubectl uncordon worker-2');
  sh('kubectl delete pod typo crash');
});

test('lookups and requests are recorded with their pod, Service and target', () => {
  const [port] = sh('kubectl get service shop -o jsonpath={.spec.ports[0].nodePort}');
  sh(`kubectl exec tools -- wget -qO- nowhere; kubectl exec tools -- wget -qO- shop
curl worker-1:${port}`);
  expect(read().requests.slice(-4)).toMatchObject([
    { kind: 'lookup', pod: 'tools', query: 'nowhere', result: 'failed' },
    { kind: 'lookup', service: 'kube-system/kube-dns', result: 'ok' },
    { kind: 'request', pod: 'tools', service: 'default/shop', result: 'ok' },
    { host: 'workstation', program: 'curl', service: 'default/shop', result: 'ok' },
  ]);
  expect(
    read()
      .requests.slice(-2)
      .map(({ via }) => via),
  ).toEqual([undefined, 'worker-1']);
  expect(shop().endpoints.map(({ ip }) => ip)).toContain(read().requests.at(-1)!.target);
});

test('rules match iptables-save, including the stale ones of a frozen kube-proxy', () => {
  sh('ssh worker-1 pkill -STOP kube-proxy; kubectl delete pods -l app=shop; sleep 5');
  const { clusterIP, rules } = shop();
  for (const node of ['cp-1', 'worker-1', 'worker-2']) {
    const lines = sh('iptables-save | grep default/shop | grep DNAT', node);
    expect(rules[node]!.toSorted()).toEqual(
      lines.map((line) => /destination ([\d.]+)/.exec(line)![1]!).sort(),
    );
  }
  expect(rules['worker-1']).not.toEqual(rules['worker-2']);
  sh(`curl -m 1 ${clusterIP}; pkill -CONT kube-proxy`, 'worker-1');
  expect(read().requests.at(-1)).toMatchObject({ host: 'worker-1', result: 'failed' });
});

test('a firewall rule blocks only the connection that it matches', () => {
  sh('iptables -A INPUT -p tcp --dport 10250 -j DROP', 'worker-1');
  expect(connections('blocked')).toEqual(['cp-1/kube-apiserver > worker-1/kubelet']);
  sh('iptables -F INPUT', 'worker-1');
});

test('the observed kubectl connection follows its kubeconfig', () => {
  sh('cp ~/.kube/config ~/saved; sed -i s/lb:6443/cp-1:6443/ ~/.kube/config');
  expect(connections('ok')).toContain('workstation/kubectl > cp-1/kube-apiserver');
  sh('echo "clusters: 7" > ~/.kube/config');
  expect(connections('failing')).toEqual(['workstation/kubectl > cp-1/kube-apiserver']);
  sh('cp ~/saved ~/.kube/config');
});

test('a kubelet reports a missing CNI configuration', () => {
  sh('rm /etc/cni/net.d/*', 'worker-1');
  expect(component('worker-1', 'kubelet').problem).toBe('no CNI config');
});

test('running pods match crictl, including a force-deleted one', () => {
  sh('ssh worker-2 systemctl stop kubelet; kubectl delete pod web-2 --force');
  const running = read().pods.filter(({ isRunning, node }) => isRunning && node === 'worker-2');
  const listed = sh('crictl ps', 'worker-2').slice(1);
  expect(listed).toHaveLength(running.length);
  for (const { name } of running) expect(listed.join('\n')).toContain(name);
  expect(read().pods.filter(({ isOrphan }) => isOrphan)).toMatchObject([{ name: 'web-2' }]);
});

test('a pod is evicted at the announced time', () => {
  const spec = {
    nodeName: 'worker-2',
    tolerations: [{ key: 'repair', operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 9 }],
  };
  sh(`kubectl run brief --image=nginx --overrides='${JSON.stringify({ spec })}'
kubectl taint node worker-2 repair:NoExecute; sleep 1`);
  session.runTo(pod('brief').evictionUs! - 1);
  expect(pod('brief').status).toBe('Pending');
  run(session, 0.5);
  expect(pod('brief').status).toBe('Terminating');
});

test('a component with a bad flag is shown as crashing across its restarts', () => {
  sh('sed -i s/--leader-elect=/--typo=/ /etc/kubernetes/manifests/kube-scheduler.yaml', 'cp-1');
  const statuses: string[] = [];
  session.cluster.kernel.trace.observe(({ kind, what }) => {
    if (kind === 'spawn' && what.endsWith('kube-scheduler'))
      statuses.push(component('cp-1', 'kube-scheduler').status);
  });
  run(session, 45);
  expect(statuses.length).toBeGreaterThan(2);
  expect(new Set(statuses.slice(1))).toEqual(new Set(['crashing']));
  expect(component('cp-1', 'kube-scheduler').status).toBe('crashing');
});
