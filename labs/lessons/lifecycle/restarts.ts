/* The steps about three causes of restarts: a crash, a liveness probe and a memory limit. */
import type { Pod } from '../../cluster/api/index.ts';
import { findPod, isReady, livePods } from '../kit/checks/api-objects.ts';
import { ran } from '../kit/checks/programs.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import {
  advising,
  briefly,
  exists,
  facts,
  look,
  miss,
  once,
  otherTarget,
  waiting,
  type Miss,
  type RunCheck,
} from '../kit/tasks/index.ts';
import { hasEvent, uptimeOf } from './pod-history.ts';

/** The uptime that counts as fixed. Even a container that gets OOM-killed runs for a moment. */
const STABLE_SECONDS = 5;
const PROBE_FAILED = /[Ll]iveness probe/;

export const crashingDb = exists<Pod>('pods/db', ({ spec }) => {
  const { env = [], image = '' } = spec.containers[0] ?? {};
  const again = 'Delete it, and run it with only `--image=mysql:8.4`.';
  if (!/(^|\/)mysql:8\.4$/.test(image)) return otherTarget(`\`db\` runs \`${image}\`. ${again}`);
  const isPlain = env.length === 0 && spec.restartPolicy !== 'Never';
  return isPlain ? undefined : `This \`db\` has other settings. ${again}`;
});

export function hasRestartedTwice(view: LabView): boolean {
  return (findPod(view, 'db')?.status?.containerStatuses?.[0]?.restartCount ?? 0) >= 2;
}

/** Never does the task, but it's a fair first move. */
export const describedDb: RunCheck = {
  judgeRun: (program) =>
    ran(program, /kubectl (describe|events|get) .*\b(db|po|pods?|events?)\b/)
      ? miss('That shows that the container exits. The reason is in the container’s own log.')
      : undefined,
};

export const probedDb = briefly(
  exists<Pod>('pods/db', ({ spec }) => {
    const { livenessProbe, startupProbe } = spec.containers[0] ?? {};
    if (startupProbe) return 'Start with `db.yaml`.';
    return livenessProbe ? undefined : '';
  }),
);

export const seeKill = once(
  (view) => hasEvent(view, 'db', PROBE_FAILED),
  'No probe has failed yet. Look again in a few seconds.',
  look('pods/db', facts.event('the probe’s events', PROBE_FAILED)),
);

export function checkStartupProbe(view: LabView): string | Miss | undefined {
  const db = findPod(view, 'db');
  const { livenessProbe, startupProbe } = db?.spec.containers[0] ?? {};
  if (db && !livenessProbe) return 'Keep the liveness probe, and add a startup probe.';
  if (!startupProbe) return '';
  return isReady(db) ? undefined : waiting('The startup probe hasn’t passed yet.');
}

function wasOomKilled({ status }: Pod): boolean {
  const { lastState, state } = status?.containerStatuses?.[0] ?? {};
  return [state, lastState].some((one) => one?.terminated?.reason === 'OOMKilled');
}

export const seeOomKill = advising(
  (view) => checkStable(view) || undefined,
  look(
    'pods/report-*',
    {
      what: 'why its last container ended',
      shows: /OOMKilled/,
      tip: 'Once it has restarted, `kubectl describe pod` has that under `Last State`.',
    },
    { isAnyEnough: true },
  ),
);

export function checkStable(view: LabView): string | Miss | undefined {
  const pods = livePods(view, 'report-');
  const limitOf = ({ spec }: Pod): unknown => spec.containers[0]?.resources?.limits?.['memory'];
  const stable = pods.filter((pod) => isReady(pod) && uptimeOf(pod, view.scene) >= STABLE_SECONDS);
  if (stable.length === 0) {
    const changed = pods.filter((pod) => limitOf(pod) !== '100Mi');
    if (changed.length === 0) return '';
    return changed.every(wasOomKilled)
      ? 'It still runs out of memory with that limit.'
      : waiting('No `report` container has stayed up for five seconds yet.');
  }
  if (!stable.some(({ spec }) => spec.containers[0]?.command?.includes('250M'))) {
    return otherTarget(
      'It runs, but you changed its command. Put that back, and find another way.',
    );
  }
  return stable.some(limitOf)
    ? undefined
    : 'It runs, but now it could use all of the node’s memory. Give it a limit that fits.';
}
