/* The steps that follow a request through the API server's stages, judged by its response. */
import type { RoleBinding } from '../../cluster/api/index.ts';
import { listObjects } from '../kit/checks/api-objects.ts';
import { ranOnce, setUp, type Checklist, type Task } from '../kit/checklists/index.ts';
import { added, holds, optional } from '../kit/checklists/tasks.ts';
import { findObject } from '../kit/checks/checks.ts';
import type { LabView, ProgramRun } from '../kit/definition/lesson.ts';
import { failed, findStarts, GET_NODES, matches, ran, requested } from '../kit/checks/programs.ts';

/** curl's exit code when it can't verify the server's certificate. */
const BAD_CERTIFICATE = 60;
const NOT_FOUND = 404;
const CONFLICT = 409;
const INVALID = 422;
const ASK = /curl .*:6443/;
const POST_CONFIG_MAP = /^POST .*\/configmaps\b/;
const AS_OTHER = /kubectl get .*--as=/;
const WATCH = /kubectl get (cm|configmaps?)\b.*--watch(-only)?=true/;

const sent = (request: RegExp, status?: number): Task =>
  ranOnce((one) => requested(one, request, status));

function adviseCurl({ programs }: LabView): string | undefined {
  return programs.findLast((one) => matches(one, ASK))?.code === BAD_CERTIFICATE
    ? '`curl` can’t verify the API server’s certificate. Add `-k`.'
    : undefined;
}

export const stranger: Checklist = {
  tasks: [
    optional(ranOnce((one) => ran(one, GET_NODES))),
    ranOnce((one) => ran(one, ASK) && /system:anonymous|\b403\b/.test(one.output), adviseCurl),
  ],
};

export const wrongProof: Checklist = {
  tasks: [
    ranOnce(
      (one) => matches(one, ASK) && one.output.includes('Unauthorized'),
      (view) => adviseCurl(view) ?? adviseHeader(view),
    ),
    added(ranOnce((one) => ran(one, /kubectl auth whoami/))),
  ],
};

function adviseHeader({ programs }: LabView): string | undefined {
  return programs.some((one) => matches(one, /curl .*(-H|--header)/))
    ? 'That was still an anonymous request. Check the header’s spelling and its quotes.'
    : undefined;
}

export const right: Checklist = {
  tasks: [
    optional(ranOnce((one) => failed(one, AS_OTHER))),
    optional(sent(/^(POST|PATCH) .*\/clusterroles\b/)),
    setUp(checkBound),
    ranOnce((one) => ran(one, AS_OTHER), adviseStillForbidden),
  ],
};

function checkBound(view: LabView): string | undefined {
  const hers = listObjects<RoleBinding>(view, '/registry/clusterrolebindings/').filter(
    ({ subjects }) => subjects?.some(({ name }) => name === 'alice'),
  );
  if (hers.some(({ roleRef }) => findObject(view, `/registry/clusterroles/${roleRef.name}`)))
    return undefined;
  return view.programs.some((one) => requested(one, /^POST .*rolebindings\b/))
    ? 'No ClusterRoleBinding gives `alice` a role that exists. To fix one, delete it first.'
    : '';
}

function adviseStillForbidden({ programs }: LabView): string | undefined {
  const bound = programs.findLastIndex((one) => requested(one, /rolebindings\b/));
  return programs.slice(bound).some((one) => failed(one, AS_OTHER))
    ? 'She’s still forbidden. Check the role’s verbs and its resource.'
    : undefined;
}

export const checked: Checklist = {
  tasks: [
    sent(POST_CONFIG_MAP, INVALID),
    sent(POST_CONFIG_MAP),
    added(sent(POST_CONFIG_MAP, CONFLICT)),
  ],
};

export const admission: Checklist = {
  tasks: [
    ranOnce((one) => ran(one, /kubectl (run|create|apply) .*--dry-run=server/)),
    sent(/^POST /, NOT_FOUND),
  ],
};

const isWatching = (view: LabView): boolean =>
  view.running?.().some((one) => matches(one, WATCH)) ?? false;

export const watch: Checklist = {
  tasks: [
    holds((view) => findStarts(view, WATCH).length > 0),
    holds(
      (view) =>
        view.programs.some((one) => requested(one, POST_CONFIG_MAP) && wasWatched(view, one)),
      (view) =>
        isWatching(view) ? undefined : 'The watch has ended. Start it again, with the `&`.',
    ),
    added(holds((view) => !isWatching(view))),
  ],
};

function wasWatched(view: LabView, { atUs }: ProgramRun): boolean {
  return findStarts(view, WATCH).some(
    (one) => one.startedUs < atUs && ((one as Partial<ProgramRun>).atUs ?? Infinity) >= atUs,
  );
}
