/* The text of tasks that several labs have. `steps.ts` has only what `/stacked/` downloads. */
import type { ChecklistTask } from '../definition/steps.ts';
import { solutionOf, typed } from './steps.ts';

/** A task that shows its command after `sentence`. */
export function shown(
  sentence: string,
  command: string,
  seconds = 0,
): Pick<ChecklistTask, 'command' | 'solution' | 'text'> {
  return {
    text: `${sentence}: \`${command}\`.`,
    ...(seconds ? typed(command, seconds) : { command }),
  };
}

/** A task that only takes time. */
export function waitTask(text: string, seconds: number, hint: string): ChecklistTask {
  return { text, hint, waitSeconds: seconds, solution: [`sleep ${seconds}`] };
}

/** A task to create a Deployment. */
export function deploymentTask(text: string, flags: string): ChecklistTask {
  const hint = 'Use `kubectl create deployment`, with `--image` and `--replicas`.';
  return { text, hint, ...typed(`kubectl create deployment ${flags}`, 5) };
}

/** A task that stops or starts a static pod on `cp-1`, by moving its manifest. */
export function manifestTask(kind: 'stop' | 'start', pod: string, text: string): ChecklistTask {
  const folders = ['/etc/kubernetes/manifests/', '/root/'];
  const [from, to] = kind === 'stop' ? folders : folders.toReversed();
  return {
    text,
    hint: `On \`cp-1\`, move \`${pod}.yaml\` from \`${from}\` to \`${to}\`.`,
    ...typed(`ssh cp-1 mv ${from}${pod}.yaml ${to}`, kind === 'stop' ? 10 : 40),
    ...(kind === 'start' && { waitSeconds: 20 }),
  };
}

/** The line of a task's solution that stands for its command, which may have a placeholder. */
export function solvingLineOf(task: ChecklistTask): string | undefined {
  const lines = solutionOf(task).filter((line) => typeof line === 'string');
  return lines.find((line) => line === task.command) ?? lines.at(-1);
}

/** A task that stops or starts a component in the diagram. */
export function serviceTask(
  kind: 'stop' | 'start',
  machine: string,
  unit: string,
  text: string,
): ChecklistTask {
  const [button, seconds] = kind === 'stop' ? ['Stop', 10] : ['Start', 30];
  return {
    text,
    hint: `Select \`${unit}\` on \`${machine}\` in the diagram, then choose “${button} ${unit}”.`,
    select: `${machine}/${unit}`,
    solution: [{ kind, machine, unit }, `sleep ${seconds}`],
  };
}
