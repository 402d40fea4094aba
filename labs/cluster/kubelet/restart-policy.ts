import type { Container, PodSpec } from '../api/index.ts';
import { isSidecar } from './probes/index.ts';

/**
 * Whether a container that exited with this code is restarted. The container's first matching rule
 * decides, then its own policy, then the pod's. Unlike upstream, `RestartAllContainers` restarts
 * only the container that exited.
 *
 * Source: pkg/api/v1/pod/util.go `ContainerShouldRestart`
 */
export function shouldRestart(pod: PodSpec, container: Container, exitCode: number): boolean {
  if (exitCode === 0 && runsToCompletion(pod, container)) return false;
  const matchesRule = container.restartPolicyRules?.some(
    ({ exitCodes }) =>
      (exitCodes?.values ?? []).includes(exitCode) === (exitCodes?.operator === 'In'),
  );
  if (matchesRule) return true;
  const policy = restartPolicyOf(pod, container);
  return policy === 'Always' || (policy === 'OnFailure' && exitCode !== 0);
}

/** A container's own policy overrides the pod's. */
export function restartPolicyOf(pod: PodSpec, container: Container): string {
  return container.restartPolicy ?? pod.restartPolicy ?? 'Always';
}

function runsToCompletion({ initContainers = [] }: PodSpec, container: Container): boolean {
  return !isSidecar(container) && initContainers.some(({ name }) => name === container.name);
}
