// Plays the demos about control plane failures, and checks what their pages say about them.
import { describe, expect, test } from 'vitest';
import { playControls } from '../../../labs/host/demo/figure.ts';
import { sampled } from '../../sampling.ts';
import { claimsOf, expectAboutHalf, expectSameInPlayground, open } from './play.ts';
import { podsIn, shell, solve, use, watch } from './play.ts';
import { findEtcdLeader } from '../../../labs/demos/etcd-split-brain.ts';

describe('What happens when the control plane goes down?', () => {
  const says = claimsOf('control-plane-down');

  test('the app keeps serving, and kubectl stops', async () => {
    const run = await open('control-plane-off');
    says('a pod on each of two workers');
    expect(
      podsIn(run)
        .map(({ node }) => node)
        .sort(),
    ).toEqual(['worker-1', 'worker-2']);
    solve(run);
    says('Your apps keep running and serving traffic');
    expect(watch(run, 60)).toEqual({ api: 1, app: 0 });
    says('kubectl, including logs and exec');
    expect(shell(run, `kubectl logs ${podsIn(run)[0]!.name}`).code).toBe(1);
    says('often leaves them on the first control-plane node, as in this cluster');
    const dns = run.state.scene.cluster!.pods.filter(({ owner }) => owner?.name === 'coredns');
    expect(dns.map(({ node }) => node)).toEqual(['cp-1', 'cp-1']);
    const lookup = 'ssh worker-1 nslookup shop.default.svc.cluster.local 10.96.0.10';
    expect(shell(run, lookup).output).toContain('no servers could be reached');
    playControls(run, 'cp-1');
    expect(watch(run, 10)).toEqual({ api: 0, app: 0 });
  });

  test('the kubelet restarts a container', async () => {
    const run = await open('container-crash');
    use(run, 'crash');
    expect(podsIn(run).map(({ isRunning }) => isRunning)).toContain(false);
    watch(run, 5);
    says("It doesn't need the control plane to restart a container");
    expect(run.status.isGoalMet).toBe(true);
    expect(watch(run, 20)).toEqual({ api: 1, app: 0 });
  });

  test('nothing reacts to a lost worker until the control plane is back', async () => {
    const run = await open('second-failure');
    solve(run);
    watch(run, 60);
    expect(run.status.text).toContain('About half of the requests');
    expectAboutHalf(watch(run, 80).app);
    says("While cp-1 is off, switching worker-2 back on doesn't help");
    playControls(run, 'worker-2');
    expectAboutHalf(watch(run, 80).app);
    says("which notices a dead node, stops traffic to that node's pods");
    playControls(run, 'worker-2', 'cp-1');
    expect(watch(run, 20)).toEqual({ api: 0, app: 0 });
    await expectSameInPlayground(run);
  });
});

describe('Why does losing one of two control-plane nodes stop the cluster?', () => {
  const says = claimsOf('two-control-plane-nodes');

  test('either node takes the API with it, and the app keeps serving', async () => {
    const run = await open('two-nodes');
    watch(run, 0.5);
    use(run, 'cp-2');
    // The outage starts at the switch, not when the next request times out.
    expect(run.status).toMatchObject({ verdicts: { api: 'fails' }, isGoalMet: true });
    watch(run, 15);
    says('An app that runs on them keeps serving');
    expect(watch(run, 10)).toEqual({ api: 1, app: 0 });
    says('Bring the failed node back, and the cluster recovers by itself');
    playControls(run, 'cp-2');
    expect(watch(run, 10)).toEqual({ api: 0, app: 0 });
    playControls(run, 'cp-1');
    expect(watch(run, 10)).toEqual({ api: 1, app: 0 });
    says('changing the membership needs a quorum too');
    const add = 'ssh cp-2 etcdctl member add cp-3 --peer-urls=https://10.0.0.23:2380';
    expect(shell(run, add)).toMatchObject({
      code: 1,
      output: expect.stringMatching(/unhealthy|deadline/),
    });
  });

  test('a partition stops both', async () => {
    const run = await open('two-nodes-partitioned');
    solve(run);
    says('a broken network link looks exactly like a power failure');
    expect(watch(run, 10)).toEqual({ api: 1, app: 0 });
    playControls(run, 'link');
    expect(watch(run, 10)).toEqual({ api: 0, app: 0 });
  });

  test('three nodes tolerate the loss of any one', async () => {
    const run = await open('three-nodes');
    says('Three nodes tolerate one failure');
    for (const host of ['cp-1', 'cp-2', 'cp-3']) {
      use(run, host);
      says('The few failed requests went to the dead node before the load balancer');
      const { api } = watch(run, 30);
      expect(api).toBeGreaterThan(0);
      expect(api).toBeLessThan(0.35);
      expect(watch(run, 10)).toEqual({ api: 0, app: 0 });
      expect(run.status.isGoalMet).toBe(true);
      if (host === 'cp-1') await expectSameInPlayground(run);
      if (host !== 'cp-3') playControls(run, host);
    }
  });

  sampled(test)('four tolerate one too', async () => {
    const run = await open('four-nodes');
    says('The quorum rises to three, so the second failure still stops the API');
    expect(run.status.text).toContain('A quorum needs 3');
    playControls(run, 'cp-4');
    expect(watch(run, 10).api).toBe(0);
    playControls(run, 'cp-3');
    expect(watch(run, 10).api).toBe(1);
    expect(run.status.isGoalMet).toBe(true);
  });

  test('the table follows from a majority', () => {
    const sizes = [1, 2, 3, 4, 5];
    const quorums = sizes.map((size) => Math.floor(size / 2) + 1);
    says(`| Quorum | ${quorums.join(' | ')} |`);
    says(`| Failures tolerated | ${sizes.map((size, at) => size - quorums[at]!).join(' | ')} |`);
  });
});

