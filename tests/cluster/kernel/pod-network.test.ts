import { expect, test } from 'vitest';
import {
  Listener,
  SECOND,
  type Connection,
  type Destination,
  type NetworkNamespace,
} from '../../../labs/cluster/kernel/index.ts';
import { makeHosts } from './bare-lab.ts';

/* Each pod has its own network namespace, and its host forwards its packets. */

/** Creates a host with pods `a` and `b`, a host with pod `far`, and a host with no pods. */
function makeLab() {
  const { kernel, hosts } = makeHosts(3);
  const [one, two, outside] = hosts;
  const { network } = kernel;
  network.setPodRange(one, { address: '10.244.1.0', prefixLength: 24, gateway: '10.244.1.1' });
  network.setPodRange(two, { address: '10.244.2.0', prefixLength: 24, gateway: '10.244.2.1' });
  const pods = {
    a: one.addNamespace('10.244.1.2'),
    b: one.addNamespace('10.244.1.3'),
    far: two.addNamespace('10.244.2.2'),
  };
  const start = (
    netns: NetworkNamespace,
    body: Parameters<typeof netns.host.spawn>[0]['program'],
  ) =>
    netns.host.spawn({
      program: body,
      argv: ['test'],
      streams: [],
      isolation: { netns, mounts: [] },
    });
  /** Accepted connections, as `SERVER from CLIENT`. */
  const accepted: string[] = [];
  const serve = (netns: NetworkNamespace, port = 80): Listener => {
    let listener: Listener | undefined;
    start(netns, function* (process) {
      listener = Listener.open(process, port) as Listener;
      for (;;) {
        const connection = yield* listener.accept();
        if (connection === undefined) return 0;
        accepted.push(`${netns.addresses[0]} from ${connection.remote.address}`);
      }
    });
    kernel.settle();
    return listener!;
  };
  /** Returns `SERVER from CLIENT` as the server saw it, or the error and the seconds it took. */
  const dial = (from: NetworkNamespace, address: string, port = 80): string => {
    let result: Connection | string | undefined;
    const startUs = kernel.nowUs;
    let tookUs = 0;
    start(from, function* (process) {
      result = yield* network.dial(process, address, port, 10 * SECOND);
      tookUs = kernel.nowUs - startUs;
      return 0;
    });
    accepted.length = 0;
    kernel.run(kernel.nowUs + 11 * SECOND);
    return typeof result === 'string'
      ? `${result} ${Math.round(tookUs / SECOND)}`
      : accepted.join();
  };
  return { ...pods, dial, kernel, network, one, outside: outside!, serve, start, two };
}

test('each namespace has its own port 80, and sees the client’s source IP', () => {
  const { a, b, dial, far, one, outside, serve, two } = makeLab();
  for (const netns of [one.netns, a, b, far]) serve(netns);
  expect(dial(outside.netns, '10.0.0.1')).toBe('10.0.0.1 from 10.0.0.3');
  expect(dial(outside.netns, '10.244.1.2')).toBe('10.244.1.2 from 10.0.0.3');
  expect(dial(outside.netns, '10.244.1.3')).toBe('10.244.1.3 from 10.0.0.3');
  expect(dial(a, '10.244.1.3')).toBe('10.244.1.3 from 10.244.1.2');
  expect(dial(a, '10.244.2.2')).toBe('10.244.2.2 from 10.244.1.2');
  expect(dial(a, '10.0.0.1')).toBe('10.0.0.1 from 10.244.1.2');
  expect(dial(a, '127.0.0.1')).toBe('10.244.1.2 from 127.0.0.1');
  // A host uses its bridge address only with its own pods.
  expect(dial(one.netns, '10.244.1.2')).toBe('10.244.1.2 from 10.244.1.1');
  expect(dial(a, '10.244.1.1')).toBe('10.0.0.1 from 10.244.1.2');
  expect(dial(two.netns, '10.244.1.2')).toBe('10.244.1.2 from 10.0.0.2');
});

test('a cut link separates pods on different hosts, but not on the same host', () => {
  const { a, b, dial, far, network, one, serve, two } = makeLab();
  for (const netns of [a, b, far]) serve(netns);
  network.setLink(one, two, { isCut: true });
  expect(dial(a, '10.244.2.2')).toBe('ETIMEDOUT 10');
  expect(dial(far, '10.244.1.2')).toBe('ETIMEDOUT 10');
  expect(dial(b, '10.244.1.2')).toBe('10.244.1.2 from 10.244.1.3');
  expect(dial(one.netns, '10.244.1.2')).toBe('10.244.1.2 from 10.244.1.1');
  network.restoreLink(one, two);
  expect(dial(a, '10.244.2.2')).toBe('10.244.2.2 from 10.244.1.2');
});

test('a host’s netem delays its pods’ outbound traffic, but not local traffic', () => {
  const { a, b, kernel, one } = makeLab();
  one.netem = { delayUs: SECOND, jitterUs: 0, loss: 0 };
  expect(kernel.network.path(a, kernel.hosts[1]!.netns).latencyUs).toBeGreaterThan(SECOND);
  expect(kernel.network.path(a, b).latencyUs).toBeLessThan(SECOND / 1000);
});

