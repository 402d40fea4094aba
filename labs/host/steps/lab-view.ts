import { EPOCH_SECONDS, SECOND } from '../../cluster/kernel/index.ts';
import type { LabView } from '../../lessons/kit/definition/lesson.ts';
import type { Cluster } from '../../topology/cluster.ts';
import { newestMember, objectAt, objectsAt } from '../../observers/objects.ts';
import { takeScene } from '../../observers/scene.ts';
import { reachability } from '../../observers/state/reachability.ts';
import type { ReaderHistory } from './reader-history.ts';

/** Builds the read-only view of the current cluster that is passed to a step's check. */
export function viewLab(
  cluster: Cluster,
  history: ReaderHistory,
  scene = takeScene(cluster),
): LabView {
  return {
    ...history.view,
    scene,
    versions: cluster.kernel.settings.kubernetes,
    object: (key) => objectAt(cluster, key),
    objects: (prefix) => objectsAt(cluster, prefix),
    canConnect: (from, to, port) =>
      reachability(cluster.machine(from), cluster.machine(to), port) !== 'blocked',
    history: (key) => newestMember(cluster)?.history(key) ?? [],
    members: () => newestMember(cluster)?.members() ?? [],
    file: (host, path) => cluster.machine(host).files.read(path),
    list: (host, path) => cluster.machine(host).files.list(path) ?? [],
    modifiedAt(host, path) {
      const status = cluster.machine(host).files.stat(path);
      return status && EPOCH_SECONDS + status.modifiedAtUs / SECOND;
    },
  };
}
