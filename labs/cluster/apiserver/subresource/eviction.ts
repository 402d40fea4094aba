import {
  budgetConditions,
  evictionKind,
  failure,
  isBudgetOf,
  isStatus,
  namespaceKind,
  notFound,
  podDisruptionBudgetKind,
  succeeded,
  type Eviction,
  type Kind,
  type KubeObject,
  type Pod,
  type PodCondition,
  type PodDisruptionBudget,
  type Status,
} from '../../api/index.ts';
import { isReady, isTerminal } from '../../client/pod-control/index.ts';
import { formatRfc3339, MILLISECOND, sleep, type Process, type Task } from '../../kernel/index.ts';
import { namespaceTerminating } from '../admission/namespace-lifecycle.ts';
import { decodeBody } from '../handlers/decode.ts';
import { checkPreconditions, type DeleteOptions } from '../registry/deletion.ts';
import { internalContext } from '../housekeeping/housekeeping.ts';
import { objectReply } from '../pipeline/pipeline.ts';
import { recordDeletion } from '../registry/record-stages.ts';
import type { CallContext, Registry } from '../registry/registry.ts';
import type { ApiReply, ApiRequest } from '../pipeline/request.ts';
import { fieldErrorHandler, readWriteOptions } from '../handlers/write-options.ts';

/** Source: `EvictionsRetry` */
const TRIES_MAX = 20;
const PAUSE_US = 500 * MILLISECOND;

interface EvictionContext {
  readonly process: Process;
  readonly pods: Registry;
  readonly budgets: Registry;
  readonly context: CallContext;
  readonly options: DeleteOptions;
}

/**
 * Deletes a pod unless that would violate its PodDisruptionBudget.
 *
 * An eviction decrements `disruptionsAllowed` before it deletes the pod. That write is conditional,
 * so two concurrent evictions can't both use the last allowed disruption.
 *
 * Source: pkg/registry/core/pod/storage/eviction.go
 */
export function* handleEviction(
  pods: Registry,
  request: ApiRequest,
  registries: ReadonlyMap<Kind, Registry>,
): Task<ApiReply> {
  const { deadlineUs, info, user } = request;
  const given = readWriteOptions(request);
  if (isStatus(given)) return objectReply(given);
  const sent = decodeBody(request, evictionKind, fieldErrorHandler(request, given.validation));
  if (isStatus(sent)) return objectReply(sent);
  const { name, namespace } = info;
  const registryOf = (kind: unknown): Registry => registries.get(kind as Kind)!;
  const home = registryOf(namespaceKind);
  const { deletionTimestamp } = home.cache.get(home.key('', namespace))?.object.metadata ?? {};
  if (deletionTimestamp !== undefined) {
    return objectReply(namespaceTerminating(pods.resource, name, namespace));
  }
  const { deleteOptions: options = {} } = sent as Eviction;
  const isDryRun = given.isDryRun || (options.dryRun?.length ?? 0) > 0;
  const { process } = request.stream.link.connection;
  const budgets = registryOf(podDisruptionBudgetKind);
  const context = { user, deadlineUs, isDryRun, stages: request.stages };
  const evicting: EvictionContext = { process, pods, budgets, context, options };
  const refusal = yield* evict(evicting, namespace, name);
  return refusal ? objectReply(refusal) : objectReply(succeeded(), 201);
}

function* evict(
  evicting: EvictionContext,
  namespace: string,
  name: string,
): Task<Status | undefined> {
  const { context, options, pods } = evicting;
  const isPinned = options.preconditions?.resourceVersion !== undefined;
  for (let tries = 1; ; tries++) {
    const stored = yield* pods.storage.get(pods.key(namespace, name), context.deadlineUs);
    if (stored === undefined) return notFound(pods.resource, name);
    if (isStatus(stored)) return stored;
    const pod = stored.object as Pod;
    if (!canIgnoreBudget(pod)) return yield* evictByBudget(evicting, pod);
    // A pending pod could become ready before the delete, so require that it hasn't changed.
    const mayTurnReady = !isTerminal(pod) && pod.metadata.deletionTimestamp === undefined;
    const refusal = yield* markAndDeletePod(evicting, pod, mayTurnReady);
    if (refusal?.reason !== 'Conflict' || isPinned || tries === TRIES_MAX) return refusal;
    yield* sleep(PAUSE_US);
  }
}

/** Terminated, terminating and pending pods can be evicted without checking the budget. */
function canIgnoreBudget(pod: Pod): boolean {
  const isGoing = pod.metadata.deletionTimestamp !== undefined;
  return isTerminal(pod) || isGoing || pod.status?.phase === 'Pending';
}

function* evictByBudget(evicting: EvictionContext, pod: Pod): Task<Status | undefined> {
  const { budgets, context } = evicting;
  const folder = budgets.key(pod.metadata.namespace ?? '', '');
  const listed = yield* budgets.storage.list(folder, {}, context.deadlineUs);
  if (isStatus(listed)) return listed;
  const found = listed.items
    .map(({ object }) => object as PodDisruptionBudget)
    .filter((budget) => isBudgetOf(budget, pod));
  const [budget, another] = found;
  if (another) return TWO_BUDGETS;
  if (!budget) return yield* markAndDeletePod(evicting, pod, false);
  if (!isReady(pod) && canEvictUnready(budget)) {
    const refusal = yield* markAndDeletePod(evicting, pod, true);
    const isPinned = evicting.options.preconditions?.resourceVersion !== undefined;
    return refusal?.reason === 'Conflict' && !isPinned ? notProcessed(budget) : refusal;
  }
  const refusal = yield* decrementBudget(evicting, budget, pod.metadata.name ?? '');
  return refusal ?? (yield* markAndDeletePod(evicting, pod, false));
}

