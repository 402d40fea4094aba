import type { KubeObject } from '../cluster/api/index.ts';
import type { EtcdView } from '../cluster/etcd/index.ts';
import { baseName } from '../cluster/machine/index.ts';
import type { Cluster } from '../topology/cluster.ts';
import type { ObjectSnapshot } from './scene-shape.ts';

/**
 * Reads an API object directly from etcd's store.
 *
 * @param key an etcd key, such as `/registry/deployments/default/shop`
 * @returns undefined if the object doesn't exist or no etcd member is running
 */
export function objectAt(cluster: Cluster, key: string): ObjectSnapshot | undefined {
  const folder = key.slice(0, key.lastIndexOf('/') + 1);
  const found = newestMember(cluster)
    ?.under(folder)
    .find((one) => one.key === key);
  return found && (parseObject(found.value) as ObjectSnapshot | undefined);
}

/** The objects whose keys start with `prefix`, such as `/registry/pods/default/shop-`. */
export function objectsAt(cluster: Cluster, prefix: string): ObjectSnapshot[] {
  const folder = prefix.slice(0, prefix.lastIndexOf('/') + 1);
  return (newestMember(cluster)?.under(folder) ?? [])
    .filter(({ key }) => key.startsWith(prefix))
    .flatMap(({ value }) => (parseObject(value) as ObjectSnapshot | undefined) ?? []);
}

/** The view of the running etcd member with the highest applied index, if there is one. */
export function newestMember({ machines }: Cluster): EtcdView | undefined {
  const views = [...machines.values()].flatMap(({ processes }) =>
    [...processes.values()]
      .filter(({ argv }) => baseName(argv[0] ?? '') === 'etcd')
      .flatMap((process) => (process.readView() as EtcdView | undefined) ?? []),
  );
  return views.toSorted((a, b) => b.appliedIndex - a.appliedIndex)[0];
}

/** Returns undefined if the value isn't an API object, such as after a manual `etcdctl put`. */
export function parseObject(value: string): KubeObject | undefined {
  try {
    const object = JSON.parse(value) as Partial<KubeObject> | null;
    return object?.metadata?.uid === undefined ? undefined : (object as KubeObject);
  } catch {
    return undefined;
  }
}
