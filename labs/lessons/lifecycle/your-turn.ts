/* The task: make nginx recover by itself when its home page is deleted, and show that it does. */
import { parseTimestamp, type Pod } from '../../cluster/api/index.ts';
import { isReady, livePods, wallSecondsOf } from '../kit/checks/api-objects.ts';
import { desiredReplicas } from '../kit/checks/checks.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { ran } from '../kit/checks/programs.ts';
import { waiting, type Miss } from '../kit/tasks/index.ts';
import { hasEvent, uptimeOf } from './pod-history.ts';

const DELETE_PAGE = /(kubectl exec .*\b)?(rm|mv) .*index\.html/;

export function checkManifest(view: LabView): string | undefined {
  const isWritten = view.file?.('workstation', '/root/site.yaml') || desiredReplicas(view, 'site');
  return isWritten ? undefined : '';
}

/** Whether the reader has deleted the page since a pod with a liveness probe was created. */
function isBeingTested(view: LabView): boolean {
  const probed = livePods(view, 'site-').find(({ spec }) => spec.containers[0]?.livenessProbe);
  const created = parseTimestamp(probed?.metadata.creationTimestamp) ?? Infinity;
  return view.programs.some((one) => ran(one, DELETE_PAGE) && wallSecondsOf(one.scene) >= created);
}

export function checkHealed(view: LabView): string | Miss | undefined {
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
    return isBeingTested(view)
      ? waiting(
          'No probe has restarted nginx yet. By default, that takes 30 seconds, if the ' +
            'probe notices.',
        )
      : 'The pod has a liveness probe. Now test it, by deleting the page.';
  }
  const hasRecovered = (pod: Pod): boolean =>
    isReady(pod) && uptimeOf(pod, view.scene) >= secondsToProve(pod);
  if (restarted.some(hasRecovered)) return undefined;
  const seconds = secondsToProve(restarted[0]!);
  return waiting(`nginx was restarted. Now it has to stay up for ${seconds} seconds.`);
}

/**
 * The uptime that proves the liveness probe passes: a failing one restarts the container sooner.
 */
function secondsToProve({ spec }: Pod): number {
  const probe = spec.containers[0]!.livenessProbe!;
  const { failureThreshold = 3, initialDelaySeconds = 0, periodSeconds = 10 } = probe;
  return initialDelaySeconds + (failureThreshold + 1) * periodSeconds;
}
