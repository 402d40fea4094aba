import type { StepResult } from '../../../labs/host/protocol/protocol.ts';
import { waitSecondsOf } from '../../../labs/host/protocol/step-wait.ts';
import type { LessonText, StepText } from '../../../labs/lessons/kit/definition/steps.ts';

/** What the step card asks for. */
export interface Assignment {
  /** Changes when the card moves on to another task. */
  readonly number: number;
  readonly text: string;
  readonly hints: readonly string[];
  readonly waitSeconds: number | undefined;
  readonly needsSetup: boolean;
}

/**
 * In a team's own lab, that's the open task. A page on one of the course's labs has commands of its
 * own, which needn't follow the tasks one by one, so there it's the whole step.
 */
export function findAssignment(lab: LessonText, step: StepText, result?: StepResult): Assignment {
  const { isWaiting, needsSetup = false, state, tasksDone = 0 } = result ?? {};
  const { hints, tasks = [], text } = step;
  const task = lab.id.startsWith('team/') && state !== 'passed' ? tasks[tasksDone] : undefined;
  if (task === undefined) {
    return { number: 0, text, hints, waitSeconds: waitSecondsOf(step), needsSetup: false };
  }

  const place = tasks.length > 1 ? `Task ${tasksDone + 1} of ${tasks.length}: ` : '';
  const command = task.command === undefined ? [] : [`Run \`${task.command}\`.`];
  return {
    number: tasksDone,
    text: place + task.text,
    hints: [task.hint, ...(task.moreHints ?? []), ...command],
    waitSeconds: isWaiting ? task.waitSeconds : undefined,
    needsSetup,
  };
}
