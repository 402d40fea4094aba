import type { Scene } from '../scene-shape.ts';
import type { EtcdState } from '../state/state-shape.ts';

/** For a scene that was taken for the diagram, of a Kubernetes cluster or of etcd alone. */
export function quorumOf({ cluster, etcd }: Pick<Scene, 'cluster' | 'etcd'>): EtcdState {
  return cluster?.etcd ?? etcd!;
}
