import { parseTimestamp } from '../../cluster/api/index.ts';
import type { Deployment, KubeObject, Pod, Service } from '../../cluster/api/index.ts';
import { controllerOf } from '../../cluster/client/pod-control/index.ts';
import type { Kernel } from '../../cluster/kernel/index.ts';
import { conditionOf, isFinished } from '../state/pod-status.ts';
import type { StoredObjects } from '../state/stored-objects.ts';
import { indexOwners, topOwnerOf } from '../state/workloads.ts';
import { listFormerServices, type FormerService } from './former-services.ts';
import { rankApps } from './rank-apps.ts';

const LONG_RUNNING = ['Deployment', 'StatefulSet', 'DaemonSet'];
/** A pod that is this much younger than its workload is taken to be a replacement. */
const REPLACEMENT_AGE_SECONDS = 10;
/** How far apart a new Deployment's first conditions may be. Timestamps are in whole seconds. */
const FIRST_STATUS_SECONDS = 1;
/** The reasons for which a container waits after a failure, such as `ErrImagePull`. */
const START_FAILURE = /Err|BackOff|Invalid/;

/** A workload, or the bare pods that share an `app` label. */
export interface App {
  readonly name: string;
  /** Set if an app in another namespace has the same name. */
  readonly namespace?: string;
  /** The workload, or else the first pod. */
  readonly object: KubeObject;
  readonly pods: Pod[];
  readonly service: Service | undefined;
  /** Set instead of `service` if that was deleted, or edited so that it leads to no app. */
  readonly lostService?: Service | undefined;
  /** It had an earlier Service, so waiting for this one's rules is part of an outage. */
  readonly wasServed?: boolean;
}

export const chooseApp = (stored: StoredObjects, kernel: Kernel): App | undefined =>
  listApps(stored, kernel)[0];

/**
 * The apps that have started or failed to, beginning with the one that the reader most likely cares
 * about. The order doesn't depend on their health, so the choice survives an outage.
 */
export function listApps(stored: StoredObjects, kernel: Kernel): App[] {
  const owners = stored.owners();
  const pods = stored.pods();
  const services = stored.services();
  // A Service that was switched to another app's pods still serves its clients.
  const isSwitched = (earlier: Service): boolean =>
    services.some((one) => isSuccessor(one, earlier, pods));
  const former = listFormerServices(kernel);
  const apps = new Map<string | undefined, App>();
  const add = (key: string | undefined, name: string, object: KubeObject): void => {
    if (apps.has(key) || object.metadata.namespace?.startsWith('kube-')) return;
    const service = serviceOf(name, object, services);
    const earlier = findEarlierService(name, object, former);
    const lostService = service || (earlier && isSwitched(earlier)) ? undefined : earlier;
    apps.set(key, { name, object, pods: [], service, lostService, wasServed: Boolean(earlier) });
  };
  for (const owner of owners) {
    if (LONG_RUNNING.includes(owner.kind!)) add(owner.metadata.uid, owner.metadata.name!, owner);
    else if (isUnownedSet(owner)) add(owner.metadata.uid, withoutHash(owner), owner);
  }
  const index = indexOwners(owners);
  for (const pod of pods) {
    if (isFinished(pod)) continue;
    const { labels, name, namespace } = pod.metadata;
    const isBare = !controllerOf(pod) && pod.spec.restartPolicy === 'Always';
    const group = labels?.['app'] ?? name!;
    const key = isBare ? `${namespace}/${group}` : topOwnerOf(pod, index)?.uid;
    if (isBare && (isWanted(pod) || isStillServing(pod, group, services))) add(key, group, pod);
    apps.get(key)?.pods.push(pod);
  }
  const started = [...apps.values()]
    .filter(
      ({ object, service }) => service ?? (object as Partial<Deployment>).spec?.replicas !== 0,
    )
    .filter(hasStarted);
  return withNamespaces(rankApps(started, kernel), [...apps.values()]);
}

function withNamespaces(chosen: readonly App[], all: readonly App[]): App[] {
  const namespaces = new Map<string, Set<string>>();
  for (const { name, object } of all) {
    namespaces.set(
      name,
      (namespaces.get(name) ?? new Set<string>()).add(object.metadata.namespace!),
    );
  }
  return chosen.map((app) =>
    namespaces.get(app.name)!.size > 1
      ? { ...app, namespace: app.object.metadata.namespace! }
      : app,
  );
}

