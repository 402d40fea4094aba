import type { Lesson, Revision } from '../../lessons/lesson.ts';
import type { TopologySpec } from '../../topology/spec.ts';
import { parseSeed, type Seed } from '../protocol/seed.ts';

export interface StartingCluster extends Seed {
  readonly topology: TopologySpec;
  readonly hasFormat1Manifests: boolean;
}

/**
 * Finds the starting cluster for the lesson revision that a seed names. If the seed names no
 * revision, or one newer than this build, the current revision is used, and the replay reports any
 * differences.
 */
export function startingCluster(lesson: Lesson, seed = ''): StartingCluster {
  const revisions: readonly Revision[] = [...(lesson.earlierRevisions ?? []), lesson];
  const asked = parseSeed(seed);
  const revision = Math.min(asked.revision ?? Infinity, revisions.length);
  const start = revisions[revision - 1]!;
  const own = parseSeed(start.seed);
  const isSequential = seed === '' ? own.isSequential : asked.isSequential;
  return {
    topology: start.topology,
    revision,
    base: asked.base || own.base,
    isSequential,
    decisions: asked.decisions ?? [],
    hasFormat1Manifests: isSequential || start.hasFormat1Manifests === true,
  };
}
