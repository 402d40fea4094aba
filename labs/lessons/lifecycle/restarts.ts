/* The steps about three causes of restarts: a crash, a liveness probe and a memory limit. */
import type { Pod } from '../../cluster/api/index.ts';
import { findPod, isReady, listObjects } from '../kit/checks/api-objects.ts';
import { ranOnce, type Checklist } from '../kit/checklists/index.ts';
import { exists, optional, waitUntil } from '../kit/checklists/tasks.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { ran } from '../kit/checks/programs.ts';
import { hasEvent, uptimeOf } from './pod-history.ts';

const EVENTS = /kubectl (describe|(get )?events?)\b/;
/** The uptime that counts as fixed. Even a container that gets OOM-killed runs for a moment. */
const STABLE_SECONDS = 5;

const containerOf = (view: LabView) => findPod(view, 'db')?.spec.containers[0];
const wasKilled = (view: LabView): boolean => hasEvent(view, 'db', /failed liveness probe/);

export const crashLoop: Checklist = {
  tasks: [
    optional(exists('/registry/pods/default/db')),
    optional(
      waitUntil(
        (view) => (findPod(view, 'db')?.status?.containerStatuses?.[0]?.restartCount ?? 0) >= 2,
      ),
    ),
    ranOnce(
      (one) => ran(one, /(kubectl|crictl) logs /) && one.output.includes('MYSQL_ROOT_PASSWORD'),
    ),
  ],
};

export const liveness: Checklist = {
  tasks: [
    { check: checkProbed },
    {
      ...optional(ranOnce((one) => ran(one, EVENTS) && /[Ll]iveness probe/.test(one.output))),
      isWaiting: (_, view) => !wasKilled(view),
    },
    {
      check: checkStartupProbe,
      isWaiting: (_, view) => containerOf(view)?.startupProbe !== undefined,
    },
  ],
};

function checkProbed(view: LabView): string | undefined {
  const { livenessProbe, startupProbe } = containerOf(view) ?? {};
  if (wasKilled(view) || (livenessProbe && !startupProbe)) return undefined;
  return startupProbe ? 'Start with `db.yaml`.' : '';
}

function checkStartupProbe(view: LabView): string | undefined {
  const { livenessProbe, startupProbe } = containerOf(view) ?? {};
  if (findPod(view, 'db') && !livenessProbe)
    return 'Keep the liveness probe, and add a startup probe.';
  if (!startupProbe) return '';
  return isReady(findPod(view, 'db')) ? undefined : 'The startup probe hasn’t passed yet.';
}

export const diagnose: Checklist = {
  tasks: [
    exists('/registry/deployments/default/report'),
    optional(
      ranOnce(
        (one) => ran(one, /kubectl (describe|get) /) && one.output.includes('OOMKilled'),
        checkStable,
      ),
    ),
    { check: checkStable },
  ],
};

function checkStable(view: LabView): string | undefined {
  const pods = listObjects<Pod>(view, '/registry/pods/default/report-');
  const limitOf = ({ spec }: Pod): unknown => spec.containers[0]?.resources?.limits?.['memory'];
  const stable = pods.filter((pod) => isReady(pod) && uptimeOf(pod, view.scene) >= STABLE_SECONDS);
  if (stable.length === 0) {
    const isUnchanged = pods.every((pod) => limitOf(pod) === '100Mi');
    return isUnchanged ? '' : 'No `report` container has stayed up for five seconds yet.';
  }
  return stable.some(limitOf)
    ? undefined
    : 'It runs, but now it could use all of the node’s memory. Give it a limit that fits.';
}
