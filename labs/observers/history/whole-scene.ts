import type { Cluster } from '../../topology/cluster.ts';
import { countEtcdLab } from '../health/etcd.ts';
import type { Health } from '../health/health-shape.ts';
import { observeHealth } from '../health/index.ts';
import type { Scene } from '../scene-shape.ts';
import { takeScene } from '../scene.ts';
import type { StateReader } from '../state/index.ts';

/** `entry` is the worker that gets all of the users' requests, if they aren't spread. */
export type SceneReader = ((entry?: string) => Scene) & { readonly readHealth: () => Health };

/** Returns a function that takes a scene for the diagram. Without `state`, it's an etcd lab. */
export function observeScenes(cluster: Cluster, state?: StateReader): SceneReader {
  const readHealth = observeHealth(cluster, state);
  const read = (entry?: string): Scene => ({
    ...takeScene(cluster),
    ...(state ? { cluster: state() } : { etcd: countEtcdLab(cluster) }),
    health: readHealth(entry),
  });
  return Object.assign(read, { readHealth });
}
