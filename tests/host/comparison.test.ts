import { expect, test } from 'vitest';
import { runPreloaded } from '../../labs/cluster/kernel/index.ts';
import { undergo } from '../../labs/host/comparison/comparison.ts';
import { playgrounds } from '../../labs/lessons/playground/lesson.ts';
import { outfit } from '../../labs/topology/outfits/kubernetes-outfit.ts';
import type { Layout, Loss } from '../../labs/host/protocol-comparison.ts';

const clusters: Record<Layout, string> = { stacked: 'stacked-3-2', external: 'external-3-3-2' };

function lose(loss: Loss, layout: Layout, checkSeconds = 2) {
  const lesson = playgrounds.find(({ topology }) => topology.name === clusters[layout])!;
  return runPreloaded(undergo(lesson, outfit, layout, { losses: [loss], checkSeconds }));
}

test('two control-plane machines end a stacked cluster, and not one with external etcd', () => {
  expect(lose('two-machines', 'stacked').withoutWrites).toBe(60);
  const { withoutReads, withoutWrites } = lose('two-machines', 'external');
  expect(withoutWrites).toBeGreaterThan(0);
  expect(Math.max(withoutReads, withoutWrites)).toBeLessThan(20);
});

test('a balancer that asks less often costs more', () => {
  const [often, seldom] = [2, 10].map((seconds) => lose('one-server', 'stacked', seconds));
  expect(often!.withoutWrites).toBeGreaterThan(0);
  expect(seldom!.withoutWrites).toBeGreaterThan(2 * often!.withoutWrites);
});

test('a client is watched before the loss, too, and nothing fails then', () => {
  const { requests } = lose('one-member', 'external');
  const before = requests.filter(({ start }) => start < 0);
  expect(new Set(before.map(({ kind }) => kind))).toEqual(new Set(['read', 'write']));
  expect(before.every(({ hasWorked }) => hasWorked)).toBe(true);
});
