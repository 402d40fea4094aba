import { expect, test } from 'vitest';
import { backUpAndDiverge, expectRestored } from './runbook-checks.ts';
import { readBlocks, RunbookCluster } from './runbook.ts';

test('a single control-plane node is backed up and restored', () => {
  const cluster = new RunbookCluster('stacked-1-2');
  backUpAndDiverge(cluster);
  cluster.follow('Restore a snapshot');
  cluster.follow('Verify the restore');
  expectRestored(cluster);
});

// A new section with commands needs a test here or in runbooks.full.test.ts.
test('the page has no untested commands', () => {
  expect([...new Set(readBlocks().map(({ heading }) => heading))]).toEqual([
    'Before you start',
    'Back up etcd',
    'Verify the backup',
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
