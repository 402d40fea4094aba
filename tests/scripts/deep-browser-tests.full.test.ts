import { expect, test } from 'vitest';
import { listLeftOut, specOf } from '../../scripts/test/deep/browser-tests.ts';

test('a deep run gets the browser tests that CI leaves out, and no others', async () => {
  const specs = ['tests/browser/stacked.full.spec.ts', 'tests/browser/undo.full.spec.ts'];
  const tests = await listLeftOut(specs, { DEEP: '1' });
  expect(tests).toEqual([
    '[firefox] › undo.full.spec.ts › Undo switches to a worker that has already replayed',
    '[chromium] › stacked.full.spec.ts › fits a phone, with a terminal for each machine',
  ]);
  expect(tests.map(specOf).sort()).toEqual(specs);
});
