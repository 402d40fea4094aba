/*
 * Finds every lesson by its folder. A bundle has them built in, and Node reads the folders.
 * Each folder is one lab, apart from kit/, which holds what they share. To see how one is written,
 * start with kit/definition/lesson.ts.
 */
import { courseOrder } from './course-order.ts';
import { designLabs } from './essentials-five-nodes/designs.ts';
import { lesson as landing } from './landing/lesson.ts';
import type { Lesson } from './kit/definition/lesson.ts';
import { importFromFolders } from './kit/loading/node-files.ts';
import { findPlayground, playgrounds } from './playground/lesson.ts';
import { teamLessons } from './kit/teams/team.ts';

/** Sorts labs by their chapters. A lab that has no chapter yet goes last. */
export function compareLabs(a: string, b: string): number {
  const placeOf = (lab: string): number =>
    courseOrder.includes(lab) ? courseOrder.indexOf(lab) : courseOrder.length;
  return placeOf(a) - placeOf(b);
}

const found: readonly Lesson[] = Object.values(
  import.meta.env
    ? import.meta.glob<Lesson>(['./*/lesson.ts', '!./landing/*', '!./playground/*'], {
        eager: true,
        import: 'lesson',
      })
    : importFromFolders<Lesson>('lesson.ts', 'lesson', ['landing', 'playground']),
).sort((a, b) => compareLabs(a.words.id, b.words.id));

/** The lessons whose hosts run only etcd, in course order. */
export const etcdLessons = found.filter(({ topology }) => topology.profile === 'etcd');

/** The lessons with a Kubernetes cluster, in course order. */
export const kubernetesLessons = found.filter(({ topology }) => topology.profile !== 'etcd');

export const lessons: readonly Lesson[] = [...etcdLessons, ...kubernetesLessons];

/** Everything that can be opened, apart from incidents and playgrounds of other sizes. */
export const labs: readonly Lesson[] = [
  ...lessons,
  ...designLabs,
  ...playgrounds,
  landing,
  ...teamLessons,
];

export function findLesson(id: string): Lesson | undefined {
  return labs.find(({ words }) => words.id === id) ?? findPlayground(id);
}
