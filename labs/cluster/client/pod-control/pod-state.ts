import { parseTimestamp, type Pod } from '../../api/index.ts';

/** Source: api/v1/pod `IsPodTerminal` */
export function isTerminal({ status }: Pod): boolean {
  return status?.phase === 'Succeeded' || status?.phase === 'Failed';
}

/** Source: `IsPodActive` */
export function isActive(pod: Pod): boolean {
  return !isTerminal(pod) && pod.metadata.deletionTimestamp === undefined;
}

/** Informer index key: the node that a pod is bound to. */
export function nodeKey({ spec }: Pod): string | undefined {
  return spec.nodeName;
}

/** When the pod became ready, in Unix seconds. Undefined if it isn't ready. */
export function readySince({ status }: Pod): number | undefined {
  const ready = status?.conditions?.find(({ type }) => type === 'Ready');
  if (ready?.status !== 'True') return undefined;
  return parseTimestamp(ready.lastTransitionTime ?? undefined) ?? 0;
}

export function isReady({ status }: Pod): boolean {
  return status?.conditions?.some((one) => one.type === 'Ready' && one.status === 'True') === true;
}

/** True if the pod has been ready for `minReadySeconds`. Source: podutil `IsPodAvailable` */
export function isAvailable(pod: Pod, minReadySeconds: number, nowSeconds: number): boolean {
  if (minReadySeconds === 0) return isReady(pod);
  const since = readySince(pod);
  return since !== undefined && since + minReadySeconds <= nowSeconds;
}
