import { describe, expect, it } from 'vitest';
import { etcdctlPrograms } from '../../../labs/shell/etcdctl/index.ts';
import { TestCluster, type RunResult, type TestMember } from './harness.ts';

const etcdctl = etcdctlPrograms.get('/usr/bin/etcdctl')!;

/** Starts three members, and waits until they have been connected long enough to add another. */
function settled(seed: string, flags: readonly string[] = []): TestCluster {
  const cluster = new TestCluster(seed, etcdctlPrograms, 'loopback', { flags });
  cluster.start();
  cluster.runFor(8);
  return cluster;
}

function clientUrl(at: number): string {
  return `http://127.0.0.1:${23_791 + at}`;
}

function peerUrl(at: number): string {
  return `http://127.0.0.1:${23_801 + at}`;
}

function run(cluster: TestCluster, line: string, at?: number): RunResult {
  const endpoints = at === undefined ? [0, 1, 2].map(clientUrl).join(',') : clientUrl(at);
  const env = { ETCDCTL_ENDPOINTS: endpoints };
  return cluster.run(etcdctl, ['etcdctl', ...line.split(' ')], { env });
}

function idOf(cluster: TestCluster, name: string): string {
  const list = run(cluster, 'member list').stdout.split('\n');
  return list.find((line) => line.includes(`, ${name},`))!.split(',')[0]!;
}

/** Starts a member with the settings that `etcdctl member add` printed. */
function startAdded(cluster: TestCluster, at: number, printed: string): TestMember {
  const setting = (name: string): string => new RegExp(`${name}="(.*)"`).exec(printed)![1]!;
  const name = setting('ETCD_NAME');
  const argv = [
    ...['/usr/bin/etcd', '--name', name, '--data-dir', `/var/lib/${name}`],
    ...['--listen-peer-urls', peerUrl(at), '--listen-client-urls', clientUrl(at)],
    ...['--advertise-client-urls', clientUrl(at)],
    ...['--initial-advertise-peer-urls', setting('ETCD_INITIAL_ADVERTISE_PEER_URLS')],
    ...['--initial-cluster', setting('ETCD_INITIAL_CLUSTER')],
    ...['--initial-cluster-state', setting('ETCD_INITIAL_CLUSTER_STATE')],
  ];
  const member = { name, machine: cluster.client, argv, process: undefined, log: '' };
  cluster.members.push(member);
  cluster.start(member);
  return member;
}

function add(cluster: TestCluster, at: number, how = ''): TestMember {
  const result = run(cluster, `member add etcd-${at} --peer-urls=${peerUrl(at)}${how}`);
  expect(result).toMatchObject({ stderr: '', code: 0 });
  return startAdded(cluster, at, result.stdout);
}

describe('a member that joins', () => {
  it('replicates the log, publishes its name and becomes a voter', () => {
    const cluster = settled('join');
    run(cluster, 'put before 1');
    const newcomer = add(cluster, 3);
    cluster.runFor(2);
    expect(cluster.view(newcomer)?.role).toBe('follower');
    expect(run(cluster, 'get before', 3).stdout).toBe('before\n1\n');
    expect(run(cluster, 'member list').stdout).toContain(
      `, started, etcd-3, ${peerUrl(3)}, ${clientUrl(3)}, false`,
    );
    // The new member counts towards quorum, which is now three of four.
    cluster.followers()[0]!.process!.signal('SIGKILL');
    cluster.runFor(2);
    expect(run(cluster, 'put with-one-dead 1', 3).code).toBe(0);
    expect(cluster.kernel.panics).toEqual([]);
  });

  it('can be added by hostname and advertise its IP address', () => {
    const cluster = settled('names');
    cluster.client.files.append('/etc/hosts', '127.0.0.1 newcomer\n');
    const named = peerUrl(3).replace('127.0.0.1', 'newcomer');
    const printed = run(cluster, `member add etcd-3 --peer-urls=${named}`).stdout;
    const newcomer = startAdded(cluster, 3, printed.replaceAll(named, peerUrl(3)));
    cluster.runFor(2);
    expect(cluster.view(newcomer)?.role).toBe('follower');
  });

  it('exits if its --initial-cluster doesn’t match the cluster’s members', () => {
    const cluster = settled('mismatch');
    const printed = run(cluster, `member add etcd-3 --peer-urls=${peerUrl(3)}`).stdout;
    const wrong = printed.replace(`,etcd-2=${peerUrl(2)}`, '').replace(`etcd-2=${peerUrl(2)},`, '');
    const newcomer = startAdded(cluster, 3, wrong);
    cluster.runFor(2);
    expect(newcomer.process!.exit?.code).toBe(1);
    expect(newcomer.log).toContain('error validating peerURLs {ClusterID:');
    expect(newcomer.log).toContain('member count is unequal');
  });

  it('exits if no peer responds', () => {
    const cluster = settled('alone');
    const { stdout } = run(cluster, `member add etcd-3 --peer-urls=${peerUrl(3)}`);
    for (const { process } of cluster.members) process!.signal('SIGKILL');
    const newcomer = startAdded(cluster, 3, stdout);
    cluster.runFor(2);
    expect(newcomer.process!.exit?.code).toBe(1);
    expect(newcomer.log).toContain(
      'cannot fetch cluster info from peer urls: could not retrieve cluster information from ' +
        'the given URLs',
    );
  });
});

