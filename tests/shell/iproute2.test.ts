import { expect, test } from 'vitest';
import { parseRange } from '../../labs/cluster/kernel/index.ts';
import { Machine } from '../../labs/cluster/machine/index.ts';
import { makeMachine, runBash, shellPrograms } from './run.ts';

const LIFETIMES = '       valid_lft forever preferred_lft forever';

/** A host that holds a virtual IP. */
function makeHolder(): Machine {
  const machine = makeMachine();
  machine.netns.takeAddress('10.0.0.100');
  return machine;
}

test('ip addr lists the interfaces, with the virtual IP after the host’s own', () => {
  expect(runBash('ip addr', makeHolder()).out.split('\n')).toEqual([
    '1: lo: <LOOPBACK,UP,LOWER_UP> mtu 65536 qdisc noqueue state UNKNOWN group default qlen 1000',
    '    link/loopback 00:00:00:00:00:00 brd 00:00:00:00:00:00',
    '    inet 127.0.0.1/8 scope host lo',
    LIFETIMES,
    '2: eth0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc fq_codel state UP group default ' +
      'qlen 1000',
    '    link/ether 02:00:0a:00:00:01 brd ff:ff:ff:ff:ff:ff',
    '    inet 10.0.0.1/24 brd 10.0.0.255 scope global eth0',
    LIFETIMES,
    '    inet 10.0.0.100/32 scope global eth0',
    LIFETIMES,
    '',
  ]);
  expect(runBash('ip -br a; ip -o -4 addr show dev eth0; ip -br link', makeHolder()).out).toBe(
    'lo               UNKNOWN        127.0.0.1/8 \n' +
      'eth0             UP             10.0.0.1/24 10.0.0.100/32 \n' +
      `2: eth0    inet 10.0.0.1/24 brd 10.0.0.255 scope global eth0\\${LIFETIMES}\n` +
      `2: eth0    inet 10.0.0.100/32 scope global eth0\\${LIFETIMES}\n` +
      'lo               UNKNOWN        00:00:00:00:00:00 <LOOPBACK,UP,LOWER_UP> \n' +
      'eth0             UP             02:00:0a:00:00:01 <BROADCAST,MULTICAST,UP,LOWER_UP> \n',
  );
  expect(runBash('hostname -I', makeHolder()).out).toBe('10.0.0.1 10.0.0.100 \n');
});

test('a host with a pod CIDR has a cni0 bridge with the gateway IP', () => {
  const machine = makeMachine();
  const { network } = machine.kernel;
  const range = { address: '10.244.1.0', prefixLength: 24 };
  network.setPodRange(machine, { ...range, gateway: '10.244.1.1' });
  expect(runBash('ip addr show cni0', machine).out.split('\n')).toEqual([
    '3: cni0: <BROADCAST,MULTICAST,UP,LOWER_UP> mtu 1500 qdisc noqueue state UP group default ' +
      'qlen 1000',
    '    link/ether 02:00:0a:f4:01:01 brd ff:ff:ff:ff:ff:ff',
    '    inet 10.244.1.1/24 brd 10.244.1.255 scope global cni0',
    LIFETIMES,
    '',
  ]);
});

test('ip addr adds and deletes an address', () => {
  const machine = makeMachine();
  const add = 'ip addr add 10.0.0.101/24 dev eth0';
  expect(runBash(`${add}; ${add}; ip -4 addr show eth0 | grep 101`, machine)).toEqual({
    out: '    inet 10.0.0.101/24 scope global secondary eth0\n',
    err: 'RTNETLINK answers: File exists\n',
    code: 0,
  });
  const del = 'ip addr del 10.0.0.101/24 dev eth0';
  expect(runBash(`${del}; ${del}`, machine)).toEqual({
    out: '',
    err: 'RTNETLINK answers: Cannot assign requested address\n',
    code: 2,
  });
  expect(machine.netns.movableAddresses.size).toBe(0);
});

