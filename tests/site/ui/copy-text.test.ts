import { afterEach, expect, test, vi } from 'vitest';
import { copyText } from '../../../src/ui/copy-text.ts';

afterEach(() => void vi.unstubAllGlobals());

test('writes to the clipboard at once, while the click still permits it', async () => {
  const writeText = vi.fn(async () => undefined);
  vi.stubGlobal('navigator', { clipboard: { writeText } });
  const copying = copyText('kubectl get pods');
  expect(writeText).toHaveBeenCalledWith('kubectl get pods');
  expect(await copying).toBe(true);
});

test.each([
  ['blocked', { writeText: () => Promise.reject(new Error('NotAllowedError')) }],
  ['missing', undefined],
])('reports a %s clipboard', async (_, clipboard) => {
  vi.stubGlobal('navigator', { clipboard });
  expect(await copyText('text')).toBe(false);
});
