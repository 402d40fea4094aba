import { expect, test } from 'vitest';
import { makeMachine, runBash } from './run.ts';

/** Starts a service that prints a klog error and fails, then reads its journal. */
function journalOfFailure(options: string): string {
  const machine = makeMachine({
    '/etc/systemd/system/job.service':
      '[Service]\nType=oneshot\nExecStart=/bin/sh -c "echo E1102 broken >&2; exit 1"\n',
  });
  machine.powerOff();
  machine.boot();
  return runBash(`systemctl start job; journalctl -u job -o cat ${options}`, machine).out;
}

const EXITED = 'job.service: Main process exited, code=exited, status=1/FAILURE\n';
const RESULT = "job.service: Failed with result 'exit-code'.\n";
const FAILED = 'Failed to start job.service.\n';

test.each([
  ['-p err', FAILED],
  ['-p 4', RESULT + FAILED],
  ['--priority=notice', EXITED + RESULT + FAILED],
  ['-p notice..warning', EXITED + RESULT],
  ['-p info..info', 'Starting job.service...\nE1102 broken\n'],
])('journalctl %s prints only the matching entries', (options, out) => {
  expect(journalOfFailure(options)).toBe(out);
});

test('a priority passed to syslog is kept', () => {
  const machine = makeMachine();
  const entry = { unit: undefined, identifier: 'haproxy', pid: 9, message: 'DOWN', priority: 1 };
  machine.journal.write(entry);
  expect(runBash('journalctl -p alert -o cat', machine).out).toBe('DOWN\n');
});

test.each([
  ['8', 'Unknown log level 8\n'],
  ['err..x', 'Failed to parse log level range err..x\n'],
])('journalctl rejects -p %s', (priority, err) => {
  expect(runBash(`journalctl -p ${priority}`)).toEqual({ out: '', err, code: 1 });
});

test.each([
  ['kube*', 'kubelet\n'],
  ['*d.service', 'etcd\n'],
  ['*let', ''],
])('journalctl -u %s matches whole unit names', (pattern, out) => {
  const machine = makeMachine();
  for (const name of ['kubelet', 'etcd']) {
    machine.journal.write({ unit: `${name}.service`, identifier: name, pid: 9, message: name });
  }
  expect(runBash(`journalctl -qo cat -u '${pattern}'`, machine).out).toBe(out);
});