describe('with one of three members down', () => {
  const addWithOneDown = (flags: readonly string[]): RunResult => {
    const cluster = settled('one-down', flags);
    cluster.followers()[0]!.process!.signal('SIGKILL');
    cluster.runFor(1);
    const at = cluster.members.indexOf(cluster.leader!);
    return run(cluster, `member add x --peer-urls=${peerUrl(9)}`, at);
  };

  it('member add is rejected', () => {
    expect(addWithOneDown([]).stderr).toContain('Error: etcdserver: unhealthy cluster\n');
  });

  it('member add succeeds with --strict-reconfig-check=false', () => {
    expect(addWithOneDown(['--strict-reconfig-check=false']).code).toBe(0);
  });
});

describe('a member that is removed', () => {
  it('logs its removal and exits, and exits again if restarted', () => {
    const cluster = settled('remove');
    const gone = cluster.followers()[0]!;
    const removed = run(cluster, `member remove ${idOf(cluster, gone.name)}`);
    expect(removed.stdout).toMatch(/^Member +[0-9a-f]+ removed from cluster +[0-9a-f]+\n$/);
    cluster.runFor(2);
    expect(gone.process!.exit).toMatchObject({ code: 0 });
    const words = ['"removed member"', '"server error"', '"data-dir used by this member must be'];
    const places = words.map((text) => gone.log.indexOf(text));
    expect(places.every((place) => place > 0)).toBe(true);
    expect(places).toEqual([...places].sort((a, b) => a - b));
    expect(run(cluster, 'put after 1', cluster.members.indexOf(cluster.leader!)).code).toBe(0);
    cluster.start(gone);
    cluster.runFor(3);
    expect(gone.process!.exit).toMatchObject({ code: 0 });
    expect(cluster.kernel.panics).toEqual([]);
  });

  it('while offline exits when it comes back, even if the others have restarted', () => {
    const cluster = settled('remove-absent', ['--snapshot-count=20']);
    const [gone, other] = cluster.followers();
    const id = idOf(cluster, gone!.name);
    gone!.process!.signal('SIGKILL');
    cluster.runFor(2);
    const at = cluster.members.indexOf(other!);
    expect(run(cluster, `member remove ${id}`, at).code).toBe(0);
    for (let key = 0; key < 40; key++) run(cluster, `put ${key} x`, at);
    const rest = cluster.members.filter((member) => member !== gone);
    for (const member of rest) member.process!.signal('SIGKILL');
    cluster.runFor(1);
    for (const member of rest) cluster.start(member);
    cluster.runFor(4);
    cluster.start(gone!);
    cluster.runFor(10);
    expect(gone!.process!.exit).toMatchObject({ code: 0 });
    expect(run(cluster, 'get 39 --print-value-only', at).stdout).toBe('x\n');
  });

  it('while it is the leader is replaced by a newly elected one', () => {
    const cluster = settled('remove-leader');
    const old = cluster.leader!;
    expect(run(cluster, `member remove ${idOf(cluster, old.name)}`).code).toBe(0);
    cluster.runFor(4);
    expect(old.process!.exit).toMatchObject({ code: 0 });
    expect(cluster.leader).toBeDefined();
    const [other] = cluster.members.filter((member) => member !== old);
    expect(run(cluster, 'put after 1', cluster.members.indexOf(other!)).code).toBe(0);
  });

  it('stays in the cluster if removing it would break quorum', () => {
    const cluster = settled('too-few');
    const [down] = cluster.followers();
    const [leader, healthyFollower] = [cluster.leader!, cluster.followers()[1]!];
    down!.process!.signal('SIGKILL');
    cluster.runFor(2);
    const at = cluster.members.indexOf(leader);
    const refused = run(cluster, `member remove ${idOf(cluster, healthyFollower.name)}`, at);
    expect(refused.stderr).toContain('Error: etcdserver: unhealthy cluster\n');
    expect(run(cluster, `member remove ${idOf(cluster, down!.name)}`, at).code).toBe(0);
    cluster.runFor(1);
    expect(run(cluster, 'put after 1', at).code).toBe(0);
  });
});

it('a member that rejoins without its data panics as real etcd does', () => {
  const cluster = settled('amnesia');
  const member = cluster.followers()[0]!;
  member.process!.signal('SIGKILL');
  const argv = [...member.argv, '--data-dir=/var/lib/empty', '--initial-cluster-state=existing'];
  const rebuilt = { ...member, argv, log: '' };
  cluster.start(rebuilt);
  cluster.runFor(3);
  expect(rebuilt.log).toMatch(/^panic: tocommit\(\d+\) is out of range/m);
  expect(rebuilt.log).not.toContain('bug in the lab');
});

