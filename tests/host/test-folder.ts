import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';

/** A folder that is removed after the test. A concurrent test passes its own `onTestFinished`. */
export function makeTestFolder(
  files: Readonly<Record<string, string>> = {},
  onFinished = onTestFinished,
): string {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-test-'));
  onFinished(() => rmSync(folder, { recursive: true, force: true, maxRetries: 3 }));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  return folder;
}
