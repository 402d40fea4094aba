import { labs } from '../lessons/index.ts';
import type { Lesson } from '../lessons/kit/definition/lesson.ts';
import { findPlayground } from '../lessons/playground/lesson.ts';
import type { Toolbox } from '../shell/programs.ts';
import type { Profile } from '../topology/profiles/profiles.ts';
import type { ProfileName } from '../topology/spec.ts';
import type { followCluster } from '../observers/state/index.ts';
import { kubernetesModules } from './modules/kubernetes.ts';
import type { ModuleTable } from './modules/index.ts';
import type { Lab } from './session.ts';

/** The lessons and code loaders that a host provides. A lab loads only what its topology needs. */
export interface Parts {
  readonly labs: readonly Lesson[];
  /** Builds a playground of a size that isn't in `labs`. */
  readonly findPlayground?: (id: string) => Lesson | undefined;
  /** Downloads a lesson that isn't in `labs`. Returns undefined for an unknown id. */
  readonly loadLesson?: (id: string) => Promise<Lab | undefined> | undefined;
  readonly modules: ModuleTable;
  /** True for a host that is one bundled file, without the frozen builds of earlier releases. */
  readonly lacksReleases?: true;
  readonly profile: (name: ProfileName) => Promise<Profile>;
  readonly toolbox: (name: ProfileName) => Promise<Toolbox>;
  /** Loads the code that reads cluster state for the diagram. etcd-only labs don't need it. */
  readonly observer?: (name: ProfileName) => Promise<Observer> | undefined;
}

type Observer = typeof followCluster;

/** All lessons and loaders, for Node, where download size doesn't matter. */
export const parts: Parts = {
  labs,
  findPlayground,
  loadLesson: async (id) => (await import('./incident/find-lab.ts')).findIncidentLab(id),
  modules: kubernetesModules,
  profile: async (name) => {
    switch (name) {
      case 'etcd':
        return (await import('../topology/profiles/etcd-profile.ts')).profile;
      case 'kubernetes':
        return (await import('../topology/profiles/kubernetes-profile.ts')).profile;
      case 'kubernetes-vip':
        return (await import('../topology/profiles/kubernetes-vip-profile.ts')).profile;
    }
  },
  toolbox: async (name) =>
    name === 'etcd'
      ? (await import('../shell/programs.ts')).toolbox
      : (await import('../shell/kubernetes-programs.ts')).toolbox,
  observer: (name) =>
    name === 'etcd'
      ? undefined
      : import('../observers/state/index.ts').then((module) => module.followCluster),
};
