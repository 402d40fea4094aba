import { parseTimestamp, type Pod } from '../../../../cluster/api/index.ts';
import { controllerOf, isTerminal } from '../../../../cluster/client/pod-control/index.ts';
import { wallSeconds } from '../../../../cluster/net/tls/tls.ts';
import type { ClientFacts, Task } from '../../../../cluster/kernel/index.ts';
import type { Client } from '../../client/client.ts';
import { Failure } from '../../cli/failure.ts';
import { fetchAll } from '../get/get.ts';
import type { Session } from '../../client/session.ts';

type Refusal = NonNullable<ClientFacts['refusals']>[number];

/** Whether to remove a pod, with any warning or error to report about it. */
interface Verdict {
  readonly goes: boolean;
  readonly warning?: string;
  readonly error?: string;
  readonly reason?: Refusal['reason'];
}

/** The pods to remove from a node, and an error for each reason that the drain can't go ahead. */
export interface PodSelection {
  readonly pods: readonly Pod[];
  readonly warnings: readonly string[];
  readonly errors: readonly Failure[];
}

const STATIC = 'kubernetes.io/config.mirror';

/**
 * Selects the pods to remove from a node. If there are any errors, the caller must not delete
 * anything. Messages are listed in pod order, whereas upstream's order is unspecified.
 *
 * Source: kubectl pkg/drain/drain.go `GetPodsForDeletion`, filters.go
 */
export function* choosePods(session: Session, client: Client, node: string): Task<PodSelection> {
  const labels = session.text('pod-selector');
  const query = {
    fieldSelector: `spec.nodeName=${node}`,
    ...(labels !== '' && { labelSelector: labels }),
  };
  const pods = yield* fetchAll<Pod>(client, '/api/v1/pods', query, session.text('chunk-size'));
  if (pods instanceof Failure) return { pods: [], warnings: [], errors: [pods] };
  const going: Pod[] = [];
  const warnings = new Map<string, string[]>();
  const errors = new Map<string, string[]>();
  const refusals: Refusal[] = [];
  for (const pod of pods) {
    const verdict = yield* filterPod(session, client, pod);
    if (verdict.goes) going.push(pod);
    const name = `${pod.metadata.namespace}/${pod.metadata.name}`;
    if (verdict.warning !== undefined) addTo(warnings, verdict.warning, name);
    if (verdict.error !== undefined) addTo(errors, verdict.error, name);
    if (verdict.reason) refusals.push({ node, pod: pod.metadata.name!, reason: verdict.reason });
  }
  const { process } = session;
  if (refusals.length > 0) process.kernel.changes?.noteClient(process, () => ({ refusals }));
  const list = (reasons: ReadonlyMap<string, readonly string[]>): string[] => {
    return [...reasons].map(([why, names]) => `${why}: ${names.join(', ')}`);
  };
  return {
    pods: going,
    warnings: list(warnings),
    errors: list(errors).map((text) => new Failure(`cannot delete ${text}`)),
  };
}

function addTo(reasons: Map<string, string[]>, why: string, name: string): void {
  reasons.set(why, [...(reasons.get(why) ?? []), name]);
}

/** Runs the drain filters in order. Only the warning of the last filter to run is reported. */
function* filterPod(session: Session, client: Client, pod: Pod): Task<Verdict> {
  if (isPastDeleteTimeout(session, pod)) return { goes: false };
  const ofDaemonSet = yield* filterDaemonSetPod(session, client, pod);
  if (!ofDaemonSet.goes) return ofDaemonSet;
  if (pod.metadata.annotations?.[STATIC] !== undefined) return { goes: false };
  if (isTerminal(pod)) return { goes: true };
  const isLocal = pod.spec.volumes?.some(({ emptyDir }) => emptyDir !== undefined) ?? false;
  if (isLocal && !session.isOn('delete-emptydir-data')) {
    const error = 'Pods with local storage (use --delete-emptydir-data to override)';
    return { goes: false, error, reason: 'local-storage' };
  }
  if (controllerOf(pod) !== undefined) return { goes: true };
  return session.isOn('force')
    ? { goes: true, warning: 'deleting Pods that declare no controller' }
    : {
        goes: false,
        error: 'Pods that declare no controller (use --force to override)',
        reason: 'no-controller',
      };
}

/** Skips DaemonSet pods. They tolerate a cordon, so they would be recreated at once. */
function* filterDaemonSetPod(session: Session, client: Client, pod: Pod): Task<Verdict> {
  const owner = controllerOf(pod);
  const isDaemon = owner?.kind === 'DaemonSet' && owner.apiVersion === 'apps/v1';
  if (!isDaemon || isTerminal(pod)) return { goes: true };
  const path = `/apis/apps/v1/namespaces/${pod.metadata.namespace}/daemonsets/${owner.name}`;
  const found = yield* client.get(path);
  if (found instanceof Failure) {
    const isOrphan = found.isNotFound && session.isOn('force');
    return isOrphan ? { goes: true } : { goes: false, error: found.text };
  }
  return session.isOn('ignore-daemonsets')
    ? { goes: false, warning: 'ignoring DaemonSet-managed Pods' }
    : {
        goes: false,
        error: 'DaemonSet-managed Pods (use --ignore-daemonsets to ignore)',
        reason: 'daemonset',
      };
}

/** True if the pod has been terminating for longer than `--skip-wait-for-delete-timeout`. */
export function isPastDeleteTimeout(session: Session, { metadata }: Pod): boolean {
  const seconds = Number(session.text('skip-wait-for-delete-timeout'));
  const sinceSeconds = parseTimestamp(metadata.deletionTimestamp);
  if (seconds <= 0 || sinceSeconds === undefined) return false;
  return Math.trunc(wallSeconds(session.process) - sinceSeconds) > seconds;
}
