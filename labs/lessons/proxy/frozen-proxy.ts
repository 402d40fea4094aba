/* The steps that freeze one node's kube-proxy, replace the pods meanwhile, and resume it. */
import type { Checklist, Task } from '../kit/checklists/index.ts';
import {
  afterFailure,
  freezeProxy,
  hasFrozenProxy,
  holds,
  resumeProxy,
  run,
  see,
  when,
} from '../kit/checklists/tasks.ts';
import type { Check, LabView, ProgramRun } from '../kit/definition/lesson.ts';
import { CHANGE_REPLICAS, ran } from '../kit/checks/programs.ts';
import { needsService } from './services.ts';
import { visitOf, type Visit } from './visits.ts';

/** The exit codes of a failed request: connection refused, curl's timeout, Ctrl-C and `timeout`. */
const LOST = [7, 28, 130, 143];

const whileFrozen = when(hasFrozenProxy, 'kube-proxy is running. Freeze it on `worker-1` first.');

function curl(isWanted: (visit: Visit) => boolean, advice: string): Task {
  const isVisit = (program: ProgramRun): boolean => visitOf(program) !== undefined;
  return see(isVisit, (program) => isWanted(visitOf(program)!), advice);
}

export const frozenProxy: Checklist = {
  breaks: /kube-proxy/,
  requires: needsService,
  tasks: [
    freezeProxy,
    curl(
      ({ code, isFrozen }) => isFrozen && code === 0,
      'Use the node whose kube-proxy is frozen. If you replaced the pods since, resume it first.',
    ),
  ],
};

export const stale: Checklist = {
  breaks: /kube-proxy/,
  requires: needsService,
  tasks: [
    run(CHANGE_REPLICAS, whileFrozen),
    // The reader may try the two nodes in either order.
    holdsSinceReplaced(({ code, isFrozen }) => !isFrozen && code === 0),
    holdsSinceReplaced(({ code, isFrozen }) => isFrozen && LOST.includes(code), adviseOldPods),
  ],
};

function visitsSinceReplaced({ programs }: LabView): Visit[] {
  const replaced = programs.findIndex(
    (one) => ran(one, CHANGE_REPLICAS) && hasFrozenProxy(one.scene),
  );
  return programs.slice(replaced).flatMap((one) => visitOf(one) ?? []);
}

function holdsSinceReplaced(isWanted: (visit: Visit) => boolean, advise?: Check): Task {
  return holds((view) => visitsSinceReplaced(view).some(isWanted), advise);
}

function adviseOldPods(view: LabView): string | undefined {
  return visitsSinceReplaced(view).some(({ isFrozen }) => isFrozen)
    ? 'That reached a pod that’s still there. Delete all the `shop` pods, and try again.'
    : whileFrozen(view);
}

export const awake: Checklist = {
  breaks: /kube-proxy/,
  ...afterFailure(hasFrozenProxy, 'kube-proxy frozen on `worker-1`'),
  tasks: [
    resumeProxy,
    curl(({ code }) => code === 0, 'Give it a few seconds to sync, and try again.'),
  ],
};
