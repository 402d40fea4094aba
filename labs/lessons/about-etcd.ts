import type { Lesson } from './lesson.ts';
import { playgrounds } from './playground/lesson.ts';
import { lesson as quorum } from './quorum/lesson.ts';
import { teamLessons } from './team.ts';

/** The etcd-only lessons, in course order. */
export const etcdLessons: readonly Lesson[] = [quorum];

/** Every lab that the etcd-only profile can open. */
export const etcdLabs: readonly Lesson[] = [
  ...etcdLessons,
  ...[...playgrounds, ...teamLessons].filter(({ topology }) => topology.profile === 'etcd'),
];
