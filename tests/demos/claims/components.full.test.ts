// Plays the demos about single components, and checks what their pages say about them.
import { describe, expect, test } from 'vitest';
import { SECOND } from '../../../labs/cluster/kernel/index.ts';
import type { DemoRun } from '../../../labs/host/demo/index.ts';
import { playControls } from '../../../labs/host/demo/figure.ts';
import { takeStory } from '../../../labs/host/demo/take-steps.ts';
import type { EtcdStory } from '../../../labs/observers/inside/inside-shape.ts';
import { claimsOf, expectAboutHalf, expectSameInPlayground, open } from './play.ts';
import { podsIn, shell, solve, stepsOf, use, watch } from './play.ts';
import { findEtcdLeader } from '../../../labs/demos/etcd-split-brain.ts';

describe('How does etcd agree on a write?', () => {
  const says = claimsOf('etcd-split-brain');
  const momentsOf = (run: DemoRun) => (takeStory(run) as EtcdStory).diagram!.moments;
  const membersOf = (run: DemoRun) => momentsOf(run).at(-1)!.members;

  test('a write is committed with its second copy', async () => {
    const run = await open('raft-write');
    expect(run.status.text).toContain('one member’s log');
    solve(run);
    says('the write succeeds when a majority has it on disk');
    says("The leader doesn't wait for the slowest member");
    const copies = momentsOf(run).flatMap((moment) => moment.copies ?? []);
    expect(copies).toContainEqual({ count: 1, isCommitted: false });
    expect(copies.filter(({ count, isCommitted }) => isCommitted && count < 2)).toEqual([]);
    expect(stepsOf(run).join()).toMatch(/2 of 3 is a majority.*already committed without it/);
    expect(run.session.commands.at(-1)!.code).toBe(0);
  });

  test('a follower takes over in a new term', async () => {
    const run = await open('raft-election');
    const old = membersOf(run).find(({ role }) => role === 'leader')!;
    const lostUs = run.session.nowUs;
    solve(run);
    says('hears nothing from the leader for a second or two calls an election');
    const call = takeStory(run)!.frames.find(({ text }) => text.includes('hears from no leader'))!;
    expect((call.atUs! - lostUs) / SECOND).toBeGreaterThan(0.9);
    expect((call.atUs! - lostUs) / SECOND).toBeLessThan(2);
    says('Each election starts a new term');
    const running = membersOf(run).filter(({ status }) => status === 'running');
    expect(running.filter(({ role }) => role === 'leader')).toMatchObject([{ term: old.term + 1 }]);
  });

  test('a leader that is cut off commits nothing', async () => {
    const run = await open('raft-partition');
    const old = findEtcdLeader(run.state);
    expect(run.status.disabled).toEqual(['green', 'restore']);
    use(run, 'red');
    says('The old leader did append red to its log');
    const { cells } = membersOf(run).find(({ host }) => host === old)!;
    expect(cells).toContainEqual(expect.objectContaining({ label: 'color=red', state: 'stored' }));
    says('the client got a timeout instead of an OK');
    expect(run.session.commands.at(-1)!.code).toBe(1);
    says('The other two members elected a leader and carried on');
    playControls(run, 'green', 'restore');
    expect(findEtcdLeader(run.state)).not.toBe(old);
    says('replaced its entry with theirs');
    expect(stepsOf(run).at(-1)).toMatch(/color=red.*overwrote it/);
    expect(run.status.isGoalMet).toBe(true);
    await expectSameInPlayground(run);
    const read = `ETCDCTL_ENDPOINTS=${old}:2379 etcdctl get color --consistency=s`;
    expect(shell(run, read).output).toContain('green');
  });
});

