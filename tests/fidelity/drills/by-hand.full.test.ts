/*
 * Checks that a cluster built with kubeadm handles faults like a prebuilt one, as seen by a client.
 */
import { expect, test } from 'vitest';
import { runPreloaded } from '../../../labs/cluster/kernel/index.ts';
import { runTrial } from '../../../labs/host/comparison/comparison.ts';
import { topologyNames, type Layout, type Loss } from '../../../labs/host/protocol/comparison.ts';
import { findLesson } from '../../../labs/lessons/index.ts';
import type { Lesson } from '../../../labs/lessons/kit/definition/lesson.ts';
import { profile } from '../../../labs/topology/profiles/kubernetes-profile.ts';
import { withSetup } from '../../../labs/topology/spec.ts';
import { externalBuild, stackedBuild } from './by-hand.ts';

/** The etcd leader and the timing of health checks differ between any two clusters. */
const TOLERANCE_S = 8;

function builtByHand(layout: Layout): Lesson {
  const isStacked = layout === 'stacked';
  const lesson = findLesson(`playground/${isStacked ? 'empty-3-2' : 'empty-external-3-3-2'}`)!;
  const lines = isStacked ? stackedBuild : externalBuild;
  return { ...lesson, topology: withSetup(lesson.topology, ...lines) };
}

test.each<[Layout, Loss, boolean]>([
  ['stacked', 'one-machine', true],
  ['stacked', 'two-members', false],
  ['external', 'two-machines', true],
  ['external', 'two-members', false],
])(
  'a kubeadm-built cluster with %s etcd handles the loss of %s like a prebuilt one',
  (layout, loss, keepsServing) => {
    const [prebuilt, built] = [
      findLesson(`playground/${topologyNames[layout]}`)!,
      builtByHand(layout),
    ].map((lesson) =>
      runPreloaded(runTrial(lesson, profile, layout, { losses: [loss], checkSeconds: 2 })),
    );
    expect(built!.requests.filter(({ end, hasWorked }) => end < 0 && !hasWorked)).toEqual([]);
    expect(built!.scene.cluster?.etcd).toEqual(prebuilt!.scene.cluster?.etcd);
    expect(built!.requests.at(-1)?.hasWorked).toBe(keepsServing);
    for (const measure of ['withoutReads', 'withoutWrites'] as const)
      expect(Math.abs(built![measure] - prebuilt![measure]), measure).toBeLessThan(TOLERANCE_S);
  },
);
