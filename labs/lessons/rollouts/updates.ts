/* The steps that update the Deployment, break it with a bad image and roll it back. */
import { ranOnce, setUp, type Checklist } from '../kit/checklists/index.ts';
import { added, deployed, holds, needsShop } from '../kit/checklists/tasks.ts';
import type { LabView, ProgramRun } from '../kit/definition/lesson.ts';
import { failed, GET, GET_PODS, kubectlOn, ran } from '../kit/checks/programs.ts';
import { findShop, hasFailedToPull, isRolledOut, isStuck, revisionOf } from './deployment.ts';

const CHANGE = /kubectl (set image|edit|patch|apply|rollout undo) /;
const EVENTS = /kubectl (describe|(get )?events?)\b/;
const STATUS = /kubectl rollout status (?!.*--watch=false)/;

export const update: Checklist = {
  tasks: [
    deployed('shop', 4),
    setUp(checkUpdated),
    added(ranOnce((one) => ran(one, EVENTS) && one.output.includes('Scaled down replica set'))),
  ],
};

function checkUpdated(view: LabView): string | undefined {
  if (revisionOf(findShop(view)) < 2) return '';
  if (isStuck(view)) return 'That image can’t be pulled. Set it to `nginx:1.28`.';
  return isRolledOut(view) ? undefined : 'The rollout hasn’t finished yet.';
}

export const stuck: Checklist = {
  requires: needsShop,
  tasks: [
    holds(hasFailedToPull, (view) =>
      revisionOf(findShop(view)) > 2 ? 'No pod has failed to pull its image yet.' : undefined,
    ),
    ranOnce((one) => ran(one, GET_PODS) && /ImagePull/.test(one.output), adviseAllPods),
    ranOnce((one) => failed(one, STATUS) && one.output.includes('Waiting for')),
  ],
};

function adviseAllPods(view: LabView): string | undefined {
  return sinceChanged(view).some((one) => ran(one, GET))
    ? 'That doesn’t show the new pods failing yet. List all the pods again.'
    : undefined;
}

export const undo: Checklist = {
  tasks: [{ check: checkUndone }, added({ check: checkImagesListed })],
};

function checkUndone(view: LabView): string | undefined {
  if (!hasFailedToPull(view) && !isStuck(view) && !wasUndone(view)) {
    return 'There is nothing to undo. Deploy the bad image first.';
  }
  if (isStuck(view))
    return wasUndone(view) ? 'Some pods still have an image that can’t be pulled.' : '';
  return isRolledOut(view) ? undefined : 'The rollback hasn’t finished yet.';
}

function wasUndone({ programs }: LabView): boolean {
  return programs.some((one) => ran(one, /kubectl rollout undo /));
}

function sinceChanged({ programs }: LabView): ProgramRun[] {
  return programs.slice(programs.findLastIndex((one) => ran(one, CHANGE)));
}

function checkImagesListed(view: LabView): string | undefined {
  const lists = sinceChanged(view).filter((one) =>
    ran(one, kubectlOn('get|describe', 'rs|replicasets?|all')),
  );
  if (lists.some(({ output }) => output.includes('nginx:'))) return undefined;
  return lists.length > 0 ? 'That list doesn’t show the images. Add `-o wide`.' : '';
}