describe('What happens when I run kubectl apply?', () => {
  const says = claimsOf('kubectl-apply');

  test('each component takes one step', async () => {
    const run = await open('apply');
    solve(run);
    says('as soon as etcd has the object, before any controller has acted');
    const actors = [
      'kubectl',
      'saves it in etcd',
      'Deployment controller',
      'ReplicaSet controller',
    ];
    const rest = ['scheduler', 'watch event', 'containerd', 'Running'];
    expect(stepsOf(run)).toEqual([...actors, ...rest].map((one) => expect.stringContaining(one)));
    says('keep one replica of this app running');
    const pods = podsIn(run);
    expect(pods).toMatchObject([{ isReady: true }]);
    says('If nothing has changed, nothing restarts');
    expect(shell(run, 'kubectl apply -f shop.yaml').output).toContain('unchanged');
    expect(podsIn(run)).toEqual(pods);
    await expectSameInPlayground(run);
  });

  test('kubectl succeeds without a scheduler', async () => {
    const run = await open('apply-without-scheduler');
    use(run, 'apply');
    says('Success means saved, not running');
    expect(run.session.commands.at(-1)!.code).toBe(0);
    expect(podsIn(run)).toMatchObject([{ status: 'Pending' }]);
    says('A misspelled image name or a cluster with no room gets the same success message');
    use(run, 'scheduler');
    says('the scheduler found it when it started');
    expect(stepsOf(run)[run.status.firstStep]).toContain('The scheduler assigns');
    expect(run.status.isGoalMet).toBe(true);
    const typo =
      'kubectl delete -f shop.yaml; sed s/image:.nginx/image:\\ ngnix/ shop.yaml | ' +
      'kubectl apply -f -';
    says('deployment.apps/shop created');
    expect(shell(run, typo).output).toContain('deployment.apps/shop created');
  });

  test('a deleted pod is replaced', async () => {
    const run = await open('reconcile');
    const [before] = podsIn(run);
    solve(run);
    says("deleting a pod doesn't get rid of it");
    expect(podsIn(run)).toMatchObject([{ isReady: true }]);
    expect(podsIn(run)[0]!.name).not.toBe(before!.name);
    expect(stepsOf(run).join()).toMatch(/ReplicaSet controller.*creates/);
  });
});

describe('How long do pods take to leave a dead node?', () => {
  const says = claimsOf('dead-node');
  const timesOf = (run: DemoRun) => run.status.milestones.map(({ seconds }) => seconds!);
  const expectUnderAMinute = (seconds: number | undefined): void => {
    expect(seconds).toBeGreaterThanOrEqual(40);
    expect(seconds).toBeLessThan(60);
  };

  test('about six minutes', async () => {
    const run = await open('dead-node');
    says('sends a heartbeat every 10 seconds');
    const renewals = 'kubectl get lease -n kube-node-lease worker-2 -o jsonpath={.spec.renewTime}';
    const readMs = (): number => Date.parse(/\d{4}-\S+Z/.exec(shell(run, renewals).output)![0]);
    const firstMs = readMs();
    watch(run, 30);
    expect(Math.round((readMs() - firstMs) / 10_000)).toBe(3);
    use(run, 'worker-2');
    says(
      "For just under a minute, Kubernetes hasn't noticed. Requests that go to the dead pod fail",
    );
    expectAboutHalf(watch(run, 40).app);
    watch(run, 22);
    says('Its pods get no new connections, so the errors end');
    expect(watch(run, 60).app).toBe(0);
    watch(run, 245);
    const [notReady, evicted, ready] = timesOf(run);
    says('About six minutes by default: 50 seconds to notice, then five minutes');
    expectUnderAMinute(notReady);
    expect(Math.abs(evicted! - notReady! - 300)).toBeLessThanOrEqual(2);
    expect(Math.round(ready! / 60)).toBe(6);
    says('Pods never move: the Deployment creates new ones on other nodes');
    expect(
      podsIn(run)
        .map(({ node, status }) => `${node} ${status}`)
        .sort(),
    ).toEqual(['worker-1 Running', 'worker-1 Running', 'worker-2 Terminating']);
    expect(run.status.isGoalMet).toBe(true);
  });

  test('a shorter toleration shortens only the second wait', async () => {
    const run = await open('short-toleration');
    says('tolerationSeconds: 30');
    says('If the node returns before step 3, its pods stay, and get traffic again');
    const before = podsIn(run).map(({ name }) => name);
    use(run, 'worker-2');
    watch(run, 60);
    playControls(run, 'worker-2');
    expect(run.status.text).toContain('returned in time');
    expect(podsIn(run).flatMap(({ isReady, name }) => (isReady ? name : []))).toEqual(before);
    solve(run);
    const [notReady, evicted] = timesOf(run);
    says('The replacement comes sooner, but the errors last just as long');
    expectUnderAMinute(notReady);
    expect(Math.abs(evicted! - notReady! - 30)).toBeLessThanOrEqual(2);
    await expectSameInPlayground(run);
    playControls(run, 'worker-2');
    expect(run.status.text).toContain('pods don’t move back');
    expect(timesOf(run).slice(0, 2)).toEqual([notReady, evicted]);
    expect(podsIn(run).map(({ node }) => node)).toEqual(['worker-1', 'worker-1']);
  });

  test('a StatefulSet waits for the out-of-service taint', async () => {
    const run = await open('stateful-pod');
    expect(run.status.disabled).toEqual(['taint']);
    playControls(run, 'worker-2');
    watch(run, 90);
    says("Kubernetes won't start a second pod with the same name");
    expect(podsIn(run)).toMatchObject([{ node: 'worker-2', status: 'Terminating' }]);
    playControls(run, 'taint');
    says('Marking the node adds the out-of-service taint');
    expect(run.session.commands.at(-1)!.line).toContain('out-of-service');
    expect(podsIn(run)).toMatchObject([{ name: 'db-0', node: 'worker-1', isReady: true }]);
    const times = timesOf(run);
    expect(times, 'each milestone, in order').toEqual(times.filter(Boolean).sort((a, b) => a - b));
    expect(run.status.isGoalMet).toBe(true);
  });
});

