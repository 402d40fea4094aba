import type { Lesson, Revision } from '../../lessons/kit/definition/lesson.ts';
import { LATEST_GENERATION } from '../../topology/generations.ts';
import type { TopologySpec } from '../../topology/spec.ts';
import { parseSeed, type Seed } from '../protocol/seed.ts';

export interface StartingCluster extends Seed {
  readonly topology: TopologySpec;
  readonly hasFormat1Manifests: boolean;
}

/**
 * Finds the starting cluster for the lesson revision and the generation that a seed names. If it
 * names none, the lab's current one is used. If it names one newer than this build, the latest is
 * used, and the replay reports any differences.
 */
export function startingCluster(lesson: Lesson, seed = ''): StartingCluster {
  const revisions: readonly Revision[] = [...(lesson.earlierRevisions ?? []), lesson];
  const asked = parseSeed(seed);
  const revision = Math.min(asked.revision ?? Infinity, revisions.length);
  const start = revisions[revision - 1]!;
  const own = parseSeed(start.seed);
  const isSequential = seed === '' ? own.isSequential : asked.isSequential;
  const wanted = asked.generation ?? lesson.topology.generation ?? LATEST_GENERATION;
  const generation = Math.min(wanted, LATEST_GENERATION);
  return {
    topology: { ...start.topology, generation },
    revision,
    generation,
    base: asked.base || own.base,
    isSequential,
    decisions: asked.decisions ?? [],
    hasFormat1Manifests: isSequential || start.hasFormat1Manifests === true,
  };
}
