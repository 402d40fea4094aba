import { parseTimestamp, podKind, type Pod, type PodCondition } from '../../api/index.ts';
import {
  unwrap,
  startReconciler,
  type ControllerContext,
  type ReconcileContext,
} from '../../client/controller/index.ts';
import { isActive } from '../../client/pod-control/index.ts';
import { ResourceClient } from '../../client/rest/resource.ts';
import { formatRfc3339, SECOND, type Task } from '../../kernel/index.ts';
import { wallSeconds } from '../../net/tls/tls.ts';

/** Source: `stalePodDisruptionTimeout` */
const STALE_SECONDS = 120;

/**
 * Resets the `DisruptionTarget` condition of pods that were never deleted, for example because the
 * API server failed between setting the condition and deleting the pod.
 *
 * Source: disruption.go `syncStalePodDisruption`
 */
export function startStaleConditionCleanup(context: ControllerContext): Task<void> {
  return startReconciler(context, {
    name: 'disruption-controller',
    for: podKind,
    when: ({ object }) => secondsLeft(context, object) !== undefined,
    reconcile,
  });
}

/** Seconds until the condition is stale. Undefined if there is none, or the kubelet set it. */
function secondsLeft(context: ControllerContext, pod: Pod): number | undefined {
  const condition = pod.status?.conditions?.find(({ type }) => type === 'DisruptionTarget');
  if (condition?.status !== 'True' || condition.reason === 'TerminationByKubelet') return undefined;
  if (!isActive(pod)) return undefined;
  const since = parseTimestamp(condition.lastTransitionTime ?? undefined) ?? 0;
  return Math.max(0, since + STALE_SECONDS - wallSeconds(context.process));
}

function* reconcile(pod: Pod, context: ReconcileContext): Task<void> {
  const { client, process } = context;
  const { namespace } = pod.metadata;
  const seconds = secondsLeft(context, pod);
  if (seconds === undefined) return;
  if (seconds > 0) return context.requeueAfter(seconds * SECOND);
  const condition: PodCondition = {
    type: 'DisruptionTarget',
    status: 'False',
    lastProbeTime: null,
    lastTransitionTime: formatRfc3339(process.wallUs),
  };
  const others = pod.status?.conditions?.filter(({ type }) => type !== condition.type) ?? [];
  const status = { ...pod.status, conditions: [...others, condition] };
  unwrap(yield* new ResourceClient(client, podKind, namespace).updateStatus({ ...pod, status }));
}
