import type { Lesson } from '../lessons/lesson.ts';
import { findPlayground, playgrounds } from '../lessons/playground/lesson.ts';
import { teamLessons } from '../lessons/team.ts';
import { toolbox } from '../shell/kubernetes-programs.ts';
import type { Profile } from '../topology/profiles/profiles.ts';
import { followCluster } from '../observers/state/index.ts';
import { kubernetesModules } from './modules/kubernetes.ts';
import type { Parts } from './parts.ts';

const lessonFiles = import.meta.glob<Lesson>(
  ['../lessons/*/lesson.ts', '!../lessons/playground/lesson.ts'],
  { import: 'lesson' },
);

/** The lessons and loaders for a Kubernetes Web Worker, which downloads each lesson on demand. */
export function kubernetesParts(profile: Profile): Parts {
  return {
    labs: [...playgrounds, ...teamLessons].filter(({ topology }) => topology.profile !== 'etcd'),
    findPlayground,
    loadLesson: (id) =>
      id.startsWith('incident/')
        ? import('./incident/download-lab.ts').then((module) => module.downloadIncidentLab(id))
        : lessonFiles[`../lessons/${id}/lesson.ts`]?.(),
    modules: kubernetesModules,
    profile: () => Promise.resolve(profile),
    toolbox: () => Promise.resolve(toolbox),
    observer: () => Promise.resolve(followCluster),
  };
}