test('ip neigh shows the MAC address of the virtual IP’s current holder', () => {
  const machine = makeMachine();
  const { kernel } = machine;
  const make = (name: string, address: string): Machine => {
    const other = new Machine(kernel, { name, addresses: [address], programs: shellPrograms });
    other.boot();
    other.netns.takeAddress('10.0.0.100');
    return other;
  };
  const one = make('lb-1', '10.0.0.10');
  kernel.network.find('10.0.0.100', machine.netns);
  const shown = (): string => runBash('ip neigh', machine, 1_000).out;
  expect(shown()).toBe('10.0.0.100 dev eth0 lladdr 02:00:0a:00:00:0a STALE \n');
  one.netns.giveUpAddress('10.0.0.100');
  const two = make('lb-2', '10.0.0.11');
  two.netns.announce('10.0.0.100');
  runBash('sleep 1', machine, 2_000_000);
  expect(runBash('ip neigh show 10.0.0.100 dev eth0', machine, 1_000).out).toBe(
    '10.0.0.100 lladdr 02:00:0a:00:00:0b STALE \n',
  );
  expect(runBash('ip n show 10.0.0.9', machine, 1_000).out).toBe('');
});

test.each([
  ['ip foo', 'Object "foo" is unknown, try "ip help".', 1],
  ['ip -zz addr', 'Option "-zz" is unknown, try "ip -help".', 255],
  ['ip addr show nope', 'Device "nope" does not exist.', 1],
  ['ip neigh show dev nope', 'Cannot find device "nope"', 1],
  ['ip addr add foo dev lo', 'Error: any valid prefix is expected rather than "foo".', 1],
  ['ip addr add 10.7.0.1/32', 'Not enough information: "dev" argument is required.', 1],
  ['ip addr add 10.7.0.1/32 dev nope', 'Cannot find device "nope"', 1],
  ['ip route show dev nope', 'Cannot find device "nope"', 1],
  ['ip route add default', 'ip: "ip route add" is not modelled in this lab', 255],
])('`%s` fails with an error message', (line, err, code) => {
  expect(runBash(line)).toEqual({ out: '', err: `${err}\n`, code });
});

test('ip route shows the local network and the pod range of each node', () => {
  const machine = makeMachine();
  const { kernel } = machine;
  const other = new Machine(kernel, {
    name: 'b',
    addresses: ['10.0.0.2'],
    programs: shellPrograms,
  });
  kernel.network.setPodRange(machine, { ...parseRange('10.244.10.0/24')!, gateway: '10.244.10.1' });
  kernel.network.setPodRange(other, { ...parseRange('10.244.2.0/24')!, gateway: '10.244.2.1' });
  expect(runBash('ip route', machine).out.split('\n')).toEqual([
    'default dev eth0 scope link ',
    '10.0.0.0/24 dev eth0 proto kernel scope link src 10.0.0.1 ',
    '10.244.2.0/24 via 10.0.0.2 dev eth0 ',
    '10.244.10.0/24 dev cni0 proto kernel scope link src 10.244.10.1 ',
    '',
  ]);
  expect(runBash('ip r show dev cni0; ip r list default', machine).out).toBe(
    '10.244.10.0/24 proto kernel scope link src 10.244.10.1 \ndefault dev eth0 scope link \n',
  );
});

test('killall finds processes by name, and signal 0 only checks that they exist', () => {
  expect(runBash('killall -0 haproxy')).toEqual({
    out: '',
    err: 'haproxy: no process found\n',
    code: 1,
  });
  expect(runBash('killall -q -0 haproxy')).toMatchObject({ err: '', code: 1 });
  expect(runBash('sleep 9 & killall -0 sleep && killall -v -s KILL sleep').err).toMatch(
    /^Killed sleep\(\d+\) with signal 9\n/,
  );
  expect(runBash('killall').err).toMatch(/^Usage: killall \[OPTION\]\.\.\. \[--\] NAME\.\.\.\n/);
  expect(runBash('killall -r "(" x').err).toBe('killall: Bad regular expression: (\n');
});
