// Plays the figures of /start/, and checks what the essay says about each.
import { expect, test } from 'vitest';
import type { DemoRun } from '../../../labs/host/demo/index.ts';
import { playControls } from '../../../labs/host/demo/figure.ts';
import type { ComponentName } from '../../../labs/observers/state/state-shape.ts';
import { claimsOfPage, expectSameInPlayground, open, podsIn } from './play.ts';
import { shell, solve, use, watch } from './play.ts';

const says = claimsOfPage('start');

const leadersOf = (run: DemoRun, component: ComponentName): string[] =>
  run.state.scene
    .cluster!.components.filter(({ name, role }) => name === component && role === 'leader')
    .map(({ host }) => host);

test('the kubelet restarts a crashed container in the same pod', async () => {
  const run = await open('kubelet-restart');
  const before = podsIn(run).find(({ node }) => node === 'worker-2')!;
  solve(run);
  says('A crashed container comes back on the same node');
  expect(podsIn(run).find(({ name }) => name === before.name)).toMatchObject({
    node: 'worker-2',
    restarts: 1,
    isRunning: true,
  });
});

test('a pod that names its node starts without the scheduler or a controller', async () => {
  const run = await open('pod-on-node');
  expect(podsIn(run)).toEqual([]);
  solve(run);
  says('It recorded the pod, and the kubelet did the rest');
  expect(podsIn(run)).toMatchObject([{ node: 'worker-2', isRunning: true }]);
  const { output } = shell(run, 'kubectl describe pod shop');
  expect(output).toMatch(/Started .* kubelet/);
  expect(output).not.toMatch(/default-scheduler|Controlled By/);
});

test('without etcd the API fails and the shop serves, and no object is lost', async () => {
  const run = await open('etcd-off');
  const names = podsIn(run).map(({ name }) => name);
  solve(run);
  says("When etcd stops, kubectl fails, but the shop doesn't");
  expect(run.state.scene.cluster!.components).toContainEqual(
    expect.objectContaining({ name: 'etcd', status: 'stopped' }),
  );
  expect(watch(run, 60)).toEqual({ api: 1, app: 0 });
  playControls(run, 'etcd');
  expect(run.status.text).toContain('back with every object');
  const { output } = shell(run, 'kubectl get pods');
  for (const name of names) expect(output).toContain(name);
});

test('a new pod has no node until the scheduler is back', async () => {
  const run = await open('scheduler-off');
  solve(run, 2);
  says('New pods stay Pending until the scheduler is back');
  watch(run, 60);
  const waiting = podsIn(run).filter(({ node }) => node === undefined);
  expect(waiting).toMatchObject([{ status: 'Pending' }]);
  expect(podsIn(run).filter(({ isRunning }) => isRunning)).toHaveLength(1);
  playControls(run, 'scheduler');
  expect(podsIn(run).map(({ isRunning }) => isRunning)).toEqual([true, true]);
  await expectSameInPlayground(run);
});

test('a deleted pod is replaced only once the controller manager is back', async () => {
  const run = await open('controllers-off');
  const addresses = podsIn(run).map(({ ip }) => ip);
  solve(run, 2);
  says('While the controller manager is stopped, nothing replaces a lost pod');
  watch(run, 60);
  expect(podsIn(run)).toHaveLength(1);
  playControls(run, 'controllers');
  says('It counts the pods, and fixes the difference');
  expect(podsIn(run).map(({ isRunning }) => isRunning)).toEqual([true, true]);
  says('Each replacement has a new IP address');
  expect(podsIn(run).filter(({ ip }) => !addresses.includes(ip))).toHaveLength(1);
});

test('the shop outlives its only control-plane node', async () => {
  const run = await open('single-control-plane');
  solve(run);
  says('The shop keeps serving');
  expect(watch(run, 30)).toEqual({ api: 1, app: 0 });
  says("you can't deploy or scale");
  expect(shell(run, 'kubectl scale deployment shop --replicas=3').code).toBe(1);
});

test('the load balancer stops using a dead API server', async () => {
  const run = await open('load-balancer');
  use(run, 'cp-1');
  says('some requests fail until the health checks notice');
  expect(watch(run, 15).api).toBeGreaterThan(0);
  expect(watch(run, 90)).toEqual({ api: 0, app: 0 });
  expect(run.status.isGoalMet).toBe(true);
});

test('three members survive one failure, but not two', async () => {
  const run = await open('stacked');
  says('One node can fail, but not two');
  playControls(run, 'cp-1');
  expect(shell(run, 'kubectl create namespace one').code).toBe(0);
  expect(run.status.isGoalMet).toBe(false);
  playControls(run, 'cp-2');
  expect(shell(run, 'kubectl create namespace two').code).toBe(1);
  expect(run.status.isGoalMet).toBe(true);
});

test('a standby takes over once the Lease has expired', async () => {
  const run = await open('leader-election');
  const [host] = run.demo.experiment[0]!.uses as [string];
  says('only one instance of each is active');
  expect(leadersOf(run, 'kube-scheduler')).toEqual([host]);
  use(run, host);
  says("If the Lease isn't renewed for 15 seconds, a standby takes it over");
  watch(run, 12);
  expect(leadersOf(run, 'kube-scheduler')).toEqual([]);
  watch(run, 20);
  const [leader, ...others] = leadersOf(run, 'kube-scheduler');
  expect([leader === host, others]).toEqual([false, []]);
  expect(run.status.text).toContain(`The scheduler on ${leader} took the Lease`);
});

test('the same two nodes take the API down only with stacked etcd', async () => {
  const stacked = await open('stacked-loses-two');
  const external = await open('external-loses-two');
  expect(external.demo.controls).toEqual(stacked.demo.controls);
  for (const run of [stacked, external]) solve(run);
  says('The stacked cluster loses two of its three members');
  expect(stacked.state.scene.cluster!.etcd).toEqual({
    members: 3,
    available: 1,
    needed: 2,
    hasQuorum: false,
  });
  expect(watch(stacked, 20).api).toBe(1);
  says('still has all three members, so its last API server keeps working');
  expect(external.state.scene.cluster!.etcd).toEqual({
    members: 3,
    available: 3,
    needed: 2,
    hasQuorum: true,
  });
  expect(watch(external, 20).api).toBe(0);
});
