/* Part 2: the steps about an aggregated API. */
import { ranOnce, setUp, type Checklist } from '../kit/checklists/index.ts';
import { added, holds, optional } from '../kit/checklists/tasks.ts';
import { findObject } from '../kit/checks/checks.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { failed, kubectlOn, ran } from '../kit/checks/programs.ts';
import { isMetricsApiAvailable, METRICS_API, replicasOf, stuckNamespaces } from './queries.ts';

const STAGING = '/registry/namespaces/staging';
const TOP = /kubectl top (no|po)/;

const metricsReplicas = (view: LabView): unknown =>
  replicasOf(view, 'kube-system', 'metrics-server');

export const aggregate: Checklist = {
  tasks: [
    optional(ranOnce((one) => failed(one, TOP))),
    {
      ...optional(holds(isMetricsApiAvailable)),
      isWaiting: (_, view) => findObject(view, METRICS_API) !== undefined,
    },
    ranOnce((one) => ran(one, TOP)),
  ],
};

export const discovery: Checklist = {
  requires: (view) => (findObject(view, METRICS_API) ? undefined : 'Install metrics-server first.'),
  tasks: [
    setUp(
      (view) => (metricsReplicas(view) === 0 && !isMetricsApiAvailable(view) ? undefined : ''),
      (_, view) => metricsReplicas(view) === 0,
    ),
    {
      check: checkStuck,
      isWaiting: (_, view) => findObject(view, STAGING)?.status?.['phase'] === 'Terminating',
    },
    added(ranOnce(({ output }) => /DiscoveryFail/.test(output))),
  ],
};

export const available: Checklist = {
  tasks: [
    optional(
      ranOnce(
        (one) =>
          ran(one, kubectlOn('get|describe', 'apiservices?')) &&
          /False|MissingEndpoints/.test(one.output),
      ),
    ),
    { check: checkAvailable, isWaiting: (_, view) => Boolean(metricsReplicas(view)) },
  ],
};

function checkStuck(view: LabView): string | undefined {
  const wasStuck = view.history?.(STAGING).some((value) => value.includes('DiscoveryFailed'));
  if (wasStuck || stuckNamespaces(view).length > 0) return undefined;
  return findObject(view, STAGING)
    ? ''
    : '`staging` is gone already. Create it, then delete it again.';
}

function checkAvailable(view: LabView): string | undefined {
  if (!findObject(view, METRICS_API)) {
    return 'Deleting the APIService also removed `kubectl top`. Apply `metrics-server.yaml` again.';
  }
  if (!isMetricsApiAvailable(view)) {
    return replicasOf(view, 'kube-system', 'metrics-server')
      ? 'Wait for metrics-server to become ready.'
      : '';
  }
  const [stuck] = stuckNamespaces(view);
  return stuck && `The metrics API is back. Wait for the controller to retry \`${stuck}\`.`;
}
