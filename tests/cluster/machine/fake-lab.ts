import {
  Condition,
  Kernel,
  sleep,
  wait,
  type Program,
} from '../../../labs/cluster/kernel/index.ts';
import { Machine, machineOf } from '../../../labs/cluster/machine/index.ts';

/** A well-behaved daemon: ready after 10 ms, and exits 50 ms after SIGTERM. */
const daemon: Program = function* (process) {
  const asked = new Condition();
  process.onSignal('SIGTERM', () => asked.notify());
  yield* sleep(10_000);
  machineOf(process).systemd.notifyReady(process);
  yield* process.print('ready to serve\n');
  yield* wait(asked.changed);
  yield* sleep(50_000);
  return 0;
};

/** Prints an error and exits with 1. */
const broken: Program = function* (process) {
  yield* process.warn('cannot go on\n');
  return 1;
};

/** Ignores SIGTERM. */
const stubborn: Program = function* (process) {
  process.onSignal('SIGTERM', 'ignore');
  for (;;) yield* sleep(1_000_000);
};

/** Echoes its input with a `> ` prefix. */
const echoLines: Program = function* (process) {
  for (let text = yield* process.read(); text !== ''; text = yield* process.read()) {
    yield* process.print(`> ${text}`);
  }
  return 0;
};

export const fakePrograms = new Map<string, Program>([
  ['/usr/bin/daemon', daemon],
  ['/usr/bin/broken', broken],
  ['/usr/bin/stubborn', stubborn],
  ['/bin/bash', echoLines],
]);

/** Builds a unit file. `lines` is added to its [Service] section. */
export function unit(execStart: string, lines = ''): string {
  return `[Unit]\nDescription=A test\n[Service]\nExecStart=${execStart}\n${lines}
[Install]\nWantedBy=multi-user.target\n`;
}

/** Creates a powered-off host with the given units enabled. */
export function makeMachine(units: Readonly<Record<string, string>>, kernel = new Kernel('test')) {
  const folder = '/etc/systemd/system';
  const files: Record<string, string> = {};
  for (const [name, text] of Object.entries(units)) {
    files[`${folder}/${name}.service`] = text;
    files[`${folder}/multi-user.target.wants/${name}.service`] = '';
  }
  const machine = new Machine(kernel, {
    name: 'box',
    addresses: ['10.0.0.1'],
    programs: fakePrograms,
    files,
  });
  return { kernel, machine };
}

/** Returns the journal as lines such as `systemd: Started …`, optionally for one unit. */
export function journalLines(machine: Machine, unitName?: string): string[] {
  return machine.journal
    .since()
    .filter(({ unit: of }) => unitName === undefined || of === unitName)
    .map(({ identifier, message }) => `${identifier}: ${message}`);
}
