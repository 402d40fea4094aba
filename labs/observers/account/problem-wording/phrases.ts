/* The words that problems share with each other, and with the news of a change. */
import type { Scene } from '../../scene-shape.ts';
import type { ComponentName, PodState, WorkloadState } from '../../state/state-shape.ts';
import { hasChangedQuorum } from '../edited-rules.ts';
import type { Named } from '../event-shape.ts';
import { qualifiedName } from '../event-wording.ts';
import { quorumOf } from '../quorum.ts';
import { isFailing } from '../verdict.ts';
import {
  formatAppFailure,
  formatAppName,
  formatCount,
  formatHosts,
  formatQuorum,
} from '../wording.ts';
import { appWorkload, replicasOf } from '../workloads.ts';

export interface Words {
  /** The part in bold, without its period. */
  readonly lead: string;
  readonly rest: string;
  /** The lead as it reads after a colon, if it can explain an app's outage there. */
  readonly clause?: string | undefined;
  /** 'good' includes a fault that the cluster has survived. */
  readonly tone: 'good' | 'waiting' | 'bad';
}

/** A lead that can also follow a colon. */
export type Phrase = Pick<Words, 'lead' | 'clause'>;

export const BY_CHANGED_QUORUM = ' under the changed rule in quorum.ts';

const NAMES_MAX = 3;
const COMPONENT_NOUNS: Readonly<Partial<Record<ComponentName, string>>> = {
  'kube-apiserver': 'API server',
  'kube-scheduler': 'scheduler',
  'kube-controller-manager': 'controller manager',
  kubelet: 'kubelet',
};

export function joinSentences(...sentences: readonly (string | false | undefined)[]): string {
  return sentences.filter(Boolean).join(' ');
}

/** As the chapters call it. */
export function componentName({ name }: { readonly name: ComponentName }, article = 'The'): string {
  const noun = COMPONENT_NOUNS[name];
  if (noun) return `${article} ${noun}`;
  return name === 'haproxy' ? 'HAProxy' : name;
}

/** Drops the ReplicaSet's hash, as the diagram does. */
export function podName(pod: Named & Pick<PodState, 'replicaSet'>): string {
  const name = qualifiedName(pod);
  return pod.replicaSet ? name.replace(/-[a-z\d]{6,10}(?=-[^-]+$)/, '') : name;
}

/** @param opening A first word that has a capital only because it comes first. */
export function toPhrase(words: string, opening?: 'The' | 'No' | 'Pod' | 'A'): Phrase {
  return opening
    ? { lead: `${opening} ${words}`, clause: `${opening.toLowerCase()} ${words}` }
    : { lead: words, clause: words };
}

/** `Pod web stays`, or `2 pods stay`. */
export function phrasePods(pods: readonly PodState[], one: string, many: string): Phrase {
  return pods.length === 1
    ? toPhrase(`${podName(pods[0]!)} ${one}`, 'Pod')
    : toPhrase(`${pods.length} pods ${many}`);
}

export function formatPods(pods: readonly PodState[], one: string, many: string): string {
  return phrasePods(pods, one, many).lead;
}

/** Sorted and without repeats, or only their number if there are many. */
export function nameHosts(hosts: readonly (string | undefined)[]): string {
  const names = [...new Set(hosts.flatMap((host) => host ?? []))].sort();
  return names.length > NAMES_MAX ? `${names.length} hosts` : formatHosts(names);
}

export function hostsAre(hosts: readonly string[]): string {
  return `${nameHosts(hosts)} ${hosts.length > 1 ? 'are' : 'is'}`;
}

/** `etcd has 2 of 3 members, and needs 2`. */
export function formatMembers(scene: Scene): string {
  const etcd = quorumOf(scene);
  return formatQuorum(etcd) + (hasChangedQuorum(scene, etcd) ? BY_CHANGED_QUORUM : '');
}

/** `2 of 4 replicas ready`. One that the API wrongly believes to be running doesn't count. */
export function formatReplicas(scene: Scene, workload: WorkloadState): string {
  const up = replicasOf(scene, workload).filter(({ isReady, isRunning }) => isReady && isRunning);
  return `${up.length} of ${formatCount(workload.desired ?? 0, 'replica')} ready`;
}

/** A sentence about the application's replicas, or nothing if it has none. */
export function formatAppReplicas(scene: Scene): string {
  const app = appWorkload(scene);
  return app ? `The ${formatAppName(app.name)} has ${formatReplicas(scene, app)}.` : '';
}

/** No sentence may say that the API works, or that etcd takes writes, without this. */
export function isApiUp({ health }: Scene): boolean {
  return health?.api?.level === 'up' && !health.api.isElecting;
}

export function formatStillWorks({ cluster }: Scene): string {
  return cluster ? 'The API still works' : 'Writes still work';
}

/**
 * Without a period. No other function says that the app works.
 *
 * @param isDespite Whether it follows bad news.
 */
export function formatAppState({ health }: Scene, isDespite: boolean): string {
  const app = health?.app;
  if (!app || app.level === 'unknown') return '';
  if (isFailing(app)) return formatAppFailure(app);
  const name = `The ${formatAppName(app.name)}`;
  if (app.level === 'running') return `${name} is ${isDespite ? 'still ' : ''}running`;
  return `${name} ${isDespite ? 'still serves' : 'is serving'}`;
}

/** For after bad news. */
export function formatApp(scene: Scene): string {
  const state = formatAppState(scene, true);
  return state && `${state}.`;
}

export function formatWhatWorks(scene: Scene): string {
  return joinSentences(isApiUp(scene) && `${formatStillWorks(scene)}.`, formatApp(scene));
}

/** For after the good news that the API works. */
export function formatFailingApp(scene: Scene): string {
  return isFailing(scene.health?.app) ? formatApp(scene) : '';
}

/** Empty unless an upgrade is under way. */
export function formatVersions({ cluster }: Scene): string {
  const components = cluster?.components ?? [];
  const newest = components
    .flatMap(({ version }) => version ?? [])
    .sort(compareVersions)
    .at(-1);
  const count = (name: ComponentName): string => {
    const alike = components.filter((component) => component.name === name);
    return `${alike.filter(({ version }) => version === newest).length} of ${alike.length}`;
  };
  return newest
    ? `${count('kube-apiserver')} API servers and ${count('kubelet')} kubelets run ${newest}.`
    : '';
}

function compareVersions(a: string, b: string): number {
  const numbersOf = (version: string): number[] => version.match(/\d+/g)?.map(Number) ?? [];
  const others = numbersOf(b);
  return (
    numbersOf(a)
      .map((number, at) => number - (others[at] ?? 0))
      .find(Boolean) ?? 0
  );
}