describe('How does a request reach my pod?', () => {
  const says = claimsOf('request-to-pod');

  test('the rules pick a pod at random', async () => {
    const run = await open('service-rules');
    solve(run);
    says('This request goes to port 30080 on worker-1, whose IP is 10.0.0.31');
    expect(stepsOf(run)[0]).toMatch(/10.0.0.31:30080.*worker-1/);
    says('The kernel picks a pod at random, possibly on another node');
    const picked = Array.from({ length: 12 }, () => {
      use(run, 'request');
      return podsIn(run).find(({ name }) => stepsOf(run).at(-1)!.includes(name))!.node;
    });
    expect([...new Set(picked)].sort()).toEqual(['worker-1', 'worker-2']);
  });

  test('a pod that fails its probe leaves every node’s rules', async () => {
    const run = await open('unready-pod');
    use(run, 'health');
    says('a few fail until the probe notices');
    expect(watch(run, 15).app).toBeGreaterThan(0);
    says('Only ready pods get new connections');
    expect(watch(run, 20).app).toBe(0);
    const { rules } = run.state.scene.cluster!.services.find(({ name }) => name === 'shop')!;
    const { ip } = podsIn(run).find(({ node }) => node === 'worker-1')!;
    expect(rules).toMatchObject({ 'worker-1': [ip], 'worker-2': [ip] });
    expect(run.status.isGoalMet).toBe(true);
    playControls(run, 'health');
    expect(run.status.text).toContain('Both pods are ready');
  });

  test('rules outlive kube-proxy, and go stale on its node only', async () => {
    const run = await open('frozen-proxy');
    use(run, 'proxy');
    says('For an existing Service, nothing fails until a pod goes away');
    expect(watch(run, 30).app).toBe(0);
    playControls(run, 'replace');
    expectAboutHalf(watch(run, 60).app);
    expect(run.status.isGoalMet).toBe(true);
    says('worker-1 sends no traffic to new pods');
    const { rules } = run.state.scene.cluster!.services.find(({ name }) => name === 'shop')!;
    expect(podsIn(run).filter(({ ip }) => !rules['worker-1']!.includes(ip!))).toHaveLength(1);
    says('only connections that start on worker-1 or enter through it');
    const other =
      'for i in $(seq 12); do curl -sm 1 -o /dev/null worker-2:30080 || echo FAILED; done';
    expect(shell(run, other).output).not.toContain('FAILED');
    playControls(run, 'proxy');
    expect(watch(run, 20).app).toBe(0);
  });
});
