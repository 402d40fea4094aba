import { expect, test } from 'vitest';
import { makeMachine, runBash } from './run.ts';

/* Scripts count processes by piping these forms to `wc -l`, so none may print a header. */
test.each([
  'ps -C sleep --no-header',
  'ps -C sleep --no-headers',
  'ps -C sleep --noheading',
  'ps --no-header --pid $!',
  'ps --no-header --ppid=$$ | grep sleep',
])('`%s` prints one line for one process', (line) => {
  expect(runBash(`sleep 9 & ${line} | wc -l`)).toMatchObject({ out: '1\n', err: '' });
});

test('ps distinguishes unknown options from unsupported ones', () => {
  expect(runBash('ps --frob').err).toMatch(/^error: unknown gnu long option\n/);
  expect(runBash('ps --forest').err).toMatch(/^error: --forest is not part of this lab\n/);
});

test.each([
  ['--sort=args', '789'],
  ['--sort -pid', '879'],
  ['--sort=etime', '879'],
  ['--sort=-%mem,-args', '987'],
])('ps %s lists processes in the requested order', (option, order) => {
  const start = 'for n in 9 7 8; do sleep $n & sleep 1; done';
  expect(runBash(`${start}; ps -C sleep -o args= ${option} | tr -dc 0-9`).out).toBe(order);
});

test.each([
  ['--sort=frob', 'unknown sort specifier'],
  ['--sort', 'long sort specification must follow --sort'],
  ['--sort=pid --sort=ppid', 'multiple sort options'],
])('ps rejects %s', (options, error) => {
  expect(runBash(`ps ${options}`).err.split('\n')[0]).toBe(`error: ${error}`);
});

test('reboot --help and an invalid poweroff option leave the host running', () => {
  const machine = makeMachine();
  machine.powerOff();
  machine.boot();
  expect(runBash('/usr/sbin/reboot --help', machine).out).toMatch(/^reboot \[OPTIONS/);
  expect(runBash('/usr/sbin/poweroff --now', machine).err).toMatch(/unrecognized option '--now'/);
  expect(machine.bootCount).toBe(2);
  expect(machine.isOn).toBe(true);
  runBash('/usr/sbin/reboot -f', machine);
  expect(machine.bootCount).toBe(3);
});
