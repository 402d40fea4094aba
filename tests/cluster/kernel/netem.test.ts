import { expect, test } from 'vitest';
import {
  LAN,
  Listener,
  MILLISECOND,
  SECOND,
  sleep,
  type Host,
} from '../../../labs/cluster/kernel/index.ts';
import { makeHosts, spawn } from './bare-lab.ts';

/**
 * Sends 200 packets and returns their latencies. netem is on the sender, or on the receiver if
 * `isBack` is set.
 */
function latenciesOf(netem: { delayUs: number; jitterUs: number; loss: number }, isBack = false) {
  const { kernel, hosts } = makeHosts(2);
  const [from, to] = isBack ? [hosts[1], hosts[0]] : hosts;
  hosts[0].netem = netem;
  const flights: number[] = [];
  spawn(from, function* () {
    for (let at = 0; at < 200; at++) {
      const sentUs = kernel.nowUs;
      kernel.network.transmit(from.netns, to.netns, () => flights.push(kernel.nowUs - sentUs));
    }
  });
  kernel.run(10 * SECOND);
  return flights;
}

const none = { delayUs: 0, jitterUs: 0, loss: 0 };

test('delay applies to outgoing packets only', () => {
  const delay = { ...none, delayUs: 100 * MILLISECOND };
  expect(Math.min(...latenciesOf(delay))).toBeGreaterThanOrEqual(100 * MILLISECOND + LAN.latencyUs);
  expect(Math.max(...latenciesOf(delay))).toBeLessThan(101 * MILLISECOND);
  expect(Math.max(...latenciesOf(delay, true))).toBeLessThan(MILLISECOND);
});

test('jitter makes packets both faster and slower than the base delay', () => {
  const flights = latenciesOf({ ...none, delayUs: 100 * MILLISECOND, jitterUs: 20 * MILLISECOND });
  expect(Math.min(...flights)).toBeGreaterThan(80 * MILLISECOND);
  expect(Math.min(...flights)).toBeLessThan(85 * MILLISECOND);
  expect(Math.max(...flights)).toBeGreaterThan(115 * MILLISECOND);
  expect(Math.max(...flights)).toBeLessThan(121 * MILLISECOND);
});

test('loss drops the configured share of outgoing packets only', () => {
  expect(latenciesOf({ ...none, loss: 0.3 }).length).toBeGreaterThan(115);
  expect(latenciesOf({ ...none, loss: 0.3 }).length).toBeLessThan(165);
  expect(latenciesOf({ ...none, loss: 0.3 }, true)).toHaveLength(200);
});

test('netem doesn’t affect loopback, and is cleared by a power cycle', () => {
  const { kernel, hosts } = makeHosts(2);
  const [host, other] = hosts;
  host.netem = { ...none, delayUs: SECOND };
  expect(kernel.network.link(host, host).latencyUs).toBeLessThan(MILLISECOND);
  expect(kernel.network.link(host, other).latencyUs).toBeGreaterThan(SECOND);
  host.powerOff();
  host.powerOn();
  expect(kernel.network.link(host, other)).toEqual(LAN);
});

test('restoring a link resets all of its settings', () => {
  const { kernel, hosts } = makeHosts(2);
  const [host, other] = hosts;
  const { network } = kernel;
  network.setLink(host, other, { isCut: true, loss: 0.5 });
  network.setLink(host, other, { latencyUs: SECOND });
  expect(network.link(host, other)).toMatchObject({ isCut: true, loss: 0.5, latencyUs: SECOND });
  network.restoreLink(host, other);
  expect(network.link(host, other)).toEqual(LAN);
});

test('INPUT and OUTPUT rules drop only the matching traffic', () => {
  const { kernel, hosts } = makeHosts(3);
  const [host, other] = hosts;
  const third = hosts[2]!;
  const isCut = (from: Host, to: Host) => kernel.network.link(from, to).isCut;
  const range = { address: other.addresses[0]!, prefixLength: 32 };
  host.netns.filter.rules.INPUT.push({ source: range, verdict: 'DROP' });
  expect([isCut(other, host), isCut(host, other), isCut(third, host)]).toEqual([
    true,
    false,
    false,
  ]);
  host.netns.filter.rules.OUTPUT.push({
    destination: { ...range, prefixLength: 24 },
    verdict: 'DROP',
  });
  expect([isCut(host, other), isCut(host, third), isCut(host, host)]).toEqual([true, true, false]);
  host.netns.filter.rules.INPUT.unshift({ verdict: 'ACCEPT' });
  expect(isCut(other, host)).toBe(false);
  host.netns.filter.clear();
  expect(isCut(host, other)).toBe(false);
});

test('fast retransmit recovers from loss without waiting for the timer', () => {
  const { kernel, hosts } = makeHosts(2);
  kernel.network.setLink(hosts[0], hosts[1], { loss: 0.3 });
  const late: number[] = [];
  spawn(hosts[1], function* (process) {
    const listener = Listener.open(process, 80);
    if (listener === 'EADDRINUSE') return;
    const connection = yield* listener.accept();
    for (let at = 0; at < 400; at++) {
      const message = yield* connection!.receive();
      if (typeof message === 'string') return;
      late.push(kernel.nowUs - (message.body as number));
    }
  });
  spawn(hosts[0], function* (process) {
    const connection = yield* kernel.network.dial(process, '10.0.0.2', 80);
    if (typeof connection === 'string') return;
    for (let at = 0; at < 400; at++) {
      connection.send({ kind: 'test', body: kernel.nowUs });
      yield* sleep(MILLISECOND);
    }
    yield* sleep(10 * SECOND);
  });
  kernel.run(20 * SECOND);
  expect(late).toHaveLength(400);
  const typical = late.toSorted((a, b) => a - b)[390]!;
  // TCP's retransmission timer would have taken 200 ms.
  expect(typical).toBeLessThan(20 * MILLISECOND);
});
