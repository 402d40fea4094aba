// Runs the CI scripts that a team wrote for earlier releases against today's drill.
import { spawnSync } from 'node:child_process';
import { dirname } from 'node:path';
import process from 'node:process';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';

const pathOf = (relative: string): string => fileURLToPath(new URL(relative, import.meta.url));
const drill = [process.execPath, pathOf('../../labs/host/node/node.ts'), '--drill'];

// These lines are what each script prints on its own release.
const releases: [string, string[]][] = [
  [
    'aca8c186',
    [
      'Deployment billing/invoices without worker-1: degraded, recovers',
      'Deployment billing/invoices without worker-2: degraded, recovers',
      'StatefulSet billing/cache without worker-1: degraded, needs a repair',
      'StatefulSet billing/cache without worker-2: degraded, needs a repair',
      'Levels with findings: maintenance',
      'PASS',
    ],
  ],
  [
    'c46381be',
    [
      'Deployment billing/invoices runs on prod-1,prod-2',
      'Deployment billing/reports runs on prod-2,prod-2',
      'Not judged: Deployment billing/invoices,Deployment billing/reports',
      'PASS',
    ],
  ],
  [
    '0cdde624',
    [
      'Deployment billing/invoices: 2 placed',
      'Deployment billing/reports: 1 placed',
      'Not judged: Deployment billing/archive',
      'PASS',
    ],
  ],
];

test.for(releases)('a CI script written for %s reaches the same result', ([release, lines]) => {
  const script = pathOf(`kept/${release}/drill/ci.mjs`);
  const { status, stderr, stdout } = spawnSync(process.execPath, [script, ...drill], {
    encoding: 'utf8',
    // Under npm, the command resolves paths from the folder that npm started in.
    env: { ...process.env, INIT_CWD: dirname(script) },
  });
  expect(stdout.trimEnd().split('\n'), stderr).toEqual(lines);
  expect(status).toBe(0);
});
