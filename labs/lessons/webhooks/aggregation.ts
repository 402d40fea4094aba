/* Checks for the steps about an aggregated API. */
import { findObject } from '../kit/checks/checks.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { advising, exists, waiting, type Fact, type Miss } from '../kit/tasks/index.ts';
import { isMetricsApiAvailable, METRICS_API, replicasOf, stuckNamespaces } from './queries.ts';

export const stagingStuck = advising(
  (view) =>
    findObject(view, '/registry/namespaces/staging')
      ? undefined
      : '`staging` is gone already. Create it, then delete it again.',
  exists('namespaces/staging', ({ status }, view) => {
    if (stuckNamespaces(view).includes('staging')) return undefined;
    return status?.['phase'] === 'Terminating' ? waiting('The deletion has started.') : '';
  }),
);

export const discoveryFailure: Fact = {
  what: 'what’s holding it up',
  shows: /DiscoveryFail|Discovery failed/,
  tip: 'Read its conditions.',
};

export const unavailableService: Fact = {
  what: 'that it’s unavailable, and its Service',
  shows: (text) => /False|MissingEndpoints/.test(text) && text.includes('metrics-server'),
};

export function checkAvailable(view: LabView): string | Miss | undefined {
  if (!findObject(view, METRICS_API)) {
    return 'Deleting the APIService also removed `kubectl top`. Apply `metrics-server.yaml` again.';
  }
  if (!isMetricsApiAvailable(view)) {
    return replicasOf(view, 'kube-system', 'metrics-server')
      ? waiting('Wait for metrics-server to become ready.')
      : '';
  }
  const [stuck] = stuckNamespaces(view);
  return (
    stuck && waiting(`The metrics API is back. Wait for the controller to retry \`${stuck}\`.`)
  );
}
