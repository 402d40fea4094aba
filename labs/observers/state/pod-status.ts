import type { Pod, PodCondition } from '../../cluster/api/index.ts';
import { canBePlaceholder, PLACEHOLDER_IMAGE_ID } from '../../cluster/machine/index.ts';
import type { PodState } from './state-shape.ts';

export function conditionOf({ status }: Pod, wanted: string): PodCondition | undefined {
  return status?.conditions?.find(({ type }) => type === wanted);
}

export function isFinished({ status }: Pod): boolean {
  return status?.phase === 'Succeeded' || status?.phase === 'Failed';
}

export function isActive(pod: Pod): boolean {
  return pod.metadata.deletionTimestamp === undefined && !isFinished(pod);
}

export function isReady(pod: Pod): boolean {
  return isActive(pod) && conditionOf(pod, 'Ready')?.status === 'True';
}

/** The most specific explanation that the API has for a pod that isn't ready. */
export function messageOf(pod: Pod): string | undefined {
  if (isReady(pod)) return undefined;
  const { initContainerStatuses = [], containerStatuses = [] } = pod.status ?? {};
  const cause = [
    pod.status,
    conditionOf(pod, 'DisruptionTarget'),
    conditionOf(pod, 'PodScheduled'),
    ...[...initContainerStatuses, ...containerStatuses].map(
      ({ state }) => state?.waiting ?? state?.terminated,
    ),
    conditionOf(pod, 'Ready'),
  ].find((one) => one?.message);
  return cause && [cause.reason, cause.message].filter(Boolean).join(': ');
}

const NOT_PULLED = /^(ErrImagePull|ImagePullBackOff|ErrImageNeverPull)$/;

export function imageStatesOf({ status }: Pod): Pick<PodState, 'placeholders' | 'unknownImages'> {
  const all = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])];
  const unknownImages = all
    .filter(({ state }) => NOT_PULLED.test(state?.waiting?.reason ?? ''))
    .map(({ image }) => image)
    .filter(canBePlaceholder);
  const placeholders = all
    .filter(({ imageID }) => imageID === PLACEHOLDER_IMAGE_ID)
    .map(({ image }) => image);
  return {
    ...(unknownImages.length > 0 && { unknownImages }),
    ...(placeholders.length > 0 && { placeholders }),
  };
}
