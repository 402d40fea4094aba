/* The steps about what a deletion leaves behind: orphans, and objects with finalizers. */
import { ranOnce, type Checklist } from '../kit/checklists/index.ts';
import { holds, run } from '../kit/checklists/tasks.ts';
import { findObject } from '../kit/checks/checks.ts';
import type { LabView, ProgramRun } from '../kit/definition/lesson.ts';
import {
  CREATE_DEPLOYMENT,
  DELETE_DEPLOYMENT,
  GET,
  GET_PODS,
  matches,
  ran,
  requested,
  wasRun,
} from '../kit/checks/programs.ts';
import { findShop } from './deployment.ts';

export const STAGING = '/registry/namespaces/staging';
export const HELD = '/registry/configmaps/default/held';
const DNS_RECORD = '/registry/configmaps/staging/dns-record';
const ORPHAN = /kubectl delete (?=.*\b(deploy|shop)).*--cascade=(orphan|false)\b/;
const DELETE_STAGING = /kubectl delete (ns|namespaces?)\b.*\bstaging\b/;

export const orphan: Checklist = {
  requires: (view) =>
    findShop(view)
      ? undefined
      : 'There is no Deployment `shop`. Create it again, then use `--cascade`.',
  tasks: [run(ORPHAN), run(GET)],
};

const NOT_THE_SAME =
  'That Deployment is different: it needs four replicas of `nginx:1.28`. Undo it, and try again.';

export const adopt: Checklist = {
  requires: (view) =>
    wasRun(view, ORPHAN) ? undefined : 'This step starts with orphans. Do the previous one first.',
  tasks: [
    holds(
      (view) => sinceRecreated(view).length > 0,
      (view) => findShop(view) && NOT_THE_SAME,
    ),
    holds((view) => sinceRecreated(view).some((one) => ran(one, GET_PODS))),
    holds((view) =>
      sinceRecreated(view).some((one) => ran(one, DELETE_DEPLOYMENT) && !matches(one, ORPHAN)),
    ),
  ],
};

/** The programs from the one that created the Deployment after it was last orphaned. */
function sinceRecreated({ programs }: LabView): ProgramRun[] {
  const orphaned = programs.findLastIndex((one) => ran(one, ORPHAN));
  const created = programs.findIndex((one, at) => at > orphaned && ran(one, CREATE_DEPLOYMENT));
  const isSame = programs[created]?.requests.some(
    ({ body }) => /"replicas":4\b/.test(body) && body.includes('nginx:1.28'),
  );
  return orphaned !== -1 && isSame ? programs.slice(created) : [];
}

export const held: Checklist = {
  tasks: [
    ranOnce(({ requests }) =>
      requests.some(({ body, status = 500 }) => status < 400 && /finalizers":\["/.test(body)),
    ),
    ranOnce((one) => requested(one, /^DELETE .*\/configmaps\/held\b/)),
    {
      ...ranOnce((one) => ran(one, GET) && /deletionTimestamp.*name"?: "?held/s.test(one.output)),
      isSetup: true,
    },
    holds((view) => !findObject(view, HELD), adviseNull),
  ],
};

function adviseNull({ programs }: LabView): string | undefined {
  return programs.some(({ output }) => output.includes('held patched (no change)'))
    ? 'A patch merges this list, so an empty one removes nothing. Set it to `null`.'
    : undefined;
}

export const finalizer: Checklist = { tasks: [{ check: checkFinalizer }] };

function checkFinalizer(view: LabView): string | undefined {
  const phase = findObject(view, STAGING)?.status?.['phase'];
  if (phase === 'Terminating') return '`staging` is still `Terminating`.';
  // A blocked `kubectl delete` fails or is interrupted, so its exit status doesn't matter.
  const wasDeleted = view.programs.some((one) => matches(one, DELETE_STAGING));
  if (phase !== undefined || !wasDeleted) return '';
  return findObject(view, DNS_RECORD) === undefined
    ? undefined
    : 'Forcing the namespace out left an object in etcd. Recreate `staging` and release it.';
}
