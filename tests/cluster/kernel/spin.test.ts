import { expect, test } from 'vitest';
import { WorkQueue } from '../../../labs/cluster/client/controller/index.ts';
import {
  Channel,
  charge,
  Condition,
  Host,
  Kernel,
  NullStream,
  pace,
  SECOND,
  sleep,
  type Process,
  type Task,
} from '../../../labs/cluster/kernel/index.ts';
import { TURNS_MAX } from '../../../labs/cluster/kernel/spin-watch.ts';
import { openSession } from '../../../labs/host/open-session.ts';
import { findLesson } from '../../../labs/lessons/index.ts';
import { run } from '../../host/records/terminal.ts';

type Body = (process: Process) => Task<unknown>;

/** Enough for any test here, so that an undetected spin fails instead of hanging. */
const STEPS_MAX = 20 * TURNS_MAX;

function spawn(host: Host, name: string, body: Body): Process {
  return host.spawn({
    argv: [`/usr/bin/${name}`],
    streams: [new NullStream()],
    *program(process) {
      yield* body(process);
      return 0;
    },
  });
}

function makeLab() {
  const kernel = new Kernel('spin');
  const host = new Host(kernel, 'box', ['10.0.0.1']);
  host.powerOn();
  const stopped: string[] = [];
  kernel.spins.onStop = (message) => stopped.push(/stopped (.*), because/.exec(message)![1]!);
  return {
    kernel,
    start: (name: string, body: Body): Process => spawn(host, name, body),
    /** Checks that time passes, and returns what was stopped. */
    finish(): string[] {
      expect(kernel.run(SECOND, STEPS_MAX)).toBe(true);
      return stopped;
    },
  };
}

function* requeue(process: Process): Task<never> {
  const queue = new WorkQueue(process);
  for (;;) {
    queue.add('key');
    queue.done(yield* queue.get());
  }
}

function* sleepForNoTime(): Task<never> {
  for (;;) yield* sleep(0);
}

const spinners: Record<string, Body> = {
  'requeues its own work': requeue,
  'sleeps for no time': sleepForNoTime,
  *'reads a closed channel'() {
    const channel = new Channel(1);
    channel.close();
    for (;;) yield* channel.take();
  },
  *'reads past the end of its input'(process) {
    for (;;) yield* process.read();
  },
  *computes() {
    for (;;) charge(1_000);
  },
  *'catches the error'(process) {
    try {
      yield* requeue(process);
    } catch {
      yield* sleep(SECOND);
    }
  },
  *'starts threads that start threads'(process) {
    function* fork(): Task<void> {
      process.go(fork());
      process.go(fork());
    }
    yield* fork();
    yield* sleep(SECOND);
  },
};

test.each(Object.entries(spinners))('a component that %s is stopped and named', (_, body) => {
  const lab = makeLab();
  const spinner = lab.start('spinner', body);
  const other = lab.start('other', () => sleep(SECOND / 2));
  expect(lab.finish()).toEqual(['spinner on box']);
  expect([spinner.exit, other.exit]).toEqual([{ code: 1 }, { code: 0 }]);
  expect(lab.kernel.panics).toHaveLength(1);
});

test('of two components that wake each other, one is stopped, and a listener isn’t', () => {
  const lab = makeLab();
  const heard = new Condition();
  const relay = (from: Channel<number>, to: Channel<number>): Body =>
    function* () {
      for (;;) {
        to.offer((yield* from.take())!);
        heard.notify();
      }
    };
  const ping = new Channel<number>(1);
  const pong = new Channel<number>(1);
  ping.offer(1);
  lab.start('listener', function* () {
    for (;;) yield heard;
  });
  lab.start('player', relay(ping, pong));
  lab.start('player', relay(pong, ping));
  expect(lab.finish()).toEqual(['player on box']);
});

test('several spinners are all stopped, but PID 1 loses only the thread', () => {
  const lab = makeLab();
  const init = lab.start('init', sleepForNoTime);
  init.isInit = true;
  lab.start('spinner', sleepForNoTime);
  expect(lab.finish().toSorted()).toEqual(['a thread of init on box', 'spinner on box']);
  expect(init.state).toBe('running');
});

test('a timer that sets itself again is dropped', () => {
  const lab = makeLab();
  const again = (): void => void lab.kernel.after(0, again);
  again();
  expect(lab.finish()).toEqual(['a timer']);
});

test('a spin ends at the same step, however the run is sliced', () => {
  const stepsOf = (slice: number): number => {
    const { kernel, start } = makeLab();
    start('spinner', sleepForNoTime);
    while (!kernel.run(SECOND, slice) && kernel.steps < STEPS_MAX);
    return kernel.steps;
  };
  expect(stepsOf(7)).toBe(stepsOf(STEPS_MAX));
});

test('bursts that end are left alone: a full work queue, and a command’s output', () => {
  const lab = makeLab();
  lab.start('controller', function* (process) {
    const queue = new WorkQueue(process);
    for (let key = 0; key < 30_000; key++) queue.add(String(key));
    while (queue.length > 0) queue.done(yield* queue.get());
  });
  const lines = new Channel<number>(1);
  lab.start('relay', function* () {
    while ((yield* lines.take()) !== undefined);
  });
  const command = lab.start('command', function* () {
    for (let line = 0; line < 3 * TURNS_MAX; line++) {
      yield* pace(1);
      yield* lines.put(line);
    }
  });
  command.meter();
  expect(lab.finish()).toEqual([]);
  expect(command.exit).toEqual({ code: 0 });
});

test('the reader’s terminal names the component, and the lab goes on', async () => {
  const session = await openSession({ lesson: findLesson('playground/etcd-1')! });
  const { kernel, machines } = session.cluster;
  const processes = [...machines.get('etcd-1')!.processes.values()];
  const etcd = processes.find(({ name }) => name === 'etcd')!;
  kernel.after(SECOND, () => etcd.go(requeue(etcd)));
  expect(run(session, 'sleep 20')).toContain('The lab stopped etcd on etcd-1, because');
  expect(run(session, 'etcdctl put key value')).toContain('OK');
  kernel.panics.length = 0;
});