describe('a learner', () => {
  it('serves only serializable reads until it is promoted', () => {
    const cluster = settled('learner');
    run(cluster, 'put x 1');
    const learner = add(cluster, 3, ' --learner');
    cluster.runFor(2);
    const id = idOf(cluster, 'etcd-3');
    const unsupported = 'Error: etcdserver: rpc not supported for learner\n';
    expect(run(cluster, 'get x --consistency=s', 3).stdout).toBe('x\n1\n');
    expect(run(cluster, 'put x 2', 3).stderr).toContain(unsupported);
    const env = { ETCDCTL_ENDPOINTS: `${clientUrl(3)},${clientUrl(0)}` };
    const mixed = Array.from({ length: 8 }, () =>
      cluster.run(etcdctl, ['etcdctl', 'put', 'y', '1'], { env }),
    );
    expect(mixed.some(({ stderr }) => stderr.includes('not supported for learner'))).toBe(true);
    expect(mixed.map(({ code }) => code)).toEqual(Array(8).fill(0));
    expect(run(cluster, 'endpoint status', 3).stdout).toMatch(
      /, false, true, \d+, \d+, \d+, , , false$/m,
    );
    const toLearner = run(cluster, `move-leader ${id}`);
    expect(toLearner.stderr).toContain('Error: etcdserver: bad leader transferee\n');
    // Only the leader knows whether the learner has caught up, but a follower forwards the request.
    const follower = cluster.members.indexOf(cluster.followers()[0]!);
    const promoted = run(cluster, `member promote ${id}`, follower);
    expect(promoted.stdout).toMatch(/^Member +[0-9a-f]+ promoted in cluster/);
    cluster.runFor(0.2);
    expect(run(cluster, 'put x 2', 3)).toMatchObject({ code: 0 });
    expect(run(cluster, `member promote ${id}`).stderr).toContain(
      'Error: etcdserver: can only promote a learner member\n',
    );
    expect(learner.log).toContain('"promote member"');
  });

  it('does not vote', () => {
    const cluster = settled('no-vote');
    const learner = add(cluster, 3, ' --learner');
    cluster.runFor(2);
    for (const { process } of cluster.followers().filter((member) => member !== learner)) {
      process!.signal('SIGKILL');
    }
    cluster.runFor(4);
    expect(cluster.leader).toBeUndefined();
    expect(cluster.view(learner)?.role).toBe('follower');
    expect(learner.log).not.toContain('is starting a new election');
  });
});

describe('etcdctl member', () => {
  it('reports invalid arguments and unknown members', () => {
    const cluster = settled('errors');
    const failed = (line: string): string =>
      run(cluster, line).stderr.trimEnd().split('\n').at(-1)!;
    expect(failed('member add x')).toBe('Error: member peer urls not provided');
    expect(failed('member add x http://a:1')).toBe(
      'Error: too many arguments, did you mean --peer-urls=http://a:1',
    );
    expect(failed('member add x --peer-urls=http://a')).toBe(
      'Error: URL address does not have the form "host:port": http://a',
    );
    expect(failed(`member add x --peer-urls=${peerUrl(0)}`)).toBe(
      'Error: etcdserver: Peer URLs already exists',
    );
    expect(failed('member remove xyz')).toBe(
      'Error: bad member ID arg (strconv.ParseUint: parsing "xyz": invalid syntax), expecting ' +
        'ID in Hex',
    );
    expect(failed('member remove 1234')).toBe('Error: etcdserver: member not found');
    expect(failed('member promote 1234')).toBe('Error: etcdserver: member not found');
    expect(failed(`member update 1234 --peer-urls=${peerUrl(9)}`)).toBe(
      'Error: etcdserver: member not found',
    );
  });

  it('updates a member’s peer URLs', () => {
    const cluster = settled('update');
    const [member] = cluster.followers();
    const id = idOf(cluster, member!.name);
    const updated = run(cluster, `member update ${id} --peer-urls=${peerUrl(7)} -w json`);
    expect(updated.stdout).toContain(`"peerURLs":["${peerUrl(7)}"]`);
    expect(run(cluster, 'member list').stdout).toContain(`${member!.name}, ${peerUrl(7)}`);
  });
});

describe('a member that has lost its disk', () => {
  it('can’t bootstrap again while its peers still know it', () => {
    const cluster = settled('wiped');
    const [member] = cluster.members;
    const id = idOf(cluster, member!.name);
    member!.process!.signal('SIGKILL');
    cluster.client.files.removeAll(`/var/lib/${member!.name}`);
    member!.log = '';
    cluster.start(member!);
    cluster.runFor(3);
    expect(member!.process!.exit?.code).toBe(1);
    const last = JSON.parse(member!.log.trim().split('\n').at(-1)!) as object;
    const error = `member ${id} has already been bootstrapped`;
    expect(last).toMatchObject({ level: 'fatal', msg: 'discovery failed', error });
  });

  it('can bootstrap again if no running peer knows it', () => {
    const cluster = settled('wiped alone');
    const [member, ...others] = cluster.members;
    for (const { process } of cluster.members) process!.signal('SIGKILL');
    for (const { name } of cluster.members) cluster.client.files.removeAll(`/var/lib/${name}`);
    cluster.start(member!, others[0]!);
    cluster.runFor(8);
    expect(cluster.leader).toBeDefined();
  });
});
