import { spawnSync, type SpawnSyncReturns } from 'node:child_process';
import {
  closeSync,
  mkdtempSync,
  openSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { afterAll, beforeEach, expect, test } from 'vitest';
import { fence } from '../markdown/lab-files.ts';

const folder = mkdtempSync(join(tmpdir(), 'adapt-'));
const path = join(folder, 'drain.md');
const body = fence('sh', 'kubectl cordon <node>');

beforeEach(() => writeFileSync(path, `\ufeff${body}`));
afterAll(() => rmSync(folder, { recursive: true }));

function run(args: string[], output: number | 'pipe' = 'pipe'): SpawnSyncReturns<string> {
  const all = ['labs/host/node/node.ts', '--adapt', ...args];
  return spawnSync(process.execPath, all, { encoding: 'utf8', stdio: ['ignore', output, 'pipe'] });
}

test('prints the runbook on stdout and the guesses on stderr', () => {
  const { status, stderr, stdout } = run([path]);
  expect(stdout).toBe(`\ufeff---\nquorate:\n  values:\n    <node>: worker-1\n---\n${body}`);
  expect(stderr).toContain(`${path}:2: value: \`<node>\` → worker-1.`);
  expect(status).toBe(0);
}, 60_000);

test('counts the manual steps, and the test says that they weren’t run', () => {
  writeFileSync(path, `---\ncluster: etcd-1\n---\n${fence('sh', 'true', 'terraform apply')}`);
  const adapted = run([path]);
  expect(adapted.stderr).toContain('1 command is manual, and won’t be tested.');
  writeFileSync(path, adapted.stdout);
  const args = ['labs/host/node/node.ts', '--test', path];
  const { status, stdout } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  expect(stdout).toMatch(
    /1 of 2 commands passed, and 1 is manual.*\n  The procedure wasn’t tested/,
  );
  expect(stdout).toContain('\n0 passed, 1 failed\n');
  expect(status).toBe(1);
}, 60_000);

test('explains a redirection to the file itself', () => {
  const output = openSync(path, 'w');
  const { status, stderr } = run([path], output);
  closeSync(output);
  expect(stderr).toContain('The shell has already emptied it');
  expect([status, readFileSync(path, 'utf8')]).toEqual([1, '']);
}, 60_000);

test('writes a new file that is as private as the original, and never overwrites one', () => {
  const [original, target] = [join(folder, 'private.md'), join(folder, 'new.md')];
  writeFileSync(original, fence('sh', 'PGPASSWORD=hunter2 psql'), { mode: 0o600 });
  const { status, stderr, stdout } = run([original, target]);
  expect([status, stdout, statSync(target).mode]).toEqual([0, '', statSync(original).mode]);
  expect(readFileSync(target, 'utf8')).toContain('match: PGPASSWORD=\n');
  expect(stderr).toContain('manual: `PGPASSWORD=…`');
  expect(run([path, path])).toMatchObject({ status: 1, stderr: expect.stringContaining('exists') });
  expect(readFileSync(path, 'utf8')).toBe(`\ufeff${body}`);
}, 120_000);

test('takes only one runbook', () => {
  expect(run([path, path, path])).toMatchObject({ status: 2, stdout: '' });
}, 60_000);
