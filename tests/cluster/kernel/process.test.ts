import { expect, test } from 'vitest';
import {
  after,
  exitStatus,
  makePipe,
  never,
  NullStream,
  SECOND,
  select,
  sleep,
  wait,
  type Task,
} from '../../../labs/cluster/kernel/index.ts';
import { PIPE_CAPACITY } from '../../../labs/cluster/kernel/pipe.ts';
import { makeHosts, spawn } from './bare-lab.ts';

test('events due at the same time run in the order they were added', () => {
  const { kernel } = makeHosts(1);
  const seen: string[] = [];
  kernel.after(20, () => seen.push('late'));
  kernel.after(10, () => seen.push('first'));
  kernel.after(10, () => seen.push('second'));
  const giveUp = kernel.after(10, () => seen.push('never'));
  kernel.after(10, () => seen.push('third'));
  giveUp();
  kernel.run(15);
  expect(seen).toEqual(['first', 'second', 'third']);
  expect(kernel.nowUs).toBe(15);
  kernel.run(100);
  expect(seen.at(-1)).toBe('late');
});

test('when two waits fire together, select picks the first and cancels the other', () => {
  const { kernel, hosts } = makeHosts(1);
  const winners: string[] = [];
  spawn(hosts[0], function* () {
    for (let round = 0; round < 3; round++) {
      const first = yield* select({ a: after(10), b: after(10) });
      winners.push(first.which);
    }
  });
  kernel.run(SECOND);
  expect(winners).toEqual(['a', 'a', 'a']);
  expect(kernel.nextAtUs).toBeUndefined();
});

test('a signal unwinds a waiting process, and its exit status is reported', () => {
  const { kernel, hosts } = makeHosts(1);
  let hasUnwound = false;
  const child = spawn(hosts[0], function* () {
    try {
      yield* wait(never);
    } finally {
      hasUnwound = true;
    }
  });
  let status = -1;
  spawn(hosts[0], function* () {
    status = exitStatus(yield* wait(child.exited));
  });
  kernel.run(SECOND);
  child.signal('SIGTERM');
  kernel.settle();
  expect([hasUnwound, status, child.state]).toEqual([true, 143, 'exited']);
});

test('SIGSTOP pauses a process, SIGCONT resumes it, and SIGKILL works while paused', () => {
  const { kernel, hosts } = makeHosts(1);
  const beats: number[] = [];
  const beating = spawn(hosts[0], function* (process) {
    for (;;) {
      yield* sleep(SECOND);
      beats.push(process.nowUs / SECOND);
    }
  });
  kernel.run(2.5 * SECOND);
  beating.signal('SIGSTOP');
  kernel.run(10 * SECOND);
  expect(beats).toEqual([1, 2]);
  beating.signal('SIGCONT');
  kernel.run(11.5 * SECOND);
  expect(beats).toEqual([1, 2, 10, 11]);
  beating.signal('SIGSTOP');
  beating.signal('SIGKILL');
  expect(beating.exit).toEqual({ code: 137, signal: 'SIGKILL' });
});

test('a signal to a stopped process is delivered on SIGCONT', () => {
  const { hosts } = makeHosts(1);
  const received: string[] = [];
  const [plain, withHandler] = [0, 1].map(() => spawn(hosts[0], () => wait(never)));
  withHandler!.onSignal('SIGTERM', () => received.push('SIGTERM'));
  for (const process of [plain!, withHandler!]) {
    process.signal('SIGSTOP');
    process.signal('SIGTERM');
    expect([process.state, received]).toEqual(['stopped', []]);
    process.signal('SIGCONT');
  }
  expect([plain!.exit?.signal, withHandler!.state, received]).toEqual([
    'SIGTERM',
    'running',
    ['SIGTERM'],
  ]);
});

test('a container’s PID 1 ignores unhandled signals, except SIGKILL', () => {
  const { hosts } = makeHosts(1);
  const first = spawn(hosts[0], () => wait(never));
  first.isContainerInit = true;
  for (const signal of ['SIGTERM', 'SIGINT', 'SIGHUP'] as const) first.signal(signal);
  expect(first.state).toBe('running');
  first.signal('SIGKILL');
  expect(first.exit?.signal).toBe('SIGKILL');
});

