import { expect, test } from 'vitest';
import { CrashLoops } from '../../../../src/lab/narration/crash-loops.ts';
import { narrate } from '../../../../src/lab/narration/narrate.ts';
import { sceneAfter } from '../../../../src/figures/scenes/scenes.ts';

test('an eviction is narrated even if fast-forward skipped its countdown', async () => {
  const before = await sceneAfter('storage', 'statefulset');
  const after = await sceneAfter('storage', 'unreachable');
  const lines = narrate(before, after, new CrashLoops()).map(({ text }) => text);
  expect(lines).toContain('3 pods were evicted from worker-1.');
});
