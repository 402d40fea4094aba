import { expect, test } from 'vitest';
import { makeMachine, runBash } from './run.ts';

const UNIT = '/etc/systemd/system/job.service';

function run(settings: string, line: string, files: Readonly<Record<string, string>> = {}) {
  const machine = makeMachine({ [UNIT]: `[Service]\n${settings}\n`, ...files });
  machine.powerOff();
  machine.boot();
  return runBash(line, machine);
}

const oneshot = 'Type=oneshot\nExecStart=/bin/sh -c "sleep 2; echo ran >> /srv/log"';

test('start waits for a oneshot service to finish', () => {
  const { out } = run(oneshot, 'systemctl start job && cat log; systemctl is-active job');
  expect(out).toBe('ran\ninactive\n');
});

test('start fails if a oneshot service does', () => {
  expect(run('Type=oneshot\nExecStart=/bin/sh -c "exit 1"', 'systemctl start job').code).toBe(1);
});

test('with RemainAfterExit, a oneshot service reruns only on restart', () => {
  const { out } = run(
    `${oneshot}\nRemainAfterExit=yes`,
    'for verb in start start restart; do systemctl $verb job; done; cat log; ' +
      'systemctl status job | grep -o "active (exited)"; ' +
      'systemctl stop job; systemctl is-active job',
  );
  expect(out).toBe('ran\nran\nactive (exited)\ninactive\n');
});

test('revert removes drop-ins, and keeps a unit that has no packaged version', () => {
  const { out, err } = run(oneshot, 'systemctl revert job; systemctl start job; cat log', {
    [`${UNIT}.d/a.conf`]: '[Service]\nExecStart=\nExecStart=/missing\n',
  });
  expect(err).toBe(`Removed "${UNIT}.d/a.conf".\nRemoved "${UNIT}.d".\n`);
  expect(out).toBe('ran\n');
});

test('show adds up repeated -p options, and names a property that the lab lacks', () => {
  expect(run(oneshot, 'systemctl show job -p Type -p Id,LimitNOFILE')).toEqual({
    out: 'Type=oneshot\nId=job.service\n',
    err: 'systemctl: the property LimitNOFILE of job.service is not simulated in this lab\n',
    code: 0,
  });
});

test.each(['show', "list-units 'j*'"])('systemctl %s says that it is not simulated', (words) => {
  expect(run(oneshot, `systemctl ${words}`).err).toContain('is not simulated in this lab');
});
