import type { Cluster } from '../../topology/cluster.ts';
import { observeHealth } from '../health/index.ts';
import type { Scene } from '../scene-shape.ts';
import { takeScene } from '../scene.ts';
import type { StateReader } from '../state/index.ts';

/** Returns a function that takes a scene for the diagram. Without `state`, it's an etcd lab. */
export function observeScenes(cluster: Cluster, state?: StateReader): () => Scene {
  const readHealth = observeHealth(cluster, state);
  return () => ({
    ...takeScene(cluster),
    ...(state && { cluster: state() }),
    health: readHealth(),
  });
}
