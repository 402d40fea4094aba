/*
 * Why a component that outlived a restore of etcd works from data that no longer exists. A watch
 * resumes at the last revision that it saw, and gets nothing until etcd has reached that again.
 */
import type { KubeObject } from '../../../cluster/api/index.ts';
import type { ApiServerView } from '../../../cluster/apiserver/apiserver.ts';
import type { WatchCache } from '../../../cluster/apiserver/watch/cache.ts';
import type { EtcdView } from '../../../cluster/etcd/index.ts';
import type { ObservedHost } from '../../state/hosts.ts';
import type { ComponentName } from '../../state/state-shape.ts';
import { listActions } from '../blame/actions.ts';
import { blameSwap } from '../blame/etcd-data.ts';
import { formatList, present, type Cause, type Finding } from '../finding.ts';
import type { World } from '../world.ts';
import { lastProgressUs } from './overdue.ts';
import { aboutComponent } from './processes.ts';
import { hasJustStarted, RECOVERY_US } from './recovery.ts';

export const WATCHERS = [
  'kube-controller-manager',
  'kube-scheduler',
  'kubelet',
  'kube-proxy',
  'coredns',
] as const;

type Watcher = (typeof WATCHERS)[number];

const SERVER = 'kube-apiserver';
const CLIENTS = 'the controller manager, the scheduler, each kubelet, kube-proxy and CoreDNS';
const CLIENT_TITLES: Readonly<Record<Watcher, string>> = {
  'kube-controller-manager': 'the controller manager',
  'kube-scheduler': 'the scheduler',
  kubelet: 'the kubelet',
  'kube-proxy': 'kube-proxy',
  coredns: 'CoreDNS',
};
export const RESTART_ALL = `restart each API server, and then ${CLIENTS}`;
const PREVENTION = 'A restore with `--bump-revision` and `--mark-compacted` avoids this.';

/** Empty unless a member's data was replaced, which spares every other lab the comparison. */
export function listSwaps(world: World): Cause[] {
  const find = (): Cause[] => present(world.hostsOf('etcd').map((host) => blameSwap(world, host)));
  return world.once('swaps', find, []);
}

/** When etcd's data was last replaced, or 0. */
export const lastSwapUs = (world: World): number =>
  Math.max(0, ...listSwaps(world).map(({ origin }) => origin?.atUs ?? 0));

/** The store behind an API server, unless that's still catching up with its own log. */
function storeOf(world: World, host: ObservedHost): EtcdView | undefined {
  const local = world.view<EtcdView>(host, 'etcd');
  const members = present(world.hostsOf('etcd').map((one) => world.view<EtcdView>(one, 'etcd')));
  const store = local ?? members.find(({ role }) => role === 'leader');
  const isCurrent = store?.leaderId && store.appliedIndex >= store.commitIndex;
  return isCurrent ? store : undefined;
}

/** A real API server has no watch cache for Events, and no component acts on them. */
function cachesOf(world: World, host: ObservedHost): WatchCache[] {
  const caches = world.view<ApiServerView>(host, SERVER)?.caches() ?? [];
  return caches.filter(({ isReady, kind }) => isReady && kind.storageName !== 'events');
}

/** A change that's newer than the cache is still on its way, and so is no difference. */
function differs(cache: WatchCache, store: EtcdView): boolean {
  // A Lease's holder rewrites it within seconds, and one without a holder harms nothing.
  if (cache.kind.storageName === 'leases') return false;
  const entries = store.under(`/registry/${cache.kind.storageName}/`);
  const isMissed = entries.some(
    ({ key, mod_revision: revision }) =>
      revision <= cache.revision &&
      cache.get(key)?.object.metadata.resourceVersion !== `${revision}`,
  );
  return isMissed || entries.filter(({ key }) => cache.get(key)).length < cache.count;
}

/** @param isAheadOnly Leaves out a cache that gets changes again, but has missed some. */
export function whyCacheStale(
  world: World,
  host: ObservedHost,
  isAheadOnly = false,
): Finding | undefined {
  const causes = listSwaps(world);
  const store = causes.length > 0 ? storeOf(world, host) : undefined;
  if (!store) return undefined;
  const caches = cachesOf(world, host);
  const isAhead = caches.some(({ revision }) => revision > store.revision);
  if (!isAhead && (isAheadOnly || !caches.some((cache) => differs(cache, store)))) return undefined;
  const statement = aboutComponent(
    host,
    SERVER,
    'kept its watch cache while etcd’s data was replaced',
  );
  const effect = isAhead
    ? 'The cache is at a later revision than etcd, so the watches that it serves get no changes.'
    : 'The cache differs from etcd, and the watches that it serves never got the difference.';
  return {
    ...statement,
    remarks: [effect],
    mechanism: statement.text,
    place: `${host.name}/${SERVER}`,
    topic: 'restores',
    causes,
    next: `Missed changes aren’t sent again, so ${RESTART_ALL}. ${PREVENTION}`,
  };
}

function startOf(host: ObservedHost, name: Watcher): number {
  const container = host.containers(name as ComponentName).find(({ state }) => state === 'running');
  return (host.process(name) ?? container)?.startedAtUs ?? Infinity;
}

