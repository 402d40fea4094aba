import type { Fault } from '../../../topology/fault.ts';
import type { StepText, ChecklistTask } from '../definition/steps.ts';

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
