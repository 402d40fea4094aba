import type { Probe } from '../../api/index.ts';
import { SECOND } from '../../kernel/index.ts';

export type ProbeKind = 'startup' | 'liveness' | 'readiness';

/** A run of consecutive identical results from one probe of one container. */
export interface Streak {
  readonly containerId: string;
  readonly isSuccess: boolean;
  readonly length: number;
}

/** Adds a probe result to the streak. This file follows pkg/kubelet/prober/worker.go `doProbe`. */
export function extendStreak(
  last: Streak | undefined,
  containerId: string,
  isSuccess: boolean,
): Streak {
  const continues = last?.containerId === containerId && last.isSuccess === isSuccess;
  return { containerId, isSuccess, length: continues ? last.length + 1 : 1 };
}

/** Whether the streak meets the probe's `successThreshold` or `failureThreshold`. */
export function reachesThreshold(probe: Probe, { isSuccess, length }: Streak): boolean {
  return length >= (isSuccess ? (probe.successThreshold ?? 1) : (probe.failureThreshold ?? 3));
}

/**
 * Whether a probe should run now. No probe runs before its initial delay. The startup probe runs
 * only until the container has started, and the other two run only after that.
 */
export function isProbeDue(
  kind: ProbeKind,
  { initialDelaySeconds = 0 }: Probe,
  runningForUs: number,
  hasStarted: boolean,
): boolean {
  return runningForUs >= initialDelaySeconds * SECOND && hasStarted === (kind !== 'startup');
}
