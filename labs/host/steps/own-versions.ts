import type { Lesson } from '../../lessons/kit/definition/lesson.ts';
import { shiftVersions } from '../../topology/shift-versions.ts';
import type { TopologySpec } from '../../topology/spec.ts';

/** The lesson with the Kubernetes versions of this run's generation in its steps and `starts`. */
export function withOwnVersions<T extends Lesson>(lesson: T, topology: TopologySpec): T {
  const { starts, words, writtenFor } = lesson;
  if (writtenFor === undefined) return lesson;
  const shift = <V>(value: V): V => shiftVersions(value, writtenFor, topology);
  const shifted = Object.entries(starts).map(([step, list]) => [
    step,
    list.map((start) => ('line' in start ? { ...start, line: shift(start.line) } : start)),
  ]);
  return { ...lesson, words: shift(words), starts: Object.fromEntries(shifted) as T['starts'] };
}