function userOf(host: ObservedHost, name: Watcher): string {
  if (name === 'kubelet') return `system:node:${host.name}`;
  const isAddOn = name === 'kube-proxy' || name === 'coredns';
  return `system:${isAddOn ? 'serviceaccount:kube-system:' : ''}${name}`;
}

/** @param isAheadOnly Leaves out a client that gets changes again, but may have missed some. */
export function whyClientStale(
  world: World,
  host: ObservedHost,
  name: Watcher,
  isAheadOnly = false,
): Finding | undefined {
  const causes = listSwaps(world);
  if (causes.length === 0) return undefined;
  const startUs = startOf(host, name);
  const isStale = world.hostsOf(SERVER).some((server) => {
    const { revision = Infinity } = storeOf(world, server) ?? {};
    return cachesOf(world, server).some((cache) => {
      const asked = cache.futureWatches.get(userOf(host, name));
      // A client that's younger than the cache has listed from it.
      return asked && startUs < cache.emptiedUs && (!isAheadOnly || asked > revision);
    });
  });
  const effect = 'Its watch resumed at a later revision than etcd’s, so it misses changes.';
  return isStale ? describeStaleClient(world, host, name, causes, effect) : undefined;
}

/** When the last run of a server that began before `sinceUs` stopped taking new clients. */
function endOfOldRuns(world: World, name: ComponentName, sinceUs: number): number {
  const ends = world.hostsOf(name).map((host) => {
    const runs = host.containers(name);
    // A systemd service keeps no record of its earlier runs.
    if (runs.length === 0) return host.process(name)?.startedAtUs ?? sinceUs;
    const run = runs.find(({ createdAtUs }) => createdAtUs < sinceUs);
    if (run?.state !== 'exited') return sinceUs;
    const signal = listActions(world, host, name).find(
      ({ atUs, what }) => atUs >= run.createdAtUs && /KILL|TERM|INT/.test(what),
    );
    return Math.min(run.finishedAtUs, signal?.atUs ?? Infinity);
  });
  return Math.max(sinceUs, ...ends);
}

/** The clients that have run since the old data was last served, and one known to be stale. */
function formatUnrestarted(world: World, staleHost: ObservedHost, staleName: Watcher): string {
  const freshUs = endOfOldRuns(world, SERVER, endOfOldRuns(world, 'etcd', lastSwapUs(world)));
  const names = WATCHERS.flatMap((name) => {
    const hosts = world.sources.hosts.filter(
      (host) => host.role !== 'etcd' && startOf(host, name) < Infinity,
    );
    const old = hosts.filter(
      (host) => startOf(host, name) < freshUs || (host === staleHost && name === staleName),
    );
    if (old.length === 0) return [];
    const title = CLIENT_TITLES[name];
    if (old.length < hosts.length) return `${title} on ${formatList(old.map((one) => one.name))}`;
    return name === 'kubelet' ? 'each kubelet' : title;
  });
  return formatList(names);
}

export function describeStaleClient(
  world: World,
  host: ObservedHost,
  name: Watcher,
  causes: readonly Cause[],
  effect: string,
): Finding {
  const clients = formatUnrestarted(world, host, name);
  const statement = aboutComponent(
    host,
    name === 'coredns' ? 'CoreDNS' : name,
    'kept its cache while etcd’s data was replaced',
  );
  return {
    ...statement,
    remarks: [effect],
    mechanism: statement.text,
    place: name === 'coredns' ? host.name : `${host.name}/${name}`,
    topic: 'restores',
    causes,
    next: `Missed changes aren’t sent again, so restart ${clients}. ${PREVENTION}`,
  };
}

function whyStale(
  world: World,
  host: ObservedHost | undefined,
  name: Watcher,
  isAheadOnly: boolean,
): Finding | undefined {
  const servers = world.hostsOf(SERVER).map((one) => whyCacheStale(world, one, isAheadOnly));
  return present(servers)[0] ?? (host && whyClientStale(world, host, name, isAheadOnly));
}

/** For a component that hears of no changes now. */
export const whyDeaf = (world: World, host: ObservedHost | undefined, name: Watcher) =>
  whyStale(world, host, name, true);

/**
 * Only for a component that has evidently missed a change, with nothing else to explain it.
 *
 * @param ignored The objects that it should have acted on.
 */
export function whyUnaware(
  world: World,
  host: ObservedHost | undefined,
  name: Watcher,
  ...ignored: readonly KubeObject[]
): Finding | undefined {
  return whyStale(world, host, name, false) ?? (host && whyOutlived(world, host, name, ignored));
}

/** A watch that resumes after etcd has passed its revision again leaves no trace in a cache. */
function whyOutlived(
  world: World,
  host: ObservedHost,
  name: Watcher,
  ignored: readonly KubeObject[],
): Finding | undefined {
  const causes = listSwaps(world);
  if (causes.length === 0 || ignored.length === 0 || hasJustStarted(world)) return undefined;
  const isOlder = startOf(host, name) < lastSwapUs(world);
  const isFresh = world.kernel.nowUs - lastProgressUs(world, ...ignored) < RECOVERY_US;
  if (!isOlder || isFresh) return undefined;
  return describeStaleClient(
    world,
    host,
    name,
    causes,
    'Its watch never got the restored objects.',
  );
}
