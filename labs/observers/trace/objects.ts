import type { Event } from '../../cluster/api/index.ts';
import type { Process } from '../../cluster/kernel/index.ts';
import type { Container, ContainerdView } from '../../cluster/kubelet/runtime/index.ts';
import { parseJson, type ApiObject, type Call } from './call.ts';
import { programOf } from './hop.ts';

export interface WatchEvent {
  readonly atUs: number;
  /** From the API server to the watcher. */
  readonly route: readonly Process[];
  readonly type: string;
  readonly object: ApiObject;
  /** False if the packet was dropped or the watcher is frozen. */
  isReceived: boolean;
}

/** A pod that the command created, scheduled or deleted, directly or not. */
export interface TracedPod {
  readonly namespace: string;
  readonly name: string;
  readonly isDeleted: boolean;
  /** When it was created, bound or deleted. */
  readonly changedUs: number;
  node: string | undefined;
  /** The watch event that notified the pod's kubelet of the change. */
  event?: WatchEvent;
  /** The first run of each container, by name. */
  readonly containers: Map<string, Container>;
  readonly spec: ApiObject['spec'];
  /** Its kubelet's latest Warning event. */
  warning?: Event;
  /** Its kubelet's latest write. */
  report?: Call;
  /** The scheduler's latest report that no node fits. */
  rejection?: Call;
}

/** The API objects that the command has affected so far. */
export class TracedObjects {
  readonly #uids = new Set<string | undefined>();
  readonly #pods = new Map<string, TracedPod>();
  /** The first EndpointSlice event for each node's kube-proxy. */
  readonly proxyEvents = new Map<string, WatchEvent>();

  get pods(): TracedPod[] {
    return [...this.#pods.values()];
  }

  isAffectedBy(call: Call): boolean {
    // A rejected write returns no object, so read the owner references from the request body.
    const object = call.object ?? (call.error ? parseJson<ApiObject>(call.body) : undefined);
    return this.#pods.has(podKeyOf(call)) || (!!object?.metadata && this.#isRelated(object));
  }

  addWarning(event: Event): void {
    const { kind, name, namespace } = event.involvedObject;
    const pod = kind === 'Pod' && this.#pods.get(`${namespace}/${name}`);
    if (pod) pod.warning = event;
  }

  addWrite(call: Call): void {
    const { method, object } = call;
    const { subresource } = call.resource!;
    const key = podKeyOf(call);
    const [pod, writer] = [this.#pods.get(key), programOf(call.route[0])];
    if (writer === 'kubelet') {
      if (pod) pod.report = call;
      if (pod?.event) pod.event.isReceived = true;
      return;
    }
    if (subresource === 'status') {
      if (pod && writer === 'kube-scheduler') pod.rejection = call;
      return;
    }
    if (object) this.#uids.add(object.metadata.uid);
    if (key === '' || (method !== 'POST' && method !== 'DELETE')) return;
    const [namespace = '', name = ''] = key.split('/');
    const isDeleted = method === 'DELETE' || subresource === 'eviction';
    // A StatefulSet reuses pod names, so move the deleted pod to another key to keep it in the
    // trace.
    if (pod?.isDeleted && !isDeleted) this.#pods.set(`${key} ${pod.changedUs}`, pod);
    const node = object?.spec?.nodeName ?? boundNodeOf(call);
    const spec = object?.spec ?? pod?.spec;
    const changedUs = call.atUs;
    this.#pods.set(key, {
      namespace,
      name,
      isDeleted,
      changedUs,
      node,
      spec,
      containers: new Map(),
    });
    // Follow a deleted pod's owners, so that the replacement pod is traced too.
    if (isDeleted)
      for (const { uid } of object?.metadata.ownerReferences ?? []) this.#uids.add(uid);
  }

  addEvent(event: WatchEvent, isCaused: boolean): void {
    const { kind, metadata } = event.object;
    const host = event.route.at(-1)!.host.name;
    if (kind === 'EndpointSlice' && (isCaused || this.#isRelated(event.object))) {
      if (event.isReceived && !this.proxyEvents.has(host)) this.proxyEvents.set(host, event);
    }
    const pod = kind === 'Pod' && this.#pods.get(`${metadata.namespace}/${metadata.name}`);
    if (!pod || pod.event?.isReceived) return;
    pod.event = event;
    pod.node = host;
    // Look up a deleted pod's containers now, because they may be gone when the trace is next read.
    if (pod.isDeleted) findContainers(pod);
  }

  findContainers(): void {
    for (const pod of this.#pods.values()) if (!hasAllContainers(pod)) findContainers(pod);
  }

  #isRelated({ metadata, spec }: ApiObject): boolean {
    return [metadata, spec?.claimRef ?? {}, ...(metadata.ownerReferences ?? [])].some(
      ({ uid }) => uid && this.#uids.has(uid),
    );
  }
}

export function hasStopped({ containers }: TracedPod): boolean {
  return containers.size > 0 && [...containers.values()].every(({ state }) => state === 'exited');
}

export function boundNodeOf({ body }: Call): string | undefined {
  return parseJson<{ target?: { name: string } }>(body)?.target?.name;
}

function podKeyOf({ object, resource }: Call): string {
  if (resource?.plural !== 'pods') return '';
  return `${resource.namespace}/${object?.metadata.name ?? resource.name}`;
}

function hasAllContainers({ containers, isDeleted, report }: TracedPod): boolean {
  if (isDeleted) return containers.size > 0;
  const { containerStatuses, initContainerStatuses = [] } = report?.object?.status ?? {};
  return containers.size >= (containerStatuses?.length ?? Infinity) + initContainerStatuses.length;
}

function findContainers(pod: TracedPod): void {
  if (!pod.event) return;
  const { object, route } = pod.event;
  const processes = [...route.at(-1)!.host.processes.values()];
  const runtime = processes.find((process) => programOf(process) === 'containerd');
  const view = runtime?.readView() as ContainerdView | undefined;
  for (const container of view?.containers.values() ?? []) {
    const isStopping = container.state === 'running' || container.finishedAtUs >= pod.changedUs;
    const isLive = pod.isDeleted ? isStopping : container.process !== undefined;
    if (
      isLive &&
      container.sandbox.podUid === object.metadata.uid &&
      !pod.containers.has(container.name)
    )
      pod.containers.set(container.name, container);
  }
}
