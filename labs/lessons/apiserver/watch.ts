/* Checks for the step that watches ConfigMaps in the background. */
import { matches } from '../kit/checks/programs.ts';
import type { LabView, StartedProgram } from '../kit/definition/lesson.ts';
import { goal, miss, type StateCheck } from '../kit/tasks/index.ts';

const ANY_WATCH = /kubectl get .*--watch(-only)?=true/;

const isOwn = (program: StartedProgram): boolean =>
  matches(program, ANY_WATCH) &&
  /^kubectl get (cm|configmaps?) -/i.test(program.command) &&
  !/--namespace=(?!default\b)/.test(program.command);

const isWatching = (view: LabView): boolean => view.running?.().some(isOwn) ?? false;

export const watching: StateCheck = {
  holds: (view) => (isWatching(view) ? 'done' : undefined),
  judge(view) {
    if (isWatching(view)) return 'done';
    if (view.running?.().some((one) => matches(one, ANY_WATCH))) {
      return miss('That watches something else. Watch all the ConfigMaps in `default`.');
    }
    const last = view.programs.findLast((one) => matches(one, /kubectl get (cm|configmap)/));
    if (last === undefined) return undefined;
    return isOwn(last)
      ? miss('The watch has ended. Start it again, with the `&`.')
      : miss('That listed them once. Add `--watch &` to keep watching.');
  },
};

export const watchEnded = goal((view, { programs }) => {
  if (!isWatching(view)) return undefined;
  return programs.length > 0
    ? 'The watch is still running. `jobs` lists what there is to end.'
    : '';
});
