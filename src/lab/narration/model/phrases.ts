import type {
  ComponentState,
  PodState,
  Scene,
  WorkloadState,
} from '../../../../labs/host/protocol/protocol.ts';
import { quorumOf } from '../../../../labs/observers/account/quorum.ts';
import * as wording from '../../../../labs/observers/account/wording.ts';
import { formatList } from '../../../ui/format-list.ts';
import { plural } from '../../../ui/plural.ts';
import { isAside, isDrawn, type Moment } from './sentence.ts';

type Named = Pick<PodState, 'namespace' | 'name'>;

const NAMES_MAX = 3;
const COMPONENT_NOUNS: Readonly<Record<string, string>> = {
  'kube-apiserver': 'The API server',
  'kube-scheduler': 'The scheduler',
  'kube-controller-manager': 'The controller manager',
  kubelet: 'The kubelet',
  haproxy: 'HAProxy',
};

/** As the chapters call it, for the start of a sentence. */
export function componentName({ name }: ComponentState): string {
  return COMPONENT_NOUNS[name] ?? name;
}

/** `shop` in the default namespace, `kube-system/coredns` in any other. */
export function qualifiedName({ name, namespace }: Named): string {
  return namespace === 'default' || namespace === '' ? name : `${namespace}/${name}`;
}

/** Drops the ReplicaSet's hash, as the diagram does. */
export function podName(pod: Named & Pick<PodState, 'replicaSet'>): string {
  const name = qualifiedName(pod);
  return pod.replicaSet ? name.replace(/-[a-z\d]{6,10}(?=-[^-]+$)/, '') : name;
}

/** `Pod web stays`, or `2 pods stay`. */
export function formatPods(pods: readonly PodState[], one: string, many: string): string {
  return pods.length === 1 ? `Pod ${podName(pods[0]!)} ${one}` : `${pods.length} pods ${many}`;
}

export function formatHosts(hosts: readonly (string | undefined)[]): string {
  const names = [...new Set(hosts.flatMap((host) => host ?? []))].sort();
  return names.length > NAMES_MAX ? `${names.length} hosts` : formatList(names);
}

export function hostsAre(hosts: readonly string[]): string {
  return `${formatHosts(hosts)} ${hosts.length > 1 ? 'are' : 'is'}`;
}

/** A predicate: `is stopped`. */
export function formatStatus({ problem, status }: ComponentState): string {
  if (problem === 'cert expired') return 'is using an expired certificate';
  if (problem === 'shutting down') return 'is shutting down';
  if (problem === 'other cluster') return 'is a separate cluster';
  if (problem === 'wiped') return 'was wiped, but is still a member';
  if (status === 'crashing')
    return problem ? `can’t start: ${problem}` : 'is restarting after an exit';
  if (problem === 'not ready') return 'isn’t ready';
  if (status === 'running' && problem?.startsWith('no ')) return `has ${problem}`;
  if (status === 'running' || status === 'absent') return `isn’t working: ${problem}`;
  return status === 'off' ? 'is powered off' : `is ${status}`;
}

export function formatQuorum(scene: Scene): string {
  return wording.formatQuorum(quorumOf(scene));
}

export function appName(name: string): string {
  return name === 'shop' ? 'shop' : `${name} app`;
}

export function appWorkload({ cluster, health }: Scene): WorkloadState | undefined {
  const all = cluster?.workloads.filter(
    (one) => hasReplicas(one) && one.namespace !== 'kube-system',
  );
  return health ? all?.find(({ name }) => name === health.app?.name) : all?.[0];
}

export function hasReplicas({ custom, desired, kind }: WorkloadState): boolean {
  return desired !== undefined && !custom && !kind.endsWith('Job');
}

export function isLive({ isFinished, isOrphan, status }: PodState): boolean {
  return !isFinished && !isOrphan && status !== 'Terminating';
}

export function replicasOf(
  { cluster }: Scene,
  { kind, name, namespace }: WorkloadState,
): PodState[] {
  return cluster!.pods.filter(
    (pod) =>
      pod.owner?.name === name &&
      pod.owner.kind === kind &&
      pod.namespace === namespace &&
      isLive(pod),
  );
}

/** The reader's pods that have a node and were created after all of these, newest first. */
export function findNewerPods({ cluster }: Scene, pods: readonly PodState[]): PodState[] {
  const lastUs = Math.max(...pods.map(({ createdUs }) => createdUs));
  return cluster!.pods
    .filter((one) => one.node && one.namespace !== 'kube-system' && one.createdUs > lastUs)
    .sort((a, b) => b.createdUs - a.createdUs);
}

/** `2 of 4 replicas ready`. One that the API wrongly believes to be running doesn't count. */
export function formatReplicas(scene: Scene, workload: WorkloadState): string {
  const up = replicasOf(scene, workload).filter(({ isReady, isRunning }) => isReady && isRunning);
  return `${up.length} of ${plural(workload.desired ?? 0, 'replica')} ready`;
}

/** A sentence about the application's replicas, or nothing if it has none. */
export function formatAppReplicas(scene: Scene): string {
  const app = appWorkload(scene);
  return app ? `The ${appName(app.name)} has ${formatReplicas(scene, app)}.` : '';
}

/** `The API still works`, unless it had lost etcd's quorum earlier in the step. */
export function formatWorks({ events = [], scene }: Moment): string {
  const regained = events.findLast(({ text }) => text.startsWith('etcd has quorum'));
  const isBack =
    regained &&
    !events.some(
      ({ atUs, text }) =>
        atUs > regained.atUs && /(powered off|stopped|shutting down)\.$/.test(text),
    );
  if (scene.cluster) return isBack ? 'The API is back' : 'The API still works';
  return isBack ? 'Writes work again' : 'Writes still work';
}

/** Empty unless the controller manager's Lease changed hands in this step, and it's drawn. */
export function formatTakeover(moment: Moment): string {
  const { events = [], scene, untaught } = moment;
  const name = 'kube-controller-manager';
  const leader = scene.cluster?.components.find(
    (one) => one.name === name && one.role === 'leader',
  );
  const hasMoved = events.some(({ subject }) => subject === `leader/${name}`);
  return leader && hasMoved && isDrawn(moment, name) && !isAside('Lease', untaught)
    ? `The controller manager on ${leader.host} took over.`
    : '';
}

export function victimsOf(pods: readonly PodState[]): string[] {
  return pods.map(({ name, owner }) => owner?.name ?? name);
}

export function subjectOf({ host, name }: ComponentState): string {
  return `${host}/${name}`;
}
