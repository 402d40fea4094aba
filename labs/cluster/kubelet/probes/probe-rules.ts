import type { Probe } from '../../api/index.ts';
import { SECOND } from '../../kernel/index.ts';

export type ProbeKind = 'startup' | 'liveness' | 'readiness';

/** The latest result of a probe, and how many times in a row one container gave it. */
export interface Streak {
  readonly containerId: string;
  readonly isSuccess: boolean;
  readonly length: number;
}

/** Source: pkg/kubelet/prober/worker.go `doProbe`, here and below */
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

/** After the initial delay, only the startup probe runs until it succeeds, then only the others. */
export function isProbeDue(
  kind: ProbeKind,
  { initialDelaySeconds = 0 }: Probe,
  runningForUs: number,
  hasStarted: boolean,
): boolean {
  return runningForUs >= initialDelaySeconds * SECOND && hasStarted === (kind !== 'startup');
}
