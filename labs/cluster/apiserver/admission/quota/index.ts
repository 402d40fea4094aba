/*
 * The LimitRanger and ResourceQuota admission plugins.
 *
 * LimitRanger fills in a container's missing requests and limits, and rejects a pod or claim that
 * is out of bounds. ResourceQuota runs last, adds what the object uses to each quota's
 * `status.used`, and rejects it if that would exceed `status.hard`. The quota controller subtracts
 * what is deleted. This file loads the rest when a namespace has such an object.
 *
 * Source: plugin/pkg/admission/limitranger; apiserver admission/plugin/resourcequota
 */
import { isStatus, limitRangeKind, resourceQuotaKind } from '../../../api/index.ts';
import { loadModule } from '../../../kernel/index.ts';
import type { Plugin } from '../plugin.ts';

function limitRangerPhase(phase: 'setDefaults' | 'checkBounds', kinds: string[]): Plugin {
  return {
    name: 'LimitRanger',
    kinds,
    *admit(admission) {
      const { deadlineUs, kind, namespace, object, operation, subresource } = admission;
      if (operation === 'delete' || subresource !== '') return undefined;
      // Exempt updates of pods, whose resources are immutable, and of terminating claims, whose
      // finalizer must be removable.
      const isExempt = kind.kind === 'Pod' || object.metadata.deletionTimestamp !== undefined;
      if (operation === 'update' && isExempt) return undefined;
      const ranges = yield* admission.admissionContext.listUsed(
        limitRangeKind,
        namespace,
        deadlineUs,
      );
      if (isStatus(ranges)) return ranges;
      if (ranges.length === 0) return undefined;
      return (yield* loadModule('limit-ranger'))[phase](admission, ranges);
    },
  };
}

export const limitRangerDefaults = limitRangerPhase('setDefaults', ['Pod']);
export const limitRangerBounds = limitRangerPhase('checkBounds', ['Pod', 'PersistentVolumeClaim']);

export const resourceQuota: Plugin = {
  name: 'ResourceQuota',
  *admit(admission) {
    const { deadlineUs, kind, namespace, operation, subresource, admissionContext } = admission;
    if (!kind.isNamespaced || kind.kind === 'Event' || subresource !== '') return undefined;
    const canGrow = kind.kind === 'Service' || kind.kind === 'PersistentVolumeClaim';
    if (operation !== 'create' && !(operation === 'update' && canGrow)) return undefined;
    const quotas = yield* admissionContext.listUsed(resourceQuotaKind, namespace, deadlineUs);
    if (isStatus(quotas)) return quotas;
    if (quotas.length === 0) return undefined;
    return yield* (yield* loadModule('quota-admission')).chargeQuotas(admission);
  },
};
