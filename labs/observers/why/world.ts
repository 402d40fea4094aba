import { parseTimestamp } from '../../cluster/api/index.ts';
import type { Event, KubeObject, Pod } from '../../cluster/api/index.ts';
import { EPOCH_SECONDS, SECOND, type Kernel } from '../../cluster/kernel/index.ts';
import type { Cluster } from '../../topology/cluster.ts';
import type { Health } from '../health/health-shape.ts';
import { parseObject } from '../objects.ts';
import type { ObservedHost } from '../state/hosts.ts';
import type { StateReader, StateSources } from '../state/index.ts';
import type {
  ClusterState,
  ComponentName,
  ComponentState,
  PodState,
} from '../state/state-shape.ts';
import type { ChangeLog } from './recording/change-log.ts';

/** The cluster at the moment of one question. Rules read it, and never change it. */
export class World {
  readonly cluster: Cluster;
  readonly kernel: Kernel;
  readonly state: ClusterState;
  /** What the sentence under the diagram says. It's empty in a lab with only etcd. */
  readonly health: Health;
  readonly sources: StateSources;
  readonly changes: ChangeLog;
  /** In an incident, the lab's setup plays the part of a colleague. */
  readonly isIncident: boolean;
  readonly #known = new Map<string, unknown>();
  readonly #open = new Set<string>();

  constructor(cluster: Cluster, read: StateReader, isIncident: boolean) {
    this.isIncident = isIncident;
    this.cluster = cluster;
    this.kernel = cluster.kernel;
    this.state = read();
    this.health = read.checkHealth();
    this.sources = read.sources;
    this.changes = cluster.kernel.changes as ChangeLog;
  }

  /** Works a fact out once. A rule that comes back to a fact that's still open gets `circular`. */
  once<T>(fact: string, find: () => T, circular: T): T {
    if (this.#open.has(fact)) return circular;
    if (!this.#known.has(fact)) {
      this.#open.add(fact);
      this.#known.set(fact, find());
      this.#open.delete(fact);
    }
    return this.#known.get(fact) as T;
  }

  host(name: string | undefined): ObservedHost | undefined {
    return this.sources.hosts.find((host) => host.name === name);
  }

  get workstation(): ObservedHost {
    return this.sources.hosts.find(({ role }) => role === 'workstation')!;
  }

  component(host: ObservedHost, name: ComponentName): ComponentState | undefined {
    return this.state.components.find((one) => one.host === host.name && one.name === name);
  }

  /** The hosts where a component has been set up. */
  hostsOf(name: ComponentName): ObservedHost[] {
    return this.sources.hosts.filter(
      (host) => (this.component(host, name)?.status ?? 'absent') !== 'absent',
    );
  }

  view<View>(host: ObservedHost, name: string): View | undefined {
    return host.process(name)?.readView() as View | undefined;
  }

  /** @param prefix What follows `/registry/` in the keys, such as `pods/default/`. */
  objects<T = KubeObject>(prefix: string): T[] {
    const entries = this.sources.etcd.source?.under(`/registry/${prefix}`) ?? [];
    return entries.flatMap(({ value }) => (parseObject(value) as T | undefined) ?? []);
  }

  /** @param key A whole etcd key. */
  object<T = KubeObject>(key: string): T | undefined {
    const folder = key.slice(0, key.lastIndexOf('/') + 1);
    const entry = this.sources.etcd.source?.under(folder).find((one) => one.key === key);
    return entry && (parseObject(entry.value) as T | undefined);
  }

  /** Whether the key exists, even if its value is encrypted. */
  has(key: string): boolean {
    return this.sources.etcd.source?.has(key) ?? false;
  }

  podState({ metadata: { name, namespace } }: Pod): PodState {
    return this.state.pods.find((one) => one.name === name && one.namespace === namespace)!;
  }

  /** An object's events, oldest first. */
  events({ metadata: { uid } }: KubeObject): Event[] {
    return this.sources.stored
      .events()
      .filter(({ involvedObject }) => involvedObject?.uid === uid)
      .sort((a, b) => this.timeOf(a.lastTimestamp) - this.timeOf(b.lastTimestamp));
  }

  /** The virtual time of a timestamp in an API object. */
  timeOf(timestamp: string | null | undefined): number {
    const seconds = parseTimestamp(timestamp?.replace(/\.\d+/, '')) ?? 0;
    return (seconds - EPOCH_SECONDS) * SECOND - this.kernel.calendar.skippedUs;
  }
}
