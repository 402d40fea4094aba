import type { PodState, Scene } from '../../../labs/host/protocol/protocol.ts';
import { qualifiedName } from './change.ts';

/** Whether a pod should be running, and has no controller that would replace it. */
export function isBarePod({ owner, isOrphan, isFinished }: PodState): boolean {
  return !owner && !isOrphan && !isFinished;
}

/** A sentence to append to the news that these hosts are down, or an empty string. */
export function formatBarePods({ cluster }: Scene, hosts: readonly string[]): string {
  const pods =
    cluster?.pods.filter((pod) => isBarePod(pod) && hosts.includes(pod.node ?? '')) ?? [];
  if (pods.length === 0) return '';
  return pods.length === 1
    ? ` Pod ${qualifiedName(pods[0]!)} has no controller, so nothing will replace it.`
    : ` ${pods.length} pods have no controller, so nothing will replace them.`;
}
