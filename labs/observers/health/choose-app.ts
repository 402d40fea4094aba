import { parseTimestamp } from '../../cluster/api/index.ts';
import type { Deployment, KubeObject, Pod, Service } from '../../cluster/api/index.ts';
import { controllerOf } from '../../cluster/client/pod-control/index.ts';
import { conditionOf, isFinished } from '../state/pod-status.ts';
import { indexOwners, topOwnerOf } from '../state/workloads.ts';

const LONG_RUNNING = ['Deployment', 'StatefulSet', 'DaemonSet'];
/** A pod that is this much younger than its workload is taken to be a replacement. */
const REPLACEMENT_AGE_SECONDS = 10;
/** How far apart a new Deployment's first conditions may be. Timestamps are in whole seconds. */
const FIRST_STATUS_SECONDS = 1;

/** A workload, or the bare pods that share an `app` label. */
export interface App {
  readonly name: string;
  /** The workload, or else the first pod. */
  readonly object: KubeObject;
  readonly pods: Pod[];
  readonly service: Service | undefined;
}

/**
 * Chooses the app that the reader most likely cares about, among those that have started. The order
 * doesn't depend on their health, so the choice survives an outage.
 */
export function chooseApp(
  owners: readonly KubeObject[],
  pods: readonly Pod[],
  services: readonly Service[],
): App | undefined {
  const apps = new Map<string | undefined, App>();
  const add = (key: string | undefined, name: string, object: KubeObject): void => {
    if (apps.has(key) || object.metadata.namespace?.startsWith('kube-')) return;
    apps.set(key, { name, object, pods: [], service: serviceOf(name, object, services) });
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
    if (isBare && isWanted(pod)) add(key, group, pod);
    apps.get(key)?.pods.push(pod);
  }
  return [...apps.values()]
    .filter(
      ({ object, service }) => service ?? (object as Partial<Deployment>).spec?.replicas !== 0,
    )
    .sort((a, b) => rankOf(b) - rankOf(a) || createdSeconds(a.object) - createdSeconds(b.object))
    .find(hasStarted);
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

function rankOf({ name, object, service }: App): number {
  const criteria = [
    name === 'shop',
    object.metadata.namespace === 'default',
    object.kind !== 'Pod',
    service !== undefined,
  ];
  return criteria.reduce((rank, isMet) => rank * 2 + Number(isMet), 0);
}

/** A Service with the app's name counts even if its selector is wrong, since that's an outage. */
export function serviceOf(
  name: string,
  object: KubeObject,
  services: readonly Service[],
): Service | undefined {
  const { labels } = (object as Partial<Deployment>).spec?.template?.metadata ?? object.metadata;
  const routed = services.filter(
    ({ metadata, spec }) =>
      metadata.namespace === object.metadata.namespace &&
      /^\d/.test(spec.clusterIP ?? '') &&
      spec.ports?.[0]?.protocol === 'TCP',
  );
  const selects = ({ spec }: Service): boolean => {
    const selector = Object.entries(spec.selector ?? {});
    return selector.length > 0 && selector.every(([key, value]) => labels?.[key] === value);
  };
  return routed.find(({ metadata }) => metadata.name === name) ?? routed.find(selects);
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

/** Whether the pod has been ready, or has crashed. */
function hasRun(pod: Pod): boolean {
  const changed = conditionOf(pod, 'Ready')?.lastTransitionTime ?? '';
  return (pod.status?.containerStatuses ?? []).some(
    ({ ready, restartCount, state }) =>
      ready ||
      restartCount > 0 ||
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
