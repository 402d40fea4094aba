// Runs .ci/run with stand-ins for node and npm.
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

function runCi(npmScript: string, variables: Record<string, string> = {}) {
  const bin = mkdtempSync(join(tmpdir(), 'quorate-ci-'));
  onTestFinished(() => rmSync(bin, { recursive: true }));
  writeFileSync(join(bin, 'node'), '#!/bin/sh\n', { mode: 0o755 });
  writeFileSync(join(bin, 'npm'), `#!/bin/sh\n${npmScript}\n`, { mode: 0o755 });
  const env = { ...process.env, ...variables, PATH: `${bin}:${process.env['PATH']}` };
  const { status, stdout } = spawnSync('bash', ['.ci/run'], { encoding: 'utf8', env });
  return { status, lines: stdout.trimEnd().split('\n') };
}

// .ci/run is for Debian and Ubuntu.
if (process.platform === 'linux') {
  test('the last line adds up both test sets', () => {
    const { lines, status } = runCi('echo "2 passed, 0 failed"');
    expect(lines.at(-1)).toBe('4 passed, 0 failed');
    expect(status).toBe(0);
  });

  test('the commands share one deadline, and the last line still counts the failures', () => {
    const hangsInQuickSet = '[ "$1" = test ] && exec sleep 600; echo "2 passed, 0 failed"';
    const { lines, status } = runCi(hangsInQuickSet, { QUORATE_CI_SECONDS: '5' });
    expect(lines.at(-2)).toMatch(/^Failed: the deadline of \d+ minutes has passed/);
    expect(lines.at(-1)).toMatch(/^0 passed, [23] failed$/);
    expect(status).toBe(1);
  });
}
