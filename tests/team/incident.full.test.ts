import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';

// The team folder must be inside the project, so that `#course/incident` resolves.
mkdirSync('test-results', { recursive: true });
const team = mkdtempSync('test-results/team-');
afterAll(() => rmSync(team, { recursive: true }));

function run(...args: string[]): { status: number | null; output: string } {
  const env = { ...process.env, QUORATE_TEAM: team };
  const { status, stderr, stdout } = spawnSync(process.execPath, args, { env, encoding: 'utf8' });
  return { status, output: stdout + stderr };
}

test('a generated incident passes its test, and a mistake in it is reported', () => {
  expect(run('scripts/generate/new.mjs', 'incident', 'checkout-down').status).toBe(0);
  // Files that start with `_` or `.` must not be loaded as incidents.
  for (const name of ['_helper', '.backup']) {
    writeFileSync(`${team}/incidents/${name}.ts`, 'export const replicas = 2;\n');
  }
  const tested = run('scripts/test/test-lab.mjs', 'incident/team/checkout-down');
  expect(tested.output).toMatch(/^3 passed, 0 failed$/m);
  expect(run('labs/host/node/node.ts', 'list').output).toContain('incident/team/checkout-down');

  const file = `${team}/incidents/checkout-down.ts`;
  const text = readFileSync(file, 'utf8');
  writeFileSync(file, text.replace("'easy'", "'simple'"));
  writeFileSync(`${team}/incidents/Our outage.ts`, text);
  writeFileSync(`${team}/incidents/wide.ts`, `\uFEFF${text}`, 'utf16le');
  const { output } = run('labs/host/node/node.ts', 'list');
  expect(output).toContain("checkout-down.ts: `difficulty` can't be 'simple'");
  expect(output).toContain('Our outage.ts: its name becomes part of a URL');
  expect(output).toMatch(/wide\.ts.*Save the file as UTF-8/);
  expect(output).not.toMatch(/_helper|backup\.ts/);
  expect(output).toContain('incident/node-not-ready');
  expect(run('scripts/test/test-lab.mjs', 'checkout-down')).toEqual({
    status: 1,
    output: expect.stringMatching(/Fix those files first\.\n$/),
  });
});
