import { afterEach, expect, test, vi } from 'vitest';

afterEach(() => {
  vi.unstubAllEnvs();
  vi.resetModules();
});

async function listReads(mode: string): Promise<string[]> {
  vi.stubEnv('MODE', mode);
  vi.resetModules();
  const { oncePerBuild } = await import('../../../src/curriculum/once-per-build.ts');
  const reads: string[] = [];
  const read = oncePerBuild((key: string) => {
    reads.push(key);
    return key.toUpperCase();
  });
  expect(['a', 'b', 'a'].map((key) => read(key))).toEqual(['A', 'B', 'A']);
  return reads;
}

test('a build reads each source once', async () => {
  expect(await listReads('production')).toEqual(['a', 'b']);
});

test('the dev server reads a source every time, to show edits', async () => {
  expect(await listReads('development')).toEqual(['a', 'b', 'a']);
});
