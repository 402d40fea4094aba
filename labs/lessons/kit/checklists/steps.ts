import { asLine, commandOf, parseWait, type Action } from '../../../topology/action.ts';
import type { Fault } from '../../../topology/fault.ts';
import type { StepText, ChecklistTask } from '../definition/steps.ts';

type Checklist = Omit<StepText, 'text' | 'hints' | 'solution'> & Required<Pick<StepText, 'tasks'>>;

/** Fills in what the command line and *Solve* need from a step's tasks. */
export function checklistStep(step: Checklist): StepText {
  const { tasks } = step;
  const solution = tasks.flatMap(solutionOf);
  return {
    view: 'architecture',
    ...step,
    text: tasks.map(({ text }) => text).join(' '),
    hints: [
      tasks[0]!.hint,
      tasks.flatMap(({ hint, moreHints = [] }) => [hint, ...moreHints]).join(' '),
      formatCommands(solution),
    ],
    solution,
  };
}

function formatCommands(solution: readonly Action[]): string {
  // A file's text is too long for a hint, and a fault is a button.
  const shown = solution.filter((action) => commandOf(action) !== undefined);
  if (shown.every((action) => parseWait(action) !== undefined))
    return 'This step needs no command.';
  const listed = shown.map((action) => `\`${asLine(action) as string}\``).join(', ');
  return `The commands are ${listed}.`;
}

export function solutionOf({ command, solution }: ChecklistTask): readonly Action[] {
  return solution ?? (command === undefined ? [] : [command]);
}

/** A task's solution, as a reader would do it from the first terminal. */
export function linesOf(task: ChecklistTask): (string | Fault)[] {
  return solutionOf(task).map((action) => asLine(action));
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

/** The line of a task's solution that stands for its command, which may have a placeholder. */
export function solvingLineOf(task: ChecklistTask): string | undefined {
  const lines = linesOf(task).filter((line) => typeof line === 'string');
  return lines.find((line) => line === task.command) ?? lines.at(-1);
}
