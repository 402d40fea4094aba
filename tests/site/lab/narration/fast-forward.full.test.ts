import { expect, test } from 'vitest';
import { followEvents } from '../../../../labs/observers/history/events/index.ts';
import { sceneAfter } from '../../../../src/figures/scenes/scenes.ts';

test('an eviction is narrated even if fast-forward skipped its countdown', async () => {
  const before = await sceneAfter('storage', 'statefulset');
  const after = await sceneAfter('storage', 'unreachable');
  const lines = followEvents()(before, after).map(({ text }) => text);
  expect(lines).toContain('3 pods were evicted from worker-1.');
});
