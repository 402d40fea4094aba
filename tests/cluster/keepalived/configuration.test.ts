import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { keepalivedPrograms } from '../../../labs/cluster/keepalived/index.ts';
import { Kernel, NullStream, SECOND, Stream } from '../../../labs/cluster/kernel/index.ts';
import { Machine } from '../../../labs/cluster/machine/index.ts';
import { coreutilsPrograms } from '../../../labs/shell/coreutils/index.ts';
import { psmiscPrograms } from '../../../labs/shell/psmisc/index.ts';

/** keepalived 2.2.7's output for an edited file. Each change is a pattern and its replacement. */
interface Recorded {
  readonly changes: readonly [string, string][];
  readonly code: number;
  readonly stderr: readonly string[];
}

const recorded = JSON.parse(
  readFileSync(
    new URL('../balancer/recorded/keepalived-wrong-files.json', import.meta.url),
    'utf8',
  ),
) as Recorded[];

/** The file that the recordings were made with. */
const good = `! /etc/keepalived/keepalived.conf
! Configuration File for keepalived
global_defs {
    router_id LVS_DEVEL
    script_user root
    enable_script_security
}

vrrp_script check_haproxy {
    script "/usr/bin/killall -0 haproxy"
    interval 3
    weight -2
    fall 10
    rise 2
}

vrrp_instance VI_1 {
    state MASTER
    interface eth0
    virtual_router_id 51
    priority 101
    authentication {
        auth_type PASS
        auth_pass 42
    }
    virtual_ipaddress {
        192.0.2.100
    }
    track_script {
        check_haproxy
    }
}
`;

class Collector extends Stream {
  text = '';
  override *write(text: string) {
    this.text += text;
    return undefined;
  }
}

/** Runs `keepalived` in a directory where wrong.conf contains `text`. */
function run(text: string, argv: readonly string[]) {
  const kernel = new Kernel('configuration');
  const machine = new Machine(kernel, {
    name: 'lb-1',
    addresses: ['192.0.2.2'],
    programs: new Map([...keepalivedPrograms, ...psmiscPrograms, ...coreutilsPrograms]),
    files: { '/etc/keepalived/wrong.conf': text },
  });
  machine.boot();
  const [stdout, stderr] = [new Collector(), new Collector()];
  const process = machine.spawn({
    program: keepalivedPrograms.get('/usr/sbin/keepalived')!,
    argv: ['keepalived', ...argv],
    cwd: '/etc/keepalived',
    streams: [new NullStream(), stdout, stderr],
  });
  kernel.run(SECOND);
  expect(kernel.panics).toEqual([]);
  const output = stderr.text.split('\n').slice(0, -1);
  return { code: process.exit?.code, stdout: stdout.text, stderr: output };
}

/**
 * Mimics the Python `re.sub` call that made the recordings. It used `re.M`, except for patterns
 * that start with `(?s)` or end with `$`.
 */
function change(text: string, [from, to]: readonly [string, string]): string {
  const isWhole = from.startsWith('(?s)');
  const flags = isWhole ? 's' : from.endsWith('$') ? '' : 'm';
  const pattern = isWhole ? from.slice(4) : from.replace(/^\\n\$$/, '\\n$');
  return text.replace(new RegExp(pattern, flags), () => to);
}

test.each(recorded.map((it) => ({ ...it, what: it.changes.map(([, to]) => to).join() })))(
  'matches the real keepalived’s output for $what',
  ({ changes, code, stderr }) => {
    const text = changes.reduce(change, good);
    const result = run(text, ['-t', '-f', 'wrong.conf']);
    const real = result.stderr.filter((line) => !/This lab does not model .*: ignored$/.test(line));
    expect({ ...result, stderr: real }).toEqual({ code, stdout: '', stderr });
  },
);

test('reports a missing file and bad options, and prints its version', () => {
  const output = (...argv: string[]) => {
    const { code, stderr } = run(good, argv);
    return [code, ...stderr];
  };
  expect(output('--config-test', '--use-file=nope.conf')).toEqual([
    0,
    "Config files missing 'nope.conf'.",
  ]);
  expect(output('--bogus')).toEqual([1, 'Unknown option --bogus']);
  expect(output('-Z')).toEqual([1, 'Unknown option -Z']);
  expect(output('-f')).toEqual([1, 'Missing parameter for option -f']);
  expect(output('-v').slice(0, 2)).toEqual([0, 'Keepalived v2.2.7 (01/16,2022)']);
});

test.each([
  ['router_id LVS_DEVEL', 'smtp_server 192.0.2.9', 'smtp_server'],
  [
    'router_id LVS_DEVEL',
    'vrrp_lower_prio_no_advert false',
    '"false" after vrrp_lower_prio_no_advert',
  ],
  ['priority 101', 'notify_master /bin/true', 'notify_master'],
  ['priority 101', 'virtual_routes {\n192.0.2.0/24 dev eth0\n}', 'virtual_routes'],
  ['192.0.2.100', '192.0.2.101 label eth0:1', "an address's label"],
  ['File for keepalived', 'virtual_server 192.0.2.100 443 {\nlb_kind DR\n}', 'virtual_server'],
])('after "%s", %j passes the test with one notice', (before, line, what) => {
  const { code, stderr } = run(good.replace(before, `$&\n${line}`), ['-t', '-f', 'wrong.conf']);
  const messages = stderr.map((message) => message.replace(/^\(.*?Line \d+\) /, ''));
  expect(messages).toEqual([`This lab does not model ${what}: ignored`]);
  expect(code).toBe(0);
});

test('a simulated configuration causes no notice, unlike an option without effect', () => {
  expect(run(good, ['-t', '-f', 'wrong.conf']).stderr).toEqual([]);
  expect(run(good, ['-t', '-R', '-f', 'wrong.conf']).stderr).toEqual([
    'This lab does not model --dont-respawn: ignored',
  ]);
});
