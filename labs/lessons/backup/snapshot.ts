/* The steps that take a snapshot, and then make the cluster differ from it. */
import { ranOnce, type Checklist, type Task } from '../kit/checklists/index.ts';
import { added, holds } from '../kit/checklists/tasks.ts';
import type { Check, LabView, ProgramRun } from '../kit/definition/lesson.ts';
import { matches, ran, requested, visitedWorkers, wasRun } from '../kit/checks/programs.ts';

const SAVE = /etcdctl snapshot save /;
const DELETE_POD = /^DELETE .*\/pods(\/web-2\b|\?)/;
const DELETE_CONFIG_MAP = /^DELETE .*\/configmaps\/customers\b/;

const isCreation = (one: ProgramRun): boolean =>
  requested(one, /^POST .*\/configmaps\b/) && one.output.includes('customers');
const isDeletion = (one: ProgramRun): boolean => requested(one, DELETE_POD);

export function isVisit(program: ProgramRun): boolean {
  return visitedWorkers(program).some(({ name }) => name === 'worker-2');
}

export const snapshot: Checklist = {
  tasks: [
    ranOnce(isCreation),
    ranOnce(isDeletion),
    { check: checkSaved },
    added(ranOnce((one) => ran(one, /etcdutl .*snapshot status /), adviseOnStatus)),
  ],
};

export const accident: Checklist = {
  tasks: [
    sinceSnapshot((one) => ran(one, /kubectl apply /) || requested(one, /^POST .*\/pods\b/)),
    added(sinceSnapshot((one) => one.code === 0 && isVisit(one), adviseOnVisit)),
    sinceSnapshot((one) => requested(one, DELETE_CONFIG_MAP)),
  ],
  requires: (view) => (wasRun(view, SAVE) ? undefined : 'Take the snapshot first.'),
};

function checkSaved({ programs }: LabView): string | undefined {
  const saved = programs.findLastIndex((one) => ran(one, SAVE));
  if (saved > Math.max(programs.findIndex(isCreation), programs.findIndex(isDeletion)))
    return undefined;
  return saved === -1 ? '' : 'That snapshot was too early. Save another one now.';
}

function adviseOnStatus({ programs }: LabView): string | undefined {
  const last = programs.findLast((one) => matches(one, /etcd[cu]tl .*snapshot status/));
  if (last === undefined) return undefined;
  return matches(last, /etcdctl/)
    ? 'Use `etcdutl`, with a “u”.'
    : 'Run it on the host that has the file.';
}

function adviseOnVisit({ programs }: LabView): string | undefined {
  return programs.some((one) => isVisit(one) && one.code !== 0)
    ? 'Once the pod has started, try again.'
    : undefined;
}

function sinceSnapshot(isMatch: (program: ProgramRun) => boolean, advise?: Check): Task {
  return holds(({ programs }) => {
    const saved = programs.findIndex((one) => ran(one, SAVE));
    return programs.slice(Math.max(0, saved)).some(isMatch);
  }, advise);
}
