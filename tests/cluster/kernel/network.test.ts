import { expect, test } from 'vitest';
import {
  type Connection,
  generations,
  Listener,
  MILLISECOND,
  SECOND,
  wait,
  type Host,
  type Process,
  type Task,
} from '../../../labs/cluster/kernel/index.ts';
import { makeHosts, spawn } from './bare-lab.ts';

/** Starts a server on port 80 that records everything it receives in `got`. */
function listen(host: Host, got: unknown[]): Process {
  return spawn(host, function* (process) {
    const listener = Listener.open(process, 80);
    if (listener === 'EADDRINUSE') return;
    for (;;) {
      const connection = yield* listener.accept();
      if (connection === undefined) return;
      process.go(noteAll(connection, got));
    }
  });
}

function* noteAll(connection: Connection, got: unknown[]): Task<void> {
  for (;;) {
    const message = yield* connection.receive();
    got.push(typeof message === 'string' ? message : message.body);
    if (typeof message === 'string') return;
  }
}

/** Dials port 80, by default on the second host. The result gets the outcome and its time. */
function dial(from: Host, timeoutUs?: number, address = '10.0.0.2') {
  const result: { value?: unknown; atUs?: number; connection?: Connection; process?: Process } = {};
  result.process = spawn(from, function* (process) {
    const value = yield* process.kernel.network.dial(process, address, 80, timeoutUs);
    result.value = value;
    result.atUs = process.nowUs;
    if (typeof value === 'string') return;
    result.connection = value;
    yield* wait({ arm: () => () => undefined });
  });
  return result;
}

test('dialing a dead process is refused, and dialing a dead host times out', () => {
  const { kernel, hosts } = makeHosts(2);
  const server = listen(hosts[1], []);
  kernel.run(SECOND);
  server.signal('SIGKILL');
  const refused = dial(hosts[0], 5 * SECOND);
  kernel.run(2 * SECOND);
  expect(refused.value).toBe('ECONNREFUSED');
  expect(refused.atUs).toBeLessThan(1.01 * SECOND);
  hosts[1].powerOff();
  const silent = dial(hosts[0], 5 * SECOND);
  kernel.run(20 * SECOND);
  expect([silent.value, silent.atUs]).toEqual(['ETIMEDOUT', 7 * SECOND]);
});

test('an unassigned IP is unreachable after 3 s, unless the dial times out first', () => {
  const { kernel, hosts } = makeHosts(2);
  const patient = dial(hosts[0], undefined, '10.0.0.99');
  const shortDial = dial(hosts[0], 2 * SECOND, '10.0.0.99');
  kernel.run(5 * SECOND);
  expect([patient.value, patient.atUs]).toEqual(['EHOSTUNREACH', 3 * SECOND]);
  expect([shortDial.value, shortDial.atUs]).toEqual(['ETIMEDOUT', 2 * SECOND]);
});

test('data sent during a partition arrives afterwards, in order and once', () => {
  const { kernel, hosts } = makeHosts(2);
  const got: unknown[] = [];
  listen(hosts[1], got);
  const { network } = kernel;
  const client = dial(hosts[0]);
  kernel.run(SECOND);
  client.connection!.send({ kind: 'x/0', body: 0 });
  network.setLink(hosts[0], hosts[1], { isCut: true });
  for (let body = 1; body <= 3; body++) client.connection!.send({ kind: `x/${body}`, body });
  kernel.run(3 * SECOND);
  expect(got).toEqual([0]);
  network.setLink(hosts[0], hosts[1], { isCut: false });
  client.connection!.send({ kind: 'x/4', body: 4 });
  kernel.run(8 * SECOND);
  expect(got).toEqual([0, 1, 2, 3, 4]);
});

/** Opens a connection, and then drops everything that the server sends. */
function withoutAcks(fault: 'rule' | 'cut' | 'loss', generation = generations.length) {
  const { kernel, hosts } = makeHosts(2);
  kernel.settings = generations[generation - 1]!;
  const got: unknown[] = [];
  listen(hosts[1], got);
  const client = dial(hosts[0]);
  kernel.run(SECOND);
  const { filter } = hosts[0].netns;
  if (fault === 'rule') filter.rules.INPUT.push({ tcp: { source: 80 }, verdict: 'DROP' });
  else kernel.network.setLink(hosts[1], hosts[0], fault === 'cut' ? { isCut: true } : { loss: 1 });
  const repair = (): void => {
    filter.clear();
    kernel.network.restoreLink(hosts[1], hosts[0]);
  };
  return { kernel, got, repair, connection: client.connection! };
}

