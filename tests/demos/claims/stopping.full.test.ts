// Plays the demos of the components' reference pages, and checks what each page says about its own.
import { expect, test } from 'vitest';
import type { DemoRun } from '../../../labs/host/demo/index.ts';
import { playControls } from '../../../labs/host/demo/figure.ts';
import { claimsOfPage, expectSameInPlayground, open, podsIn } from './play.ts';
import { shell, solve, use, watch } from './play.ts';

const textOf = (run: DemoRun): string => run.status.text.replaceAll('**', '');
const podOnWorker2 = (run: DemoRun) => podsIn(run).find(({ node }) => node === 'worker-2')!;
const shopOf = (run: DemoRun) =>
  run.state.scene.cluster!.services.find(({ name }) => name === 'shop')!;
const listNotReady = (run: DemoRun): string[] =>
  run.state.scene.cluster!.nodes.flatMap(({ isReady, name }) => (isReady ? [] : name));

test('without the API server kubectl fails and the shop serves, and nothing is lost', async () => {
  const says = claimsOfPage('reference/kube-apiserver');
  const run = await open('apiserver-off');
  const before = podsIn(run);
  solve(run);
  says('stopping it takes down kubectl, but not the pods');
  expect(watch(run, 60)).toEqual({ api: 1, app: 0 });
  playControls(run, 'apiserver');
  says('a restart loses nothing');
  expect(textOf(run)).toContain('The API server is back');
  const { output } = shell(run, 'kubectl get pods');
  for (const { name } of before) expect(output).toContain(name);
  expect(watch(run, 10)).toEqual({ api: 0, app: 0 });
});

test('a stopped kubelet looks like a dead node, but its container runs on', async () => {
  const says = claimsOfPage('reference/kubelet');
  const run = await open('kubelet-off');
  const { ip, name } = podOnWorker2(run);
  use(run, 'kubelet');
  says('After about 50 seconds the node is NotReady, although its containers are still running');
  watch(run, 39);
  expect(listNotReady(run)).toEqual([]);
  expect(watch(run, 21)).toEqual({ app: 0 });
  expect(listNotReady(run)).toEqual(['worker-2']);
  expect(run.status.isGoalMet).toBe(true);
  expect(podOnWorker2(run).isRunning).toBe(true);
  expect(shopOf(run).rules['worker-1']).not.toContain(ip);

  playControls(run, 'kubelet');
  expect(textOf(run)).toContain('didn’t restart it');
  expect(podOnWorker2(run)).toMatchObject({ name, isReady: true, restarts: 0 });
});

test('a container outlives containerd, but only containerd can restart it', async () => {
  const says = claimsOfPage('reference/container-runtime');
  const run = await open('runtime-off');
  const { ip } = podOnWorker2(run);
  use(run, 'containerd');
  says('you can restart it without stopping your application');
  watch(run, 60);
  expect(podOnWorker2(run)).toMatchObject({ isRunning: true, restarts: 0 });
  expect(listNotReady(run)).toEqual(['worker-2']);
  expect(textOf(run)).toMatch(/container still runs.*NotReady/);
  expect(run.status.isGoalMet).toBe(false);

  playControls(run, 'crash');
  says('a container that crashes stays down');
  watch(run, 30);
  expect(podOnWorker2(run).isRunning).toBe(false);
  expect(run.status.isGoalMet).toBe(true);

  playControls(run, 'containerd');
  says('the address survives a container restart');
  expect(podOnWorker2(run)).toMatchObject({ ip, isRunning: true, restarts: 1 });
  expect(textOf(run)).toContain('containerd is up');
});

test('without CoreDNS a pod reaches the shop by IP address, but not by name', async () => {
  const says = claimsOfPage('reference/coredns');
  const run = await open('coredns-off');
  expect(watch(run, 5)).toEqual({ name: 0, ip: 0 });
  solve(run);
  says('lookups fail while the network itself is fine');
  expect(watch(run, 30)).toEqual({ name: 1, ip: 0 });
  const request = (host: string) => shell(run, `kubectl exec client -- wget -qO- ${host}`);
  expect(request('shop').output).toContain('bad address');
  expect(request(shopOf(run).clusterIP!).code).toBe(0);
  playControls(run, 'coredns');
  expect(watch(run, 10)).toEqual({ name: 0, ip: 0 });
  await expectSameInPlayground(run);
});

test('the only load balancer cuts off a healthy control plane', async () => {
  const says = claimsOfPage('reference/load-balancer');
  const run = await open('load-balancer-off');
  use(run, 'haproxy');
  says('kubectl fails at once');
  says('its old rules keep working');
  expect(watch(run, 70)).toMatchObject({ app: 0, api: expect.closeTo(1, 1) });
  expect(run.status.isGoalMet).toBe(true);
  expect(shell(run, 'kubectl --server=https://cp-1:6443 get nodes').code).toBe(0);
  says('their pods are marked not ready');
  expect(listNotReady(run)).toEqual(['worker-1', 'worker-2']);
  expect(shopOf(run).endpoints.map(({ isReady }) => isReady)).toEqual([false, false]);

  // It's a race between their retries, which kube-proxy wins after an outage of 75 to 80 seconds.
  says('kube-proxy may reconnect before the kubelets');
  watch(run, 7);
  use(run, 'haproxy');
  says('removes those pods from its rules, and requests briefly fail');
  expect(watch(run, 90).app).toBeGreaterThan(0);
  expect(textOf(run)).toContain('through HAProxy');
  expect(listNotReady(run)).toEqual([]);
  expect(watch(run, 10)).toEqual({ api: 0, app: 0 });
});
