import { nodeKind, type Node } from '../../api/index.ts';
import { startReconciler, type ControllerContext } from '../../client/controller/index.ts';
import type { Task } from '../../kernel/index.ts';
import { isSameTaint, NOT_READY, swapTaints, UNREACHABLE, type TaintName } from './taints.ts';

const UNSCHEDULABLE = 'node.kubernetes.io/unschedulable';

/** Taint keys by condition type and status. Source: `nodeConditionToTaintKeyStatusMap` */
const taintOf: Readonly<Record<string, { readonly [status: string]: string }>> = {
  Ready: { False: NOT_READY, Unknown: UNREACHABLE },
  MemoryPressure: { True: 'node.kubernetes.io/memory-pressure' },
  DiskPressure: { True: 'node.kubernetes.io/disk-pressure' },
  NetworkUnavailable: { True: 'node.kubernetes.io/network-unavailable' },
  PIDPressure: { True: 'node.kubernetes.io/pid-pressure' },
};

const ours = new Set([UNSCHEDULABLE, ...Object.values(taintOf).flatMap(Object.values<string>)]);

/** The NoSchedule taints that a node should have, given its conditions and `spec.unschedulable`. */
export function conditionTaints({ spec, status }: Node): TaintName[] {
  const keys = (status?.conditions ?? []).map(({ type, status: is }) => taintOf[type]?.[is]);
  if (spec?.unschedulable) keys.push(UNSCHEDULABLE);
  return keys
    .filter((key) => key !== undefined)
    .map((key) => ({ key, effect: 'NoSchedule' as const }));
}

/**
 * Keeps each node's NoSchedule taints in sync with its conditions, so that unhealthy nodes get no
 * new pods.
 *
 * Source: `doNoScheduleTaintingPass`
 */
export function syncConditionTaints(context: ControllerContext): Task<void> {
  return startReconciler(context, { name: 'node-lifecycle-controller', for: nodeKind, reconcile });
}

function* reconcile(node: Node, context: ControllerContext): Task<void> {
  const name = node.metadata.name ?? '';
  const wanted = conditionTaints(node);
  const present = (node.spec?.taints ?? []).filter(
    ({ key, effect }) => effect === 'NoSchedule' && ours.has(key),
  );
  const missing = wanted.filter((taint) => !present.some((other) => isSameTaint(taint, other)));
  const extra = present.filter((taint) => !wanted.some((other) => isSameTaint(taint, other)));
  if (missing.length === 0 && extra.length === 0) return;
  if (yield* swapTaints(context, name, missing, extra)) return;
  const what = 'Failed to taint NoSchedule on node, requeue it';
  const err = `failed to swap taints of node ${name}`;
  context.log.error('node_lifecycle_controller.go:509', what, err, {
    logger: 'node-lifecycle-controller',
    node: name,
  });
}
