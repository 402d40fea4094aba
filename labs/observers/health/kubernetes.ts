import type { Kernel } from '../../cluster/kernel/index.ts';
import type { Cluster } from '../../topology/cluster.ts';
import type { StateSources } from '../state/index.ts';
import { hasSameItems, memoize } from '../state/memoize.ts';
import type { StoredObjects } from '../state/stored-objects.ts';
import type { ChangeLog } from '../why/recording/change-log.ts';
import { followApi } from './api.ts';
import { followApp } from './app.ts';
import { listApps, type App } from './choose-app.ts';
import { EtcdMembers, type Member } from './etcd.ts';
import type { Health } from './health-shape.ts';
import { APP_KEY, isPinned, isServer } from './rank-apps.ts';

/** How many apps keep their history while another has the strip. */
const OTHER_APPS_MAX = 4;

export function followKubernetes(
  cluster: Cluster,
  { etcd, hosts, stored }: StateSources,
): (entry?: string) => Health {
  const checkApi = followApi(cluster.topology, hosts);
  // Each has caches of its own.
  const checks = Array.from({ length: 1 + OTHER_APPS_MAX }, () => followApp(hosts));
  const mayHaveChanged = followWrites();
  const choose = memoize((..._inputs: unknown[]) => chooseApps(stored, cluster.kernel));
  let seenWrites: number | undefined;
  let apps: readonly App[] = [];
  return (entry) => {
    const members = new EtcdMembers(cluster);
    const api = checkApi(members);
    if (!api) return {};
    // The log hears of a write a moment after etcd has stored it.
    const writes = (cluster.kernel.changes as ChangeLog | undefined)?.apiWrites;
    // With no member left, one may have come and gone since the last call.
    if (mayHaveChanged(members.all) || members.all.length === 0 || writes !== seenWrites) {
      seenWrites = writes;
      etcd.update();
      apps = choose(stored.owners(), stored.pods(), stored.services(), writes);
    }
    const [app, ...others] = apps.flatMap((chosen, at) => {
      const health = checks[at]!(chosen, entry);
      return health ? { ...health, ...(chosen.namespace && { namespace: chosen.namespace }) } : [];
    });
    const otherApps = others.map(({ level, name, namespace }) => ({
      name,
      level,
      ...(namespace && { namespace }),
    }));
    return { api, ...(app && { app }), ...(others.length > 0 && { otherApps }) };
  };
}

/** The app on the strip, and then those that may take it over. */
function chooseApps(stored: StoredObjects, kernel: Kernel): App[] {
  const [first, ...others] = listApps(stored, kernel);
  if (!first) return [];
  if (isPinned(first, kernel)) return [first];
  return [first, ...others.filter(isServer).slice(0, OTHER_APPS_MAX)];
}

/** Leases change etcd's revision every second, and listing all the pods that often is too slow. */
function followWrites(): (members: readonly Member[]) => boolean {
  let identities: readonly unknown[] = [];
  let counts: readonly number[] = [];
  return (members) => {
    const current: unknown[] = [];
    for (const { process, view } of members)
      current.push(process.state, view.leaderId, view.recentKeys);
    const isChanged =
      !hasSameItems(identities, current) ||
      members.some(({ view }, at) =>
        view.recentKeys.slice(counts[at]).some((key) => APP_KEY.test(key)),
      );
    identities = current;
    counts = members.map(({ view }) => view.recentKeys.length);
    return isChanged;
  };
}
