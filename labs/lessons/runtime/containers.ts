/* The steps that list containers, and stop one and then the runtime itself. */
import type { Scene } from '../../observers/scene-shape.ts';
import { ranOnce, type Checklist } from '../kit/checklists/index.ts';
import { added, optional, run, see, stateTask, when } from '../kit/checklists/tasks.ts';
import type { ProgramRun } from '../kit/definition/lesson.ts';
import { GET_NODES, GET_PODS, matches, ran, visitedWorkers } from '../kit/checks/programs.ts';

const listed =
  (container: string) =>
  (program: ProgramRun): boolean =>
    ran(program, /crictl .*\bps\b/) && program.output.includes(container);
const isStopped = ({ machines }: Scene): boolean =>
  machines.some(({ isRuntimeStopped }) => isRuntimeStopped);

export const containers: Checklist = {
  tasks: [
    added(optional(ranOnce((one) => matches(one, /ssh .*\bdocker\b/)))),
    ranOnce(listed('nginx')),
    added(ranOnce(listed('kube-apiserver'))),
  ],
};

export const restarted: Checklist = {
  tasks: [
    run(/crictl .*\b(stop|rm)\b/),
    see(GET_PODS, /Running +[1-9]/, 'No pod has restarted yet. Look again in a few seconds.'),
  ],
};

export const noRuntime: Checklist = {
  breaks: /containerd/,
  tasks: [
    stateTask(when(isStopped)),
    see(
      (one) => visitedWorkers(one).length > 0,
      (one) =>
        one.code === 0 && visitedWorkers(one).some(({ isRuntimeStopped }) => isRuntimeStopped),
      'Curl the web server on that node, while its runtime is stopped.',
    ),
    added({
      ...see(GET_NODES, /NotReady/, 'It’s still `Ready`. Look again in a moment.'),
      isWaiting: isStopped,
    }),
    added(stateTask(when((scene) => !isStopped(scene)))),
  ],
};
