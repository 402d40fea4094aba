import { expect, test } from 'vitest';
import { runPreloaded } from '../../labs/cluster/kernel/index.ts';
import { runTrial } from '../../labs/host/comparison/comparison.ts';
import { playgrounds } from '../../labs/lessons/playground/lesson.ts';
import { profile } from '../../labs/topology/profiles/kubernetes-profile.ts';
import { topologyNames, type Layout, type Loss } from '../../labs/host/protocol/comparison.ts';

function lose(loss: Loss, layout: Layout, checkSeconds = 2, onProgress?: (share: number) => void) {
  const lesson = playgrounds.find(({ topology }) => topology.name === topologyNames[layout])!;
  return runPreloaded(
    runTrial(lesson, profile, layout, { losses: [loss], checkSeconds }, onProgress),
  );
}

test('losing two control-plane nodes breaks stacked etcd, but not external etcd', () => {
  const stacked = lose('two-machines', 'stacked');
  expect(stacked.withoutWrites).toBe(60);
  expect(stacked.scene.cluster?.etcd).toEqual({
    members: 3,
    available: 1,
    needed: 2,
    hasQuorum: false,
  });
  const { withoutReads, withoutWrites, scene } = lose('two-machines', 'external');
  expect(scene.cluster?.etcd).toEqual({ members: 3, available: 3, needed: 2, hasQuorum: true });
  const notReady = scene.cluster?.nodes.filter(({ isReady }) => !isReady);
  expect(notReady?.map(({ name }) => name)).toEqual(['cp-1', 'cp-2']);
  expect(withoutWrites).toBeGreaterThan(0);
  expect(Math.max(withoutReads, withoutWrites)).toBeLessThan(20);
});

test('less frequent health checks make an outage longer', () => {
  const [often, seldom] = [2, 10].map((seconds) => lose('one-server', 'stacked', seconds));
  expect(often!.withoutWrites).toBeGreaterThan(0);
  expect(seldom!.withoutWrites).toBeGreaterThan(2 * often!.withoutWrites);
});

test('requests are also sent before the failure, and all of those succeed', () => {
  const shares: number[] = [];
  const { requests, scene } = lose('one-member', 'external', 2, (share) => shares.push(share));
  // The progress bar fills in small steps, and doesn't stand still at its end.
  const gains = [...shares, 1].map((share, at) => share - (shares[at - 1] ?? 0));
  expect(gains.filter((gain) => gain < 0 || gain > 0.1)).toEqual([]);
  expect(shares.filter((share) => share === 1).length).toBeLessThan(shares.length / 10);
  const down = scene.cluster?.components.filter(({ status }) => status !== 'running');
  expect(down).toEqual([{ host: 'etcd-1', name: 'etcd', status: 'stopped' }]);
  const before = requests.filter(({ start }) => start < 0);
  expect(new Set(before.map(({ kind }) => kind))).toEqual(new Set(['read', 'write']));
  expect(before.every(({ hasWorked }) => hasWorked)).toBe(true);
});
