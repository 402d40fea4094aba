import type { KubeObject, Pod, Status } from '../../../../cluster/api/index.ts';
import { runConcurrently } from '../../../../cluster/client/pod-control/index.ts';
import { formatDuration } from '../../../../cluster/logging/zap.ts';
import { SECOND, sleep, type Task } from '../../../../cluster/kernel/index.ts';
import type { DryRun } from '../../objects/change.ts';
import type { Client } from '../../client/client.ts';
import { Failure } from '../../cli/failure.ts';
import { parseDuration } from '../../cli/flags.ts';
import type { Session } from '../../client/session.ts';
import { isPastDeleteTimeout } from './choose-pods.ts';

const RETRY_US = 5 * SECOND;
const POLL_INTERVAL_US = SECOND;

interface EvictionContext {
  readonly session: Session;
  readonly client: Client;
  readonly dryRun: DryRun;
  /** The deadline on the simulated clock. It's computed from `limitUs`, the `--timeout` value. */
  readonly endUs: number;
  readonly limitUs: number;
}

/**
 * Removes pods and waits until they are gone. Uses the Eviction API if the server supports it, so a
 * PodDisruptionBudget can hold up the drain.
 *
 * Source: kubectl pkg/drain/drain.go `DeleteOrEvictPods`
 *
 * @returns a single failure if the whole operation was aborted, or else one per pod that couldn't
 * be evicted
 */
export function* deleteOrEvictPods(
  session: Session,
  client: Client,
  pods: readonly Pod[],
  dryRun: DryRun,
): Task<readonly Failure[] | Failure> {
  if (pods.length === 0) return [];
  const limitUs = parseDuration(session.text('timeout')) || Infinity;
  if (!session.isOn('disable-eviction')) {
    const canEvict = yield* supportsEviction(client);
    if (canEvict instanceof Failure) return canEvict;
    if (canEvict) {
      const endUs = session.process.nowUs + limitUs;
      const failures: Failure[] = [];
      const ending = { session, client, dryRun, endUs, limitUs };
      const evictions = pods.map((pod) => keepFailure(evictPod(ending, pod), failures));
      yield* runConcurrently(session.process, evictions);
      return failures;
    }
  }
  return (yield* deletePods({ session, client, dryRun, endUs: 0, limitUs }, pods)) ?? [];
}

interface ApiResource {
  readonly name: string;
  readonly kind: string;
}

function* supportsEviction(client: Client): Task<boolean | Failure> {
  const list = yield* client.get<{ readonly resources: readonly ApiResource[] }>('/api/v1');
  if (list instanceof Failure) return list;
  return list.resources.some(({ kind, name }) => name === 'pods/eviction' && kind === 'Eviction');
}

/** Collects failures in the order they occur. */
function* keepFailure(task: Task<Failure | undefined>, failures: Failure[]): Task<void> {
  const failed = yield* task;
  if (failed) failures.push(failed);
}

/** Retries the eviction until it's accepted, then waits for the pod to be deleted. */
function* evictPod(ending: EvictionContext, pod: Pod): Task<Failure | undefined> {
  const { client, dryRun, endUs, limitUs, session } = ending;
  const { process } = session;
  const { name, namespace } = pod.metadata;
  const what = `error when evicting pods/${JSON.stringify(name)} -n ${JSON.stringify(namespace)}`;
  let current = pod;
  for (;;) {
    if (dryRun === 'none') yield* logStart(session, 'eviction', current);
    const dryRunSuffix = dryRun === 'server' ? ' (server dry run)' : '';
    yield* process.print(`evicting pod ${namespace}/${name}${dryRunSuffix}\n`);
    if (process.nowUs >= endUs) {
      return new Failure(`${what}: global timeout reached: ${formatDuration(limitUs)}`);
    }
    const refused = yield* sendEviction(ending, current);
    if (refused === undefined) break;
    if (refused.isNotFound) return undefined;
    const isEnding = isNamespaceTerminating(refused.status);
    if (isEnding && current.metadata.deletionTimestamp !== undefined) break;
    if (refused.status?.reason !== 'TooManyRequests' && !isEnding) {
      return new Failure(`${what}: ${refused.text}`);
    }
    const where = isEnding
      ? `error when evicting pod "${name}" from terminating namespace "${namespace}"`
      : what;
    const again = `(will retry after ${formatDuration(RETRY_US)})`;
    yield* process.warn(`${where} ${again}: ${refused.text}\n`);
    yield* sleep(RETRY_US);
    const fresh = yield* client.get<Pod>(podPath(current));
    if (!(fresh instanceof Failure)) current = fresh;
  }
  if (dryRun === 'server') return undefined;
  const failed = yield* waitGone(ending, [current], 'eviction');
  if (failed === undefined) return undefined;
  const pending = `pod "${name}" in namespace "${namespace}"`;
  return new Failure(`error when waiting for ${pending} to terminate: ${failed.text}`);
}