describe('Stacked or external etcd?', () => {
  const says = claimsOf('stacked-or-external-etcd');
  const countHosts = ({ session }: Awaited<ReturnType<typeof open>>): number =>
    session.cluster.topology.machines.filter(({ name }) => /^(cp|etcd)-/.test(name)).length;

  test('three stacked nodes survive one failure, but not two', async () => {
    const run = await open('stacked');
    says(`| Three stacked | ${countHosts(run)} | Any one host |`);
    playControls(run, 'cp-1');
    expect(watch(run, 10).api).toBe(0);
    playControls(run, 'cp-2');
    says("The last API server is running, but it's useless without a quorum");
    expect(run.state.scene.cluster!.components).toContainEqual(
      expect.objectContaining({ host: 'cp-3', name: 'kube-apiserver', status: 'running' }),
    );
    expect(watch(run, 10).api).toBe(1);
    expect(run.status.isGoalMet).toBe(true);
  });

  test('with external etcd, one API server is enough', async () => {
    const run = await open('external');
    solve(run, 2);
    says('API servers store nothing, so one is enough');
    expect(run.status.text).toContain('works with 1 of 3 API servers');
    expect(watch(run, 10).api).toBe(0);
    says(`| External | ${countHosts(run)} | One etcd host and two control-plane nodes |`);
    run.session.input({ type: 'fault', fault: { kind: 'power-off', machine: 'etcd-1' } });
    watch(run, 60);
    expect(watch(run, 10).api).toBe(0);
    playControls(run, 'cp-3');
    expect(run.status.text).toContain('no API server is left');
    expect(watch(run, 10).api).toBe(1);
  });

  sampled(test)('external etcd still needs its quorum', async () => {
    const run = await open('external-members');
    says('still survives the loss of only one of its three etcd members');
    solve(run, 2);
    expect(watch(run, 10).api).toBe(1);
  });

  sampled(test)('five stacked nodes survive two failures', async () => {
    const run = await open('five-stacked');
    says('Five members have a quorum of three');
    says(`| Five stacked | ${countHosts(run)} | Any two hosts |`);
    const leader = findEtcdLeader(run.state)!;
    playControls(run, leader, leader === 'cp-5' ? 'cp-4' : 'cp-5');
    expect(run.status.isGoalMet).toBe(true);
    expect(watch(run, 10).api).toBe(0);
  });
});

describe('Can a cluster survive with two zones or data centers?', () => {
  const says = claimsOf('two-zones');

  test('only the smaller zone can go', async () => {
    const run = await open('two-zones');
    says('one replica, or pod, on a worker node in each zone');
    expect(new Set(podsIn(run).map(({ node }) => node)).size).toBe(2);
    says('The cluster survives losing zone-b, but losing zone-a loses the quorum');
    playControls(run, 'zone-b');
    expect(watch(run, 10)).toEqual({ api: 0, app: 0 });
    playControls(run, 'zone-b');
    expect(run.status.isGoalMet).toBe(false);
    playControls(run, 'zone-a');
    expect(run.status.isGoalMet).toBe(true);
    says('about half of the requests keep failing');
    watch(run, 60);
    const { api, app } = watch(run, 80);
    expect(api).toBe(1);
    expectAboutHalf(app);
  });

  test('the smaller zone alone isn’t said to be recovering', async () => {
    const run = await open('two-zones');
    for (const zone of ['zone-a', 'zone-b', 'zone-b']) use(run, zone);
    expect(run.status.text).toMatch(/^\*\*`kubectl` fails/);
  });

  sampled(test)('an even split can lose neither zone', async () => {
    const run = await open('two-even-zones');
    says("now the cluster can't lose either zone");
    solve(run);
    expect(watch(run, 10).api).toBe(1);
    playControls(run, 'zone-b');
    expect(watch(run, 5).api).toBe(0);
    playControls(run, 'zone-a');
    expect(watch(run, 10).api).toBe(1);
  });

  test('three zones survive the loss of one', async () => {
    const run = await open('three-zones');
    use(run, 'zone-a');
    says('Some requests to the shop fail for about a minute');
    expect(watch(run, 40).app).toBeGreaterThan(0.15);
    watch(run, 45);
    expect(watch(run, 20)).toEqual({ api: 0, app: 0 });
    expect(run.status.isGoalMet).toBe(true);
  });
});
