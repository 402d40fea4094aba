// Advice in the runbooks' prose that was once wrong. No rehearsal runs it.
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { expect, onTestFinished, test } from 'vitest';
import { formatSections, readRunbook } from '../../../src/runbooks/runbooks.ts';

const read = (name: string): string =>
  formatSections(readRunbook(name).sections).replaceAll(/\s+/g, ' ');

test.each([
  ['recover-quorum', 'four more copies of etcd.s data on each survivor.*or five if'],
  ['upgrade', 'kubeadm prints .Skipping etcd upgrade.'],
  ['roll-back', 'room for a fourth copy'],
  ['replace-member', String.raw`before \[3\.5\.30\]\S+ and \[3\.6\.11\]`],
  ['replace-member', String.raw`CLUSTER. was incomplete\. In that case, \[remove the learner`],
  ['remove-dead-worker', String.raw`If the wait times out.*no \[controller manager\]`],
])('%s says /%s/', (name, pattern) => {
  expect(read(name)).toMatch(new RegExp(pattern));
});

test('the command that lists a member prints no file names, even if it finds two manifests', () => {
  const root = mkdtempSync(`${tmpdir()}/manifests-`);
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const folder of ['manifests', 'patches']) mkdirSync(`${root}/${folder}`);
  writeFileSync(`${root}/manifests/etcd.yaml`, '    - --name=cp-1\n');
  writeFileSync(`${root}/patches/etcd.yaml`, 'spec: {}\n');
  const command = /<!-- field PEERS .*?`(grep .*?)`/.exec(read('check-health'))![1]!;
  const script = command.replace('/etc/kubernetes', root);
  expect(spawnSync('bash', ['-c', script], { encoding: 'utf8' }).stdout).toBe(
    '    - --name=cp-1\n',
  );
});
