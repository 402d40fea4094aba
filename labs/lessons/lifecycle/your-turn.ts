/* The task: make nginx recover by itself when its home page is deleted, and show that it does. */
import type { Pod } from '../../cluster/api/index.ts';
import { isReady, livePods } from '../api-objects.ts';
import type { Checklist } from '../checklists/index.ts';
import { holds } from '../checklists/tasks.ts';
import { desiredReplicas } from '../checks.ts';
import type { LabView } from '../lesson.ts';
import { hasEvent, uptimeOf } from './pod-history.ts';

export const yourTurn: Checklist = {
  tasks: [
    holds((view) =>
      Boolean(view.file?.('workstation', '/root/site.yaml') || desiredReplicas(view, 'site')),
    ),
    { check: checkHealed },
  ],
};

function checkHealed(view: LabView): string | undefined {
  if (desiredReplicas(view, 'site') === undefined) return '';
  const pods = livePods(view, 'site-');
  const probed = pods.filter(({ spec }) => spec.containers[0]?.livenessProbe);
  if (probed.length === 0) {
    return pods.some(({ spec }) => spec.containers[0]?.readinessProbe)
      ? 'A readiness probe takes the pod out of service, but it doesn’t repair anything.'
      : 'Nothing would notice that the page is missing from a running `site` pod.';
  }
  const restarted = probed.filter((pod) =>
    hasEvent(view, pod.metadata.name!, /failed liveness probe/),
  );
  if (restarted.length === 0) {
    return 'No probe has restarted nginx. Delete the page, and if nothing happens, fix the probe.';
  }
  const hasRecovered = (pod: Pod): boolean =>
    isReady(pod) && uptimeOf(pod, view.scene) >= secondsToProve(pod);
  if (restarted.some(hasRecovered)) return undefined;
  return `nginx was restarted. Now it has to stay up for ${secondsToProve(restarted[0]!)} seconds.`;
}

/**
 * The uptime that proves the liveness probe passes: a failing one restarts the container sooner.
 */
function secondsToProve({ spec }: Pod): number {
  const probe = spec.containers[0]!.livenessProbe!;
  const { failureThreshold = 3, initialDelaySeconds = 0, periodSeconds = 10 } = probe;
  return initialDelaySeconds + (failureThreshold + 1) * periodSeconds;
}
