import { expect, test } from 'vitest';
import { readBlocks } from './blocks.ts';
import { backUpAndDiverge, expectRestored, RESTORE } from './runbook-checks.ts';
import { etcdBlocks, RunbookCluster } from './runbook.ts';

test('a single control-plane node is backed up and restored', () => {
  const cluster = new RunbookCluster('single node');
  backUpAndDiverge(cluster);
  cluster.follow(RESTORE);
  cluster.follow('Verify the restore');
  expectRestored(cluster);
});

/** A variable's or a function's, which can't fail. */
const DEFINITION = /^(export )?[A-Z_]+=|^\w+\(\) /;

// A shell runs every pasted command, whether or not the one before it failed.
test('a pasted block never keeps running after one of its commands fails', () => {
  for (const { commands } of [...etcdBlocks, ...readBlocks('kubeadm-runbooks')]) {
    for (const command of commands.slice(0, -1)) expect(command).toMatch(DEFINITION);
    expect(commands.at(-1)).toMatch(/^\( set -euo pipefail\n|^[^(]/);
  }
});

// A new section with commands needs a test here or in runbooks.full.test.ts.
test('the page has no untested commands', () => {
  expect([...new Set(etcdBlocks.map(({ heading }) => heading))]).toEqual([
    'Before you start',
    "Check etcd's health",
    'Back up etcd',
    'Verify the backup',
    'Recover from one surviving member',
    'Restore a snapshot',
    'Verify the restore',
    'Back out of a restore',
    'Replace a failed member',
    'Verify the replacement',
    'Back out of a replacement',
    'Join a new host',
    'Recover from NOSPACE',
    'Verify the recovery',
  ]);
});
