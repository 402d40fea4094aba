import { etcdLessons } from './about-etcd.ts';
import { kubernetesLessons } from './about-kubernetes.ts';
import { lesson as landing } from './landing/lesson.ts';
import type { Lesson } from './lesson.ts';
import { playgrounds } from './playground/lesson.ts';
import { teamLessons } from './team.ts';

/** Every lesson, in course order. A web worker bundles only the lessons for its profile. */
export const lessons: readonly Lesson[] = [...etcdLessons, ...kubernetesLessons];

/** Everything that can be opened: lessons, playgrounds, the front page's cluster and team labs. */
export const labs: readonly Lesson[] = [...lessons, ...playgrounds, landing, ...teamLessons];

export function findLesson(id: string): Lesson | undefined {
  return labs.find(({ words }) => words.id === id);
}
