import type { Cluster } from '../../topology/cluster.ts';
import type { Health } from '../health/health-shape.ts';
import { observeHealth } from '../health/index.ts';
import type { Scene } from '../scene-shape.ts';
import { takeScene } from '../scene.ts';
import type { StateReader } from '../state/index.ts';

export type SceneReader = (() => Scene) & { readonly readHealth: () => Health };

/** Returns a function that takes a scene for the diagram. Without `state`, it's an etcd lab. */
export function observeScenes(cluster: Cluster, state?: StateReader): SceneReader {
  const readHealth = observeHealth(cluster, state);
  const read = (): Scene => ({
    ...takeScene(cluster),
    ...(state && { cluster: state() }),
    health: readHealth(),
  });
  return Object.assign(read, { readHealth });
}
