/* Matches autoscalers with the workloads that they scale. */
import type { HorizontalPodAutoscaler } from '../../cluster/api/index.ts';
import { formatWorkload, type WorkloadName } from '../../designer/workloads.ts';
import { targetOf, type Control } from './controls.ts';
import { nameOf, type Inventory } from './inventory.ts';

/** The autoscaler that sets each workload's replicas. */
export function listScalers(inventory: Inventory): Map<string, Control> {
  return new Map(
    listControls(inventory).flatMap((one): [string, Control][] =>
      one.target && one.minReplicas ? [[formatWorkload(one.target), one]] : [],
    ),
  );
}

/** A mistake in a target's name or namespace would otherwise go unnoticed. */
export function warnAboutTargets(inventory: Inventory): void {
  const message = 'These aren’t in the manifests, so the autoscalers that target them were ignored';
  for (const target of listMissingTargets(inventory)) {
    // A custom resource isn't given the default namespace.
    const namespace = target.namespace === 'default' ? '' : target.namespace;
    if (inventory.isSkipped(target) || inventory.isSkipped({ ...target, namespace })) continue;
    inventory.warn(message, formatWorkload(target));
  }
}

export function listMissingTargets(inventory: Inventory): WorkloadName[] {
  return listControls(inventory).flatMap(({ target }) =>
    target && !inventory.find(target.kind, target.namespace, target.name) ? target : [],
  );
}

/** KEDA comes last, so that it overrides the HorizontalPodAutoscaler that it creates. */
function listControls(inventory: Inventory): Control[] {
  const horizontal = inventory.list('HorizontalPodAutoscaler').map(({ object }) => {
    const { spec } = object as HorizontalPodAutoscaler;
    const { kind = '', name = '' } = spec?.scaleTargetRef ?? {};
    return {
      target: targetOf({ kind, name }, nameOf(object)),
      minReplicas: spec?.minReplicas || 1,
    };
  });
  return [...horizontal, ...inventory.controls];
}