// Behind such a rule, Linux delivered 10 of 20 writes made 1 ms apart, and 1 of 20 made 1 s apart.
test.each([
  [7, 'rule', 1, 10],
  [7, 'rule', 1000, 1],
  [7, 'cut', 1000, 1],
  [7, 'loss', 1000, 1],
  [6, 'rule', 1000, 20],
] as const)(
  'generation %i, with a %s on the return path: of 20 writes %i ms apart, %i arrive before the fix',
  (generation, fault, gapMs, count) => {
    const { connection, got, kernel, repair } = withoutAcks(fault, generation);
    const bodies = Array.from({ length: 20 }, (_, at) => at);
    for (const body of bodies) {
      connection.send({ kind: 'x/n', body });
      kernel.run(kernel.nowUs + gapMs * MILLISECOND);
    }
    kernel.run(30 * SECOND);
    expect(got).toEqual(bodies.slice(0, count));
    repair();
    kernel.run(60 * SECOND);
    expect(got).toEqual(bodies);
  },
);

test('a message that arrives but is never acknowledged times the connection out', () => {
  const { connection, got, kernel } = withoutAcks('rule');
  connection.userTimeoutUs = 10 * SECOND;
  connection.send({ kind: 'x/n', body: 1 });
  kernel.run(11 * SECOND);
  expect([got, connection.ended]).toEqual([[1], 'ETIMEDOUT']);
});

test('a connection closes when data stays unacknowledged for its user timeout', () => {
  const { kernel, hosts } = makeHosts(2);
  listen(hosts[1], []);
  const client = dial(hosts[0]);
  kernel.run(SECOND);
  const connection = client.connection!;
  connection.userTimeoutUs = 10 * SECOND;
  hosts[1].powerOff();
  const sentUs = kernel.nowUs;
  connection.send({ kind: 'test', body: 1 });
  kernel.run(sentUs + 10 * SECOND - 1);
  expect(connection.ended).toBeUndefined();
  kernel.run(sentUs + 10 * SECOND);
  expect(connection.ended).toBe('ETIMEDOUT');
});

test('all messages arrive in order when half the packets are lost', () => {
  const { kernel, hosts } = makeHosts(2);
  const got: unknown[] = [];
  listen(hosts[1], got);
  const client = dial(hosts[0]);
  kernel.run(SECOND);
  kernel.network.setLink(hosts[0], hosts[1], { loss: 0.5 });
  for (let body = 0; body < 50; body++) client.connection!.send({ kind: 'x/n', body });
  kernel.run(2_000 * SECOND);
  expect(got).toEqual(Array.from({ length: 50 }, (_, at) => at));
});

test('a lost message is retransmitted as soon as a later one arrives', () => {
  const { kernel, hosts } = makeHosts(2);
  const got: unknown[] = [];
  listen(hosts[1], got);
  const client = dial(hosts[0]);
  kernel.run(SECOND);
  kernel.network.setLink(hosts[0], hosts[1], { loss: 0.3 });
  const late: number[] = [];
  for (let body = 0; body < 200; body++) {
    client.connection!.send({ kind: 'x/n', body });
    kernel.run(kernel.nowUs + 50 * MILLISECOND);
    late.push(body + 1 - got.length);
  }
  kernel.run(kernel.nowUs + 10 * SECOND);
  expect(got).toEqual(Array.from({ length: 200 }, (_, at) => at));
  // Without fast retransmit, each loss would hold up four messages and the delays would add up.
  expect(late.filter((count) => count === 0).length).toBeGreaterThan(120);
  expect(Math.max(...late)).toBeLessThan(10);
});

test('after a partition, data waits for the retransmission timer', () => {
  const { kernel, hosts } = makeHosts(2);
  const got: unknown[] = [];
  listen(hosts[1], got);
  const client = dial(hosts[0]);
  kernel.run(SECOND);
  kernel.network.setLink(hosts[0], hosts[1], { isCut: true });
  client.connection!.send({ kind: 'x/n', body: 1 });
  client.connection!.send({ kind: 'x/n', body: 2 });
  kernel.run(kernel.nowUs + 300 * MILLISECOND);
  kernel.network.restoreLink(hosts[0], hosts[1]);
  kernel.run(kernel.nowUs + 200 * MILLISECOND);
  expect(got).toEqual([]);
  kernel.run(kernel.nowUs + 200 * MILLISECOND);
  expect(got).toEqual([1, 2]);
});

