import { afterEach, expect, test, vi } from 'vitest';

afterEach(() => void vi.unstubAllEnvs());

async function listReads(mode: string): Promise<string[]> {
  vi.stubEnv('MODE', mode);
  // The query makes Vite evaluate the module again, in this mode.
  const path = `../../../src/curriculum/once-per-build.ts?${mode}`;
  const { oncePerBuild } = (await import(
    path
  )) as typeof import('../../../src/curriculum/once-per-build.ts');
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