test('dialing a deleted pod’s IP fails as unreachable, or times out if its host is down', () => {
  const { a, dial, kernel, one, outside, serve } = makeLab();
  serve(a);
  a.close();
  expect([...one.namespaces].map(({ addresses }) => addresses[0])).toEqual(['10.244.1.3']);
  expect(dial(outside.netns, '10.244.1.2')).toBe('EHOSTUNREACH 3');
  kernel.network.setLink(outside, one, { isCut: true });
  expect(dial(outside.netns, '10.244.1.2')).toBe('ETIMEDOUT 10');
  kernel.network.restoreLink(outside, one);
  one.powerOff();
  expect(one.namespaces.size).toBe(0);
  expect(dial(outside.netns, '10.244.1.3')).toBe('ETIMEDOUT 10');
});

test('closing a pod’s namespace drops its connections without notifying peers', () => {
  const { a, kernel, network, outside, serve, start } = makeLab();
  serve(a);
  let connection: Connection | undefined;
  let end: unknown;
  start(outside.netns, function* (process) {
    connection = (yield* network.dial(process, '10.244.1.2', 80)) as Connection;
    end = yield* connection.receive();
    return 0;
  });
  kernel.run(kernel.nowUs + SECOND);
  expect(a.connections.size).toBe(1);
  a.close();
  expect(a.connections.size).toBe(0);
  connection!.userTimeoutUs = 30 * SECOND;
  connection!.send({ kind: 'x/word', body: 'word' });
  kernel.run(kernel.nowUs + 29 * SECOND);
  expect(end).toBeUndefined();
  kernel.run(kernel.nowUs + 2 * SECOND);
  expect(end).toBe('ETIMEDOUT');
});

test('a DNAT rule redirects new connections, and leaves established ones alone', () => {
  const { a, b, dial, far, kernel, network, one, outside, serve, start } = makeLab();
  for (const netns of [a, b, far]) serve(netns, 8080);
  let to: Destination = { address: '10.244.1.2', port: 8080 };
  const asked: string[] = [];
  one.netns.filter.translations.add((wanted, from) => {
    asked.push(from.addresses[0]!);
    return wanted.address === '10.96.0.10' ? to : undefined;
  });
  expect(dial(one.netns, '10.96.0.10')).toBe('10.244.1.2 from 10.244.1.1');
  expect(dial(b, '10.96.0.10')).toBe('10.244.1.2 from 10.244.1.3');
  // Hairpin traffic is masqueraded to the host's bridge address.
  expect(dial(a, '10.96.0.10')).toBe('10.244.1.2 from 10.244.1.1');
  expect(asked).toEqual(['10.0.0.1', '10.244.1.3', '10.244.1.2']);
  // The rule applies only on this host.
  expect(dial(outside.netns, '10.96.0.10')).toBe('EHOSTUNREACH 3');
  const held: Connection[] = [];
  start(b, function* (process) {
    held.push((yield* network.dial(process, '10.96.0.10', 80)) as Connection);
    return (yield* held[0]!.receive()) ? 0 : 1;
  });
  kernel.run(kernel.nowUs + SECOND);
  to = { address: '10.244.2.2', port: 8080 };
  expect(dial(b, '10.96.0.10')).toBe('10.244.2.2 from 10.244.1.3');
  expect(held[0]!.ends.remote).toBe('10.96.0.10:80');
  expect(held[0]!.remote.netns).toBe(a);
});

test('a node port forwards to a pod on another host through the first host', () => {
  const { dial, far, kernel, network, one, outside, serve, start, two } = makeLab();
  serve(far);
  one.netns.filter.translations.add(({ address, port }) =>
    address === '10.0.0.1' && port === 30_080 ? { address: '10.244.2.2', port: 80 } : undefined,
  );
  expect(dial(outside.netns, '10.0.0.1', 30_080)).toBe('10.244.2.2 from 10.0.0.1');
  const ends: unknown[] = [];
  start(outside.netns, function* (process) {
    const connection = (yield* network.dial(process, '10.0.0.1', 30_080)) as Connection;
    connection.userTimeoutUs = 5 * SECOND;
    kernel.after(SECOND, () => {
      network.setLink(one, two, { isCut: true });
      connection.send({ kind: 'x/word', body: 'word' });
    });
    ends.push(yield* connection.receive());
    return 0;
  });
  kernel.run(kernel.nowUs + 10 * SECOND);
  expect(ends).toEqual(['ETIMEDOUT']);
  // The client can still reach the pod directly, but not through the node port.
  expect(dial(outside.netns, '10.244.2.2')).toBe('10.244.2.2 from 10.0.0.3');
  expect(dial(outside.netns, '10.0.0.1', 30_080)).toBe('ETIMEDOUT 10');
});

test('a retransmitted SYN goes to the same DNAT backend', () => {
  const { a, b, dial, kernel, network, one, outside, serve } = makeLab();
  for (const netns of [a, b]) serve(netns);
  const pods = ['10.244.1.2', '10.244.1.3'];
  one.netns.filter.translations.add(({ port }) =>
    port === 8080 ? { address: pods.shift()!, port: 80 } : undefined,
  );
  network.setLink(one, outside, { isCut: true });
  kernel.after(2 * SECOND, () => network.restoreLink(one, outside));
  expect(dial(outside.netns, '10.0.0.1', 8080)).toBe('10.244.1.2 from 10.0.0.3');
  expect(pods).toEqual(['10.244.1.3']);
});