test('a killed process closes its connections, and a rebooted host resets them', () => {
  const { kernel, hosts } = makeHosts(2);
  const got: unknown[] = [];
  listen(hosts[1], got);
  const first = dial(hosts[0]);
  const second = dial(hosts[0]);
  kernel.run(SECOND);
  first.process!.signal('SIGKILL');
  kernel.run(2 * SECOND);
  expect(got).toEqual(['EOF']);
  hosts[1].powerOff();
  kernel.run(3 * SECOND);
  expect(second.connection!.isOver).toBe(false);
  hosts[1].powerOn();
  second.connection!.send({ kind: 'x/late', body: 'late' });
  kernel.run(4 * SECOND);
  expect(second.connection!.ended).toBe('ECONNRESET');
  expect(got).toEqual(['EOF']);
});

test('a connection handed to another process closes when that process exits', () => {
  const { kernel, hosts } = makeHosts(2);
  const got: unknown[] = [];
  listen(hosts[1], got);
  const client = dial(hosts[0]);
  const newOwner = spawn(hosts[0], () => wait({ arm: () => () => undefined }));
  kernel.run(SECOND);
  client.connection!.handTo(newOwner);
  client.process!.signal('SIGKILL');
  kernel.run(2 * SECOND);
  expect(got).toEqual([]);
  newOwner.signal('SIGKILL');
  kernel.run(3 * SECOND);
  expect(got).toEqual(['EOF']);
});

test('the trace is the same for the same seed, and differs for another', () => {
  const hashOf = (seed: string): string => {
    const { kernel, hosts } = makeHosts(2, seed);
    listen(hosts[1], []);
    const client = dial(hosts[0]);
    kernel.run(SECOND);
    for (let body = 0; body < 20; body++) client.connection!.send({ kind: 'x/n', body });
    hosts[1].powerOff();
    kernel.run(60 * SECOND);
    return kernel.trace.hash;
  };
  expect(hashOf('a')).toBe(hashOf('a'));
  expect(hashOf('a')).not.toBe(hashOf('b'));
});

test('a handler gets messages at once, or on SIGCONT if stopped, but not after a crash', () => {
  const { kernel, hosts } = makeHosts(2);
  const got: unknown[] = [];
  const server = spawn(hosts[1], function* (process) {
    const listener = Listener.open(process, 80);
    if (listener === 'EADDRINUSE') return;
    const connection = yield* listener.accept();
    connection!.handle({
      take: ({ body }) => {
        if (body === 'poison') throw new Error('bad message');
        got.push(body);
      },
      ended: (why) => got.push(why),
    });
    yield* wait({ arm: () => () => undefined });
  });
  kernel.run(SECOND);
  const client = dial(hosts[0]);
  kernel.run(2 * SECOND);
  const say = (body: unknown): void => {
    client.connection!.send({ kind: 'word', body });
    kernel.run(kernel.nowUs + SECOND);
  };
  say(1);
  server.signal('SIGSTOP');
  say(2);
  say(3);
  expect(got).toEqual([1]);
  server.signal('SIGCONT');
  expect(got).toEqual([1, 2, 3]);
  say('poison');
  say(4);
  expect(got).toEqual([1, 2, 3]);
  expect(kernel.panics).toHaveLength(1);
  expect(server.state).toBe('exited');
});

test('a reset never overtakes the data that was sent before it', () => {
  const { kernel, hosts } = makeHosts(2);
  const got: unknown[] = [];
  listen(hosts[1], got);
  const client = dial(hosts[0]);
  kernel.run(SECOND);
  const connection = client.connection!;
  kernel.network.setLink(hosts[0], hosts[1], { latencyUs: 50 * MILLISECOND });
  connection.send({ kind: 'x/last', body: 'last' });
  connection.close();
  kernel.network.setLink(hosts[0], hosts[1], { latencyUs: MILLISECOND });
  connection.peer!.send({ kind: 'x/late', body: 'late' });
  kernel.run(2 * SECOND);
  expect(got).toEqual(['last', 'EOF']);
});

test('a dropped packet is counted by the rule that dropped it, and by no later one', () => {
  const { kernel, hosts } = makeHosts(2);
  const [sender, receiver] = [hosts[0].netns.filter, hosts[1].netns.filter];
  const [inbound, outbound] = [{ verdict: 'DROP' }, { verdict: 'DROP' }] as const;
  const sendSyn = () => {
    dial(hosts[0], 100 * MILLISECOND);
    kernel.run(kernel.nowUs + SECOND);
  };
  receiver.rules.INPUT.push(inbound, { verdict: 'DROP' });
  sendSyn();
  sender.rules.OUTPUT.push(outbound);
  sendSyn();
  // Looking at a link, as the diagram does, sends nothing.
  kernel.network.link(hosts[0], hosts[1]);
  expect([...receiver.counters.values()]).toEqual([{ packets: 1, bytes: 60 }]);
  expect(receiver.counters.has(inbound)).toBe(true);
  expect(sender.counters.get(outbound)).toEqual({ packets: 1, bytes: 60 });
});
