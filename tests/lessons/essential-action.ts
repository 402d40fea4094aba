/* Takes a step's `essentialAction` out of its solution, for any-state.full.test.ts. */
import type { Lesson } from '../../labs/lessons/kit/definition/lesson.ts';
import { asLine } from '../../labs/topology/action.ts';
import type { StepText } from '../../labs/lessons/kit/definition/steps.ts';

type Solution = StepText['solution'];

/** @throws If the step has none. */
export function essentialActionOf({ declared = [], words }: Lesson, id: string): string {
  const action = declared.find((step) => step.id === id)?.essentialAction;
  if (action) return action;
  throw new Error(
    `The step '${id}' in ${words.id}’s steps.ts needs an \`essentialAction\`: part of the command that it’s about.`,
  );
}

/** One command of a line: the text up to a semicolon that isn't quoted. */
const COMMAND = /(?:'[^']*'|"(?:\\.|[^"\\])*"|[^;'"])+/g;

/** The solution without the commands and faults that contain `action`. */
export function leaveOut(solution: Solution, action: string): Solution {
  return solution.flatMap((original): Solution => {
    const line = asLine(original);
    if (typeof line !== 'string') {
      const name = `${line.kind} ${'machine' in line ? line.machine : ''}`;
      return name.includes(action) ? [] : [line];
    }
    // `true` keeps a loop's syntax intact.
    const blank = (command: string): string => (/^\s*do\s/.test(command) ? ' do true' : ' true');
    return [line.replace(COMMAND, (one) => (one.includes(action) ? blank(one) : one)).trim()];
  });
}