test('a full pipe blocks its writer, and a closed one sends it SIGPIPE', () => {
  const { kernel, hosts } = makeHosts(1);
  const { reader, writer } = makePipe();
  const none = new NullStream();
  let written = 0;
  const producer = spawn(
    hosts[0],
    function* (process) {
      for (;;) {
        yield* process.print('x'.repeat(1_000));
        written += 1_000;
      }
    },
    [none, writer, none],
  );
  let read = 0;
  const consumer = spawn(
    hosts[0],
    function* (process) {
      for (;;) {
        yield* sleep(SECOND);
        read += (yield* process.read()).length;
      }
    },
    [reader, none, none],
  );
  kernel.run(0.5 * SECOND);
  expect(written).toBeLessThanOrEqual(PIPE_CAPACITY);
  kernel.run(3.5 * SECOND);
  expect(read).toBe(3 * PIPE_CAPACITY);
  consumer.signal('SIGKILL');
  kernel.settle();
  expect(producer.exit?.signal).toBe('SIGPIPE');
});

test('an orphan is reparented to PID 1, which can’t be killed', () => {
  const { kernel, hosts } = makeHosts(1);
  const init = spawn(hosts[0], () => wait(never));
  init.isInit = true;
  const parent = spawn(hosts[0], () => wait(never));
  const child = hosts[0].spawn({
    program: function* () {
      return yield* wait(never);
    },
    argv: ['child'],
    streams: [],
    parent,
  });
  kernel.settle();
  parent.signal('SIGKILL');
  init.signal('SIGKILL');
  expect([child.parentPid, init.state]).toEqual([1, 'running']);
});

class Written extends NullStream {
  text = '';
  override *write(text: string): Task<undefined> {
    this.text += text;
    return undefined;
  }
}

test('an exception kills only its own process, and prints a panic', () => {
  const { kernel, hosts } = makeHosts(1);
  const errors = new Written();
  const broken = hosts[0].spawn({
    program: function* () {
      yield* sleep(1);
      throw new Error('a bug');
    },
    argv: ['/usr/bin/tool'],
    streams: [errors, errors, errors],
  });
  const other = spawn(hosts[0], () => wait(never));
  kernel.run(SECOND);
  expect([broken.exit?.code, other.state, kernel.panics.length]).toEqual([2, 'running', 1]);
  expect(errors.text).toMatch(/^panic: Error: a bug\n\n.* the lab's tool, /);
});

test('exceptions in cleanup, signal handlers, views and timers are contained', () => {
  const { kernel, hosts } = makeHosts(1);
  const fail = (): never => {
    throw new Error('a bug');
  };
  const untidy = spawn(hosts[0], function* () {
    try {
      return yield* wait(never);
    } finally {
      fail();
    }
  });
  const failingHandler = spawn(hosts[0], () => wait(never));
  const opaque = spawn(hosts[0], () => wait(never));
  kernel.settle();
  failingHandler.onSignal('SIGHUP', fail);
  opaque.view = fail;
  kernel.after(SECOND, fail);
  untidy.signal('SIGKILL');
  failingHandler.signal('SIGHUP');
  expect(opaque.readView()).toBeUndefined();
  kernel.run(2 * SECOND);
  expect([untidy, failingHandler, opaque].map(({ state }) => state)).toEqual([
    'exited',
    'exited',
    'running',
  ]);
  expect(kernel.panics).toHaveLength(4);
});

test('an exception in PID 1 ends only that thread', () => {
  const { kernel, hosts } = makeHosts(1);
  const init = spawn(hosts[0], () => wait(never));
  init.isInit = true;
  const thread = init.go(
    (function* (): Task<void> {
      throw new Error('a bug');
    })(),
  );
  kernel.settle();
  expect([init.state, thread.isDone]).toEqual(['running', true]);
});
