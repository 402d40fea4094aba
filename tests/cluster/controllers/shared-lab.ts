import type { Event, KubeObject, Pod } from '../../../labs/cluster/api/index.ts';
import { formatRfc3339 } from '../../../labs/cluster/kernel/index.ts';
import { ControlLab } from './control-lab.ts';

export const PODS = '/api/v1/namespaces/default/pods';
export const HOLD_FINALIZERS = ['example.com/hold'];

/** One control plane for a whole test file. Each test uses its own `app` label. */
export class SharedLab extends ControlLab {
  #count = 0;

  static open(seed: string, ...flags: string[]): SharedLab {
    const lab = new SharedLab(seed).start();
    lab.startManager(lab.node, '--kube-api-qps=1000', ...flags);
    lab.run(2);
    return lab;
  }

  get now(): string {
    return formatRfc3339(this.kernel.nowUs);
  }

  newName(): string {
    return `app${this.#count++}`;
  }

  create<T extends KubeObject>(path: string, body: object): T {
    return this.#call('POST', path, { body });
  }

  patch(path: string, body: object): void {
    this.#call('PATCH', path, { body, contentType: 'application/merge-patch+json' });
  }

  read<T extends KubeObject>(path: string): T {
    return this.#call('GET', path);
  }

  has(path: string): boolean {
    return this.request('GET', path).status === 200;
  }

  listOf<T extends KubeObject = Pod>(app: string, path = PODS): T[] {
    return this.list(`${path}?labelSelector=app%3D${app}`);
  }

  /** Returns an object's events, each formatted as "Type Reason: message". */
  eventsOf(name: string): string[] {
    return this.list<Event>(`/api/v1/events?fieldSelector=involvedObject.name%3D${name}`).map(
      ({ message, reason, type }) => `${type} ${reason}: ${message}`,
    );
  }

  makeReady(pods: readonly Pod[]): void {
    const conditions = [{ type: 'Ready', status: 'True', lastTransitionTime: this.now }];
    for (const { metadata } of pods) {
      this.patch(`${PODS}/${metadata.name}/status`, { status: { phase: 'Running', conditions } });
    }
  }

  #call<T>(...call: Parameters<ControlLab['request']>): T {
    const { body, status } = this.request(...call);
    if (status >= 300) throw new Error(body);
    return JSON.parse(body) as T;
  }
}

export function templateOf(app: string, spec: object = {}, image = 'v1'): object {
  return { metadata: { labels: { app } }, spec: { containers: [{ name: 'c', image }], ...spec } };
}

export function workload(app: string, spec: object = {}, podSpec: object = {}): object {
  const common = { selector: { matchLabels: { app } }, template: templateOf(app, podSpec) };
  return { metadata: { name: app }, spec: { ...common, ...spec } };
}
