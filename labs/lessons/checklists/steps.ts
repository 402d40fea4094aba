import type { Fault } from '../../topology/fault.ts';
import type { StepText, ChecklistTask } from '../steps.ts';

type Checklist = Omit<StepText, 'text' | 'hints' | 'solution'> & Required<Pick<StepText, 'tasks'>>;

/** Fills in what the command line and *Solve* need from a step's tasks. */
export function checklistStep(step: Checklist): StepText {
  const { tasks } = step;
  const solution = tasks.flatMap(solutionOf);
  const commands = solution.filter((line) => typeof line === 'string');
  return {
    view: 'architecture',
    ...step,
    text: tasks.map(({ text }) => text).join(' '),
    hints: [
      tasks[0]!.hint,
      tasks.flatMap(({ hint, moreHints = [] }) => [hint, ...moreHints]).join(' '),
      `The commands are ${commands.map((line) => `\`${line}\``).join(', ')}.`,
    ],
    solution,
  };
}

export function solutionOf({ command, solution }: ChecklistTask): readonly (string | Fault)[] {
  return solution ?? (command === undefined ? [] : [command]);
}

/** A task's command, and the time that the cluster needs afterwards. */
export function typed(
  command: string,
  seconds: number,
): Pick<ChecklistTask, 'command' | 'solution'> {
  return { command, solution: [command, `sleep ${seconds}`] };
}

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

/** A task that powers hosts off or on in the diagram. */
export function powerTask(
  state: 'off' | 'on',
  hosts: readonly string[],
  text: string,
): ChecklistTask {
  const again = hosts.length > 1 ? ` Do the same for \`${hosts[1]}\`.` : '';
  return {
    text,
    hint: `Select the name \`${hosts[0]}\` in the diagram, then choose “Power ${state}”.${again}`,
    select: hosts.join(' '),
    solution: [
      ...hosts.map((machine) => ({ kind: `power-${state}` as const, machine })),
      'sleep 30',
    ],
  };
}