/** Whether the budget lets an unready pod be evicted without using up a disruption. */
function canEvictUnready({ spec, status }: PodDisruptionBudget): boolean {
  if (spec?.unhealthyPodEvictionPolicy === 'AlwaysAllow') return true;
  const { currentHealthy = 0, desiredHealthy = 0 } = status ?? {};
  return desiredHealthy > 0 && currentHealthy >= desiredHealthy;
}

/**
 * Decrements `disruptionsAllowed`, or returns a 429 if none are left. Source: `checkAndDecrement`
 */
function* decrementBudget(
  { budgets, context, process }: EvictionContext,
  { metadata }: PodDisruptionBudget,
  pod: string,
): Task<Status | undefined> {
  const { name = '', namespace = '' } = metadata;
  const now = formatRfc3339(process.wallUs);
  const take = (current: KubeObject): KubeObject | Status => {
    const budget = current as PodDisruptionBudget;
    const { status } = budget;
    const observed = status?.observedGeneration ?? 0;
    if (!status || observed < (budget.metadata.generation ?? 0)) return notProcessed(budget);
    if (status.disruptionsAllowed <= 0) return exhausted(budget);
    const disruptionsAllowed = status.disruptionsAllowed - 1;
    const disruptedPods = { ...status.disruptedPods, [pod]: now };
    const left = { ...status, disruptionsAllowed, disruptedPods };
    const conditions = disruptionsAllowed > 0 ? status.conditions : budgetConditions(left, now);
    return { ...budget, status: { ...left, ...(conditions && { conditions }) } };
  };
  const own = { ...internalContext(process), isDryRun: context.isDryRun };
  const taken = yield* budgets.update(namespace, name, 'status', take, own);
  return isStatus(taken) ? taken : undefined;
}

/**
 * Adds the `DisruptionTarget` condition and deletes the pod. With `isExact`, returns a 409 if the
 * pod has changed since it was read.
 *
 * Source: `addConditionAndDeletePod`
 */
function* markAndDeletePod(
  evicting: EvictionContext,
  pod: Pod,
  isExact: boolean,
): Task<Status | undefined> {
  const { context, pods, process } = evicting;
  const { name = '', namespace = '', resourceVersion } = pod.metadata;
  const given = evicting.options.preconditions ?? {};
  const preconditions = isExact && resourceVersion ? { resourceVersion, ...given } : given;
  let options: DeleteOptions = { ...evicting.options, preconditions };
  if (!context.isDryRun) {
    const now = formatRfc3339(process.wallUs);
    const mark = (current: KubeObject): KubeObject | Status => {
      return checkPreconditions(pods.kind, current, options) ?? withReason(current as Pod, now);
    };
    const marked = yield* pods.update(namespace, name, 'status', mark, internalContext(process));
    if (isStatus(marked)) return marked;
    if (preconditions.resourceVersion !== undefined) {
      const version = marked.metadata.resourceVersion!;
      options = { ...options, preconditions: { ...preconditions, resourceVersion: version } };
    }
  }
  const deleted = yield* pods.delete(namespace, name, options, context);
  recordDeletion(context, pods.key(namespace, name), deleted);
  return isStatus(deleted) ? deleted : undefined;
}

function withReason(pod: Pod, now: string): Pod {
  const conditions = pod.status?.conditions ?? [];
  const old = conditions.find(({ type }) => type === 'DisruptionTarget');
  const reason: PodCondition = {
    type: 'DisruptionTarget',
    status: 'True',
    lastProbeTime: null,
    lastTransitionTime: old?.status === 'True' ? (old.lastTransitionTime ?? now) : now,
    reason: 'EvictionByEvictionAPI',
    message: 'Eviction API: evicting',
  };
  const others = conditions.filter((condition) => condition !== old);
  return { ...pod, status: { ...pod.status, conditions: [...others, reason] } };
}

const TWO_BUDGETS = failure(
  500,
  '',
  'This pod has more than one PodDisruptionBudget, which the eviction subresource does not ' +
    'support.',
);

const REFUSED = "Cannot evict pod as it would violate the pod's disruption budget.";
const RETRY_AFTER_SECONDS = 10;

/** The disruption controller hasn't observed the budget's latest generation yet. */
function notProcessed({ metadata }: PodDisruptionBudget): Status {
  const message = `The disruption budget ${metadata.name} is still being processed by the server.`;
  const causes = [{ reason: 'DisruptionBudget', message }];
  return failure(429, 'TooManyRequests', REFUSED, {
    causes,
    retryAfterSeconds: RETRY_AFTER_SECONDS,
  });
}

function exhausted({ metadata, status }: PodDisruptionBudget): Status {
  const { currentHealthy = 0, desiredHealthy = 0 } = status ?? {};
  const need = `needs ${desiredHealthy} healthy pods and has ${currentHealthy} currently`;
  const message = `The disruption budget ${metadata.name} ${need}`;
  const causes = [{ reason: 'DisruptionBudget', message }];
  return failure(429, 'TooManyRequests', REFUSED, { causes });
}
