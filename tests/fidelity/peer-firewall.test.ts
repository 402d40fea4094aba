/*
 * Which etcd members take writes once a firewall drops packets to the peer port.
 *
 * Measured on three etcd 3.5.30 members without TLS, each in its own network namespace, with a put
 * to each every two seconds. The rules were `iptables -A CHAIN -p tcp --dport 2380 -j DROP`.
 *
 *     INPUT on all three             every put fails at once
 *     INPUT and OUTPUT on a follower its puts fail at once, and the others' succeed
 *     INPUT on a follower            its puts fail for 66 s
 *     INPUT on the leader            its puts fail for 73 s, and the others' for 3 s
 *     OUTPUT on a follower           its puts fail for 76 s
 *
 * The lab reaches the same results, but gives up on a stalled stream after 5 s. It also reconnects
 * as soon as the rules are gone, where the real members took 49 s after a minute's outage.
 *
 * One result differs. With INPUT on the leader and a follower, the real cluster still took no
 * writes after five minutes. The lab's recovers through the third member.
 */
import { expect, test } from 'vitest';
import { generations, type Host } from '../../labs/cluster/kernel/index.ts';
import { arePeersLinked } from '../../labs/observers/state/peer-links.ts';
import { etcdctlPrograms } from '../../labs/shell/etcdctl/index.ts';
import { TestCluster } from '../cluster/etcd/harness.ts';

const etcdctl = etcdctlPrograms.get('/usr/bin/etcdctl')!;
const ALL = [true, true, true];

/** `hosts` starts with the leader. */
function start(generation = generations.length) {
  const cluster = new TestCluster('firewall', etcdctlPrograms, 'hosts');
  cluster.kernel.settings = generations[generation - 1]!;
  cluster.start();
  cluster.runFor(5);
  const hosts = [cluster.leader!, ...cluster.followers()].map(({ machine }) => machine);
  const put = (host: Host) => {
    // Staggered, so that more messages are in flight than the pipeline has connections.
    cluster.kernel.run(cluster.kernel.nowUs + 50);
    return cluster.spawn(etcdctl, ['etcdctl', 'put', 'a', 'b'], { host }).out;
  };
  /** Also checks that the observers predict the result. */
  const expectWrites = (expected: readonly boolean[]): void => {
    const linked = hosts.map((a) => hosts.some((b) => a !== b && arePeersLinked(a, b)));
    const puts = hosts.map((host) => Array.from({ length: 10 }, () => put(host)));
    cluster.runFor(1);
    expect(puts.map((all) => all.filter(({ text }) => text === 'OK\n').length)).toEqual(
      expected.map((works) => (works ? 10 : 0)),
    );
    expect(linked).toEqual(expected);
  };
  return { cluster, hosts, expectWrites };
}

function drop({ netns }: Host, chain: 'INPUT' | 'OUTPUT'): void {
  netns.filter.rules[chain].push({ tcp: { destination: 2380 }, verdict: 'DROP' });
}

test.each([
  ['INPUT on all three', [0, 1, 2], ['INPUT'], [false, false, false], 'lasts'],
  ['INPUT and OUTPUT on a follower', [1], ['INPUT', 'OUTPUT'], [true, false, true], 'lasts'],
  ['INPUT on a follower', [1], ['INPUT'], [true, false, true], 'passes'],
  ['INPUT on the leader', [0], ['INPUT'], [false, true, true], 'passes'],
  ['OUTPUT on a follower', [1], ['OUTPUT'], [true, false, true], 'passes'],
] as const)('the peer port is dropped in %s', (_, members, chains, atFirst, outage) => {
  const { cluster, hosts, expectWrites } = start();
  for (const at of members) for (const chain of chains) drop(hosts[at]!, chain);
  cluster.runFor(3.5);
  expectWrites(atFirst);
  for (const seconds of [10, 180]) {
    cluster.runFor(seconds);
    expectWrites(outage === 'lasts' ? atFirst : ALL);
  }
  for (const { netns } of hosts) netns.filter.clear();
  cluster.runFor(10);
  expectWrites(ALL);
});

test('open streams survive a firewall that accepts established connections', () => {
  const { cluster, hosts, expectWrites } = start();
  const connection = { match: 'conntrack', states: ['ESTABLISHED'] } as const;
  for (const host of hosts) {
    host.netns.filter.rules.INPUT.push({ connection, verdict: 'ACCEPT' });
    drop(host, 'INPUT');
  }
  cluster.runFor(20);
  expectWrites(ALL);
});

test('in generation 6, open streams need no acknowledgments', () => {
  const { cluster, hosts, expectWrites } = start(6);
  for (const host of hosts) drop(host, 'INPUT');
  cluster.runFor(20);
  expectWrites(ALL);
});
