/* The steps that update the Deployment, break it with a bad image and roll it back. */
import { ranOnce, setUp, type Checklist } from '../checklists/index.ts';
import { deployed, holds, needsShop } from '../checklists/tasks.ts';
import type { LabView } from '../lesson.ts';
import { failed, GET_PODS, kubectlOn, ran } from '../programs.ts';
import { findShop, hasFailedToPull, isRolledOut, isStuck, revisionOf } from './deployment.ts';

const CHANGE = /kubectl (set image|edit|patch|apply|rollout undo) /;
const EVENTS = /kubectl (describe|(get )?events?)\b/;
const STATUS = /kubectl rollout status (?!.*--watch=false)/;

export const update: Checklist = {
  tasks: [
    deployed('shop', 4),
    setUp(checkUpdated),
    ranOnce((one) => ran(one, EVENTS) && one.output.includes('Scaled down replica set')),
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
    ranOnce((one) => ran(one, GET_PODS) && /ImagePull/.test(one.output)),
    ranOnce((one) => failed(one, STATUS) && one.output.includes('Waiting for')),
  ],
};

export const undo: Checklist = {
  tasks: [{ check: checkUndone }, holds(wasListedSinceChange)],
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

function wasListedSinceChange({ programs }: LabView): boolean {
  const changed = programs.findLastIndex((one) => ran(one, CHANGE));
  return programs
    .slice(changed)
    .some((one) => ran(one, kubectlOn('get|describe', 'rs|replicasets?|all')));
}
