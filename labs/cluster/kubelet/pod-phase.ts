import type { Container, ContainerStatus, PodSpec, PodStatus } from '../api/index.ts';
import { isSidecar } from './probes/index.ts';
import { shouldRestart } from './restart-policy.ts';

export type PodPhase = NonNullable<PodStatus['phase']>;

/** True for the phases that a pod never leaves. */
export function isTerminalPhase(phase: string | undefined): boolean {
  return phase === 'Succeeded' || phase === 'Failed';
}

/**
 * Computes a pod's phase from the statuses of its containers, including init containers.
 *
 * Source: pkg/kubelet/kubelet_pods.go `getPhase`
 *
 * @param isStopped true if no container will restart, regardless of the restart policy
 */
export function phaseOf(
  spec: PodSpec,
  statuses: readonly ContainerStatus[],
  isStopped: boolean,
): PodPhase {
  const statusOf = ({ name }: Container) => statuses.find((status) => status.name === name);
  const isRunning = (one: Container): boolean => statusOf(one)?.state?.running !== undefined;
  const exitCodeOf = (one: Container): number | undefined => {
    const { state, lastState } = statusOf(one) ?? {};
    return (state?.waiting ? lastState : state)?.terminated?.exitCode;
  };
  const willRestart = (one: Container): boolean => shouldRestart(spec, one, exitCodeOf(one)!);
  const { containers, initContainers = [] } = spec;
  const sidecars = initContainers.filter(isSidecar);
  const steps = initContainers.filter((one) => !isSidecar(one));
  if (steps.some((one) => (exitCodeOf(one) ?? 0) !== 0 && !willRestart(one))) return 'Failed';
  if (steps.some((one) => exitCodeOf(one) === undefined)) return 'Pending';
  const lasting = [...sidecars, ...containers];
  if (lasting.some((one) => !isRunning(one) && exitCodeOf(one) === undefined)) return 'Pending';
  if (lasting.some(isRunning)) return 'Running';
  if (!isStopped && containers.some(willRestart)) return 'Running';
  // Only the regular containers decide the outcome. Sidecars' exit codes are ignored.
  const hasSucceeded = (one: Container): boolean =>
    statusOf(one)?.state?.terminated?.exitCode === 0;
  return containers.every(hasSucceeded) ? 'Succeeded' : 'Failed';
}