function isSuccessor(service: Service, { metadata }: Service, pods: readonly Pod[]): boolean {
  const { name, namespace } = service.metadata;
  return (
    name === metadata.name &&
    namespace === metadata.namespace &&
    isRouted(service) &&
    pods.some(
      (pod) => pod.metadata.namespace === namespace && selects(service, pod.metadata.labels),
    )
  );
}

function findEarlierService(
  name: string,
  object: KubeObject,
  former: readonly FormerService[],
): Service | undefined {
  const known = former.filter(({ laterUids }) => !laterUids.has(object.metadata.uid));
  return serviceOf(
    name,
    object,
    known.map(({ service }) => service),
  );
}

function isUnownedSet(object: KubeObject): boolean {
  const { kind, spec } = object as Partial<Deployment>;
  return kind === 'ReplicaSet' && !controllerOf(object) && spec?.replicas !== 0;
}

/** An orphaned ReplicaSet is still the same app, so it keeps its Deployment's name. */
function withoutHash({ metadata: { labels, name = '' } }: KubeObject): string {
  const suffix = `-${labels?.['pod-template-hash']}`;
  return name.endsWith(suffix) ? name.slice(0, -suffix.length) : name;
}

/** Nobody chose to delete an evicted pod, and it serves until its kubelet stops it. */
export function isWanted(pod: Pod): boolean {
  return (
    !pod.metadata.deletionTimestamp ||
    conditionOf(pod, 'DisruptionTarget')?.reason === 'DeletionByTaintManager'
  );
}

/** A Service with no ready endpoint keeps sending requests to a terminating pod that's ready. */
function isStillServing(pod: Pod, name: string, services: readonly Service[]): boolean {
  return conditionOf(pod, 'Ready')?.status === 'True' && Boolean(serviceOf(name, pod, services));
}

/** A Service with the app's name counts even if its selector is wrong, since that's an outage. */
export function serviceOf(
  name: string,
  object: KubeObject,
  services: readonly Service[],
): Service | undefined {
  const { labels } = (object as Partial<Deployment>).spec?.template?.metadata ?? object.metadata;
  const routed = services.filter(
    (service) => service.metadata.namespace === object.metadata.namespace && isRouted(service),
  );
  return (
    routed.find(({ metadata }) => metadata.name === name) ??
    routed.find((service) => selects(service, labels))
  );
}

function isRouted({ spec }: Service): boolean {
  return /^\d/.test(spec.clusterIP ?? '') && spec.ports?.[0]?.protocol === 'TCP';
}

function selects({ spec }: Service, labels: KubeObject['metadata']['labels']): boolean {
  const selector = Object.entries(spec.selector ?? {});
  return selector.length > 0 && selector.every(([key, value]) => labels?.[key] === value);
}

/** Read from the objects, because remembering it would depend on when the observer was called. */
function hasStarted(app: App): boolean {
  const { object, pods } = app;
  if (pods.some(hasRun)) return true;
  if (object.kind !== 'Deployment') return pods.some((pod) => isReplacement(pod, app));
  const { metadata, status } = object as Deployment;
  return (
    Number(metadata.annotations?.['deployment.kubernetes.io/revision']) > 1 ||
    status?.conditions?.some(({ reason }) => reason === 'NewReplicaSetAvailable') === true ||
    hasLostAvailability(object as Deployment)
  );
}

/**
 * A deleted ReplicaSet comes back with the same revision and all new pods, like a first rollout.
 * But a first rollout gets both of these conditions together.
 */
function hasLostAvailability({ status }: Deployment): boolean {
  const changedSeconds = (wanted: string): number =>
    parseTimestamp(status?.conditions?.find(({ type }) => type === wanted)?.lastTransitionTime) ??
    NaN;
  return changedSeconds('Available') - changedSeconds('Progressing') > FIRST_STATUS_SECONDS;
}

/** Whether the pod has been ready, has crashed, or can't start its container. */
function hasRun(pod: Pod): boolean {
  const changed = conditionOf(pod, 'Ready')?.lastTransitionTime ?? '';
  return (pod.status?.containerStatuses ?? []).some(
    ({ ready, restartCount, state }) =>
      ready ||
      restartCount > 0 ||
      START_FAILURE.test(state?.waiting?.reason ?? '') ||
      state?.terminated !== undefined ||
      changed > (state?.running?.startedAt ?? changed),
  );
}

export function isReplacement(pod: Pod, { object }: App): boolean {
  return createdSeconds(pod) - createdSeconds(object) > REPLACEMENT_AGE_SECONDS;
}

export function createdSeconds({ metadata }: KubeObject): number {
  return parseTimestamp(metadata.creationTimestamp) ?? 0;
}
