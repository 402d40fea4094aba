import { spawnSync, type SpawnSyncReturns } from 'node:child_process';
import { expect, test } from 'vitest';
import { sampled } from '../../sampling.ts';

function pipe(...lines: string[]): SpawnSyncReturns<string> {
  const args = ['labs/host/node/node.ts', 'playground/etcd-3'];
  return spawnSync(process.execPath, args, { input: lines.join('\n'), encoding: 'utf8' });
}

test('runs every line, prints plain text, and exits with the last status', () => {
  const { status, stderr, stdout } = pipe(
    'ssh etcd-1 hostname',
    'ssh etcd-2',
    'systemctl status etcd',
    'cat <<END | wc -l',
    'a',
    '',
    'END',
    "read -p 'Name: ' name",
    'Ada',
    'echo "hello $name on $(hostname)"',
    'exit',
    'ls /none',
    '# The status stays.',
  );
  expect(stdout).toContain('# ssh etcd-1 hostname\netcd-1\nroot@workstation:~# ssh etcd-2\n');
  expect(stdout).toMatch(/Active: active[^]*\nEND\n2\n[^]*\nhello Ada on etcd-2\n/);
  expect(stdout).toMatch(/root@workstation:~# ls \/none\nls: cannot access .*\n$/);
  expect(stdout).not.toMatch(/(?![\n\t])\p{Cc}/u);
  expect({ status, stderr }).toEqual({ status: 2, stderr: '' });
});

test('controls take their turn between the commands', () => {
  const { status, stdout } = pipe(
    'ssh etcd-1 true && echo up',
    '\u001doff etcd-1',
    '\u001dskip 30',
    'why etcd-1',
    'false',
    'true\r\n',
  );
  expect(stdout).toMatch(/\nup\n[^]*lab> skip 30\n[^]*etcd-1 is powered off[^]*# false\n/);
  expect(stdout).toMatch(/\n  Cause: .* powered off etcd-1\.\n  Checked: .*\n.*# false\n/);
  expect(status).toBe(0);
});

const endings: [lines: string[], code: number, message: RegExp][] = [
  [[], 0, /^$/],
  [['false || exit 3', 'echo $((6 * 7))'], 3, /^$/],
  [['true', 'echo "open'], 2, /ended in the middle of a command: echo "open/],
  [['etcdctl watch a', 'echo $((6 * 7))'], 124, /`etcdctl watch a` didn’t end within 10/],
];

// The last one waits for a timeout.
test.each(sampled(endings, { ci: 3 }))('%j exits with %i', (lines, code, message) => {
  const { status, stderr, stdout } = pipe(...lines);
  expect(stderr).toMatch(message);
  expect(stdout).not.toContain('\n42\n');
  expect(status).toBe(code);
});