function* sendEviction(
  { client, dryRun, session }: EvictionContext,
  pod: Pod,
): Task<Failure | undefined> {
  const { name, namespace } = pod.metadata;
  const body = {
    apiVersion: 'policy/v1',
    kind: 'Eviction',
    metadata: { name, namespace },
    deleteOptions: deleteOptions(session, dryRun),
  };
  const answer = yield* client.call('POST', `${podPath(pod)}/eviction`, { body });
  return answer instanceof Failure ? answer : undefined;
}

function deleteOptions(session: Session, dryRun: DryRun): object {
  const seconds = Number(session.text('grace-period'));
  return {
    ...(seconds >= 0 && { gracePeriodSeconds: seconds }),
    ...(dryRun === 'server' && { dryRun: ['All'] }),
  };
}

/** An eviction is a create request, so it's rejected in a terminating namespace. */
function isNamespaceTerminating(status: Status | undefined): boolean {
  const causes = status?.reason === 'Forbidden' ? (status.details?.causes ?? []) : [];
  return causes.some(({ reason }) => reason === 'NamespaceTerminating');
}

/**
 * Deletes pods directly, bypassing PodDisruptionBudgets.
 *
 * In a server-side dry run, this doesn't wait for the pods to disappear. That matches kubectl 1.37,
 * whereas 1.36 does wait.
 */
function* deletePods(ending: EvictionContext, pods: readonly Pod[]): Task<Failure | undefined> {
  const { client, dryRun, limitUs, session } = ending;
  for (const pod of pods) {
    const body = { kind: 'DeleteOptions', apiVersion: 'v1', ...deleteOptions(session, dryRun) };
    const answer = yield* client.call('DELETE', podPath(pod), { body });
    if (answer instanceof Failure && !answer.isNotFound) return answer;
    if (dryRun === 'none') yield* logStart(session, 'deletion', pod);
  }
  if (dryRun === 'server') return undefined;
  const endUs = session.process.nowUs + limitUs;
  return yield* waitGone({ ...ending, endUs }, pods, 'deletion');
}

/** Polls every second until the pods are gone or the deadline passes. */
function* waitGone(
  { client, endUs, session }: EvictionContext,
  pods: readonly Pod[],
  how: 'eviction' | 'deletion',
): Task<Failure | undefined> {
  const { process } = session;
  const ended = how === 'eviction' ? 'evicted' : 'deleted';
  let pending = pods;
  for (;;) {
    const staying: Pod[] = [];
    for (const pod of pending) {
      const { name, uid } = pod.metadata;
      const found = yield* client.get<Pod>(podPath(pod));
      if (found instanceof Failure ? found.isNotFound : found.metadata.uid !== uid) {
        yield* process.print(`pod/${name} ${ended}\n`);
      } else if (found instanceof Failure) {
        yield* process.print(`pod/${name} ${how} failed\n`);
        return found;
      } else if (isPastDeleteTimeout(session, found)) {
        const seconds = session.text('skip-wait-for-delete-timeout');
        const since = `has DeletionTimestamp older than ${seconds} seconds`;
        yield* process.print(`pod "${name}" ${since}, skipping\n`);
      } else staying.push(pod);
    }
    if (staying.length === 0) return undefined;
    pending = staying;
    yield* sleep(Math.min(POLL_INTERVAL_US, Math.max(0, endUs - process.nowUs)));
    if (process.nowUs >= endUs) return new Failure('context deadline exceeded');
  }
}

function* logStart({ process, verbosity }: Session, how: string, pod: Pod): Task<void> {
  if (verbosity >= 2) yield* process.print(`pod/${pod.metadata.name} ${how} started\n`);
}

function podPath({ metadata }: KubeObject): string {
  return `/api/v1/namespaces/${metadata.namespace}/pods/${metadata.name}`;
}
