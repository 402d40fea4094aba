import { labs } from '../lessons/index.ts';
import type { Lesson } from '../lessons/lesson.ts';
import type { Toolbox } from '../shell/programs.ts';
import type { Cluster } from '../topology/cluster.ts';
import type { Outfit } from '../topology/outfits/outfits.ts';
import type { SeenWish } from '../topology/scene-shape.ts';
import type { OutfitName } from '../topology/spec.ts';
import { kubernetesModules } from './modules/kubernetes.ts';
import type { ModuleTable } from './modules/index.ts';

/** The parts of a lab that a host brings along: a lab loads what its topology names. */
export interface Parts {
  readonly labs: readonly Lesson[];
  /** Downloads a lesson that isn't in `labs`. Returns undefined for an unknown id. */
  readonly loadLesson?: (id: string) => Promise<Lesson> | undefined;
  readonly modules: ModuleTable;
  readonly outfit: (name: OutfitName) => Promise<Outfit>;
  readonly toolbox: (name: OutfitName) => Promise<Toolbox>;
  /** What reads for the picture who owns which pods; only a cluster with an API has any. */
  readonly wishes?: (name: OutfitName) => Promise<WishReader | undefined>;
}

export type WishReader = (cluster: Cluster) => () => readonly SeenWish[];

/** All parts, each read when a lab wants it: for Node, where nothing is far away. */
export const parts: Parts = {
  labs,
  modules: kubernetesModules,
  outfit: async (name) => {
    switch (name) {
      case 'etcd':
        return (await import('../topology/outfits/etcd-outfit.ts')).outfit;
      case 'kubernetes':
        return (await import('../topology/outfits/kubernetes-outfit.ts')).outfit;
      case 'kubernetes-vip':
        return (await import('../topology/outfits/kubernetes-vip-outfit.ts')).outfit;
    }
  },
  toolbox: async (name) =>
    name === 'etcd'
      ? (await import('../shell/programs.ts')).toolbox
      : (await import('../shell/kubernetes-programs.ts')).toolbox,
  wishes: async (name) =>
    name === 'etcd' ? undefined : (await import('../topology/wishes.ts')).wishesOf,
};
