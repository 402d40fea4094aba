import type { StepText, ChecklistTask } from '../../../labs/lessons/kit/definition/steps.ts';
import type { LabSession } from '../../lab/session/lab-session.ts';
import { hasActed } from '../../lab/session/has-acted.ts';

export interface StepProgress {
  readonly isPassed: boolean;
  readonly tasksDone: number;
  /** The first task that isn't done. */
  readonly task: ChecklistTask | undefined;
  /** Why the task's check fails. Undefined if that would only repeat the task's text. */
  readonly advice: string | undefined;
  /** How far to offer to skip ahead, if waiting is all that the task needs. */
  readonly waitSeconds: number | undefined;
  /** An earlier step that has to be done first. */
  readonly waitsFor: string | undefined;
}

export function progressOf(session: LabSession, { id, tasks = [] }: StepText): StepProgress {
  const result = session.steps.value.find((one) => one.id === id);
  const isPassed = result?.state === 'passed';
  // Checks also fail while the lab is starting, and have nothing to say to someone who only reads.
  const judged = session.isReady.value && hasActed(session) ? result : undefined;
  const tasksDone = isPassed ? tasks.length : (judged?.tasksDone ?? 0);
  const task = tasks[tasksDone];
  const advice = judged?.why === task?.text ? undefined : judged?.why;
  const waitSeconds = judged?.isWaiting && task?.waitSeconds;
  return { isPassed, tasksDone, task, advice, waitSeconds, waitsFor: result?.waitsFor };
}
