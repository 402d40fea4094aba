/* The steps in which the ReplicaSet and Deployment controllers correct the reader's changes. */
import { ranOnce, type Checklist } from '../kit/checklists/index.ts';
import {
  added,
  deployed,
  needsShop,
  run,
  startLeader,
  stop,
  whileDown,
} from '../kit/checklists/tasks.ts';
import { desiredReplicas } from '../kit/checks/checks.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import {
  DELETE_DEPLOYMENT,
  DELETE_PODS,
  GET_PODS,
  kubectlOn,
  requested,
  wasRun,
} from '../kit/checks/programs.ts';

const MANAGER = 'kube-controller-manager';
const REPLICA_SETS = 'rs|replicasets?';

export const replaced: Checklist = {
  requires: (view) =>
    wasRun(view, DELETE_DEPLOYMENT) && desiredReplicas(view, 'shop') === undefined
      ? 'You deleted the Deployment itself. Create it again, and delete only its pods.'
      : undefined,
  tasks: [
    deployed('shop', 3),
    { isProgram: (one) => requested(one, /^DELETE .*\/pods\/shop-/), advise: adviseSelector },
    run(GET_PODS),
  ],
};

/** `kubectl delete` succeeds even if its selector matches nothing. */
function adviseSelector(view: LabView): string | undefined {
  return wasRun(view, DELETE_PODS)
    ? 'No `shop` pod has been deleted. Check the selector.'
    : undefined;
}

export const contradict: Checklist = {
  requires: needsShop,
  tasks: [
    run(kubectlOn('scale|edit|patch', REPLICA_SETS)),
    run(kubectlOn('get|describe', `${REPLICA_SETS}|all`)),
    added(
      ranOnce((one) =>
        /Controlled By: +Deployment|kind"?: "?Deployment"?,?\s+"?name/.test(one.output),
      ),
    ),
  ],
};

export const missed: Checklist = {
  breaks: /kube-controller-manager/,
  requires: needsShop,
  tasks: [
    stop(MANAGER),
    {
      ...run(/kubectl scale .*--replicas=3\b/, whileDown(MANAGER)),
      advise: (view) =>
        desiredReplicas(view, 'shop') === 3 ? undefined : 'Now scale it back to three.',
    },
    startLeader(MANAGER),
    run(GET_PODS),
  ],
};
