// Helpers for testing the Essentials labs, whose steps are checklists of tasks.
import { runPreloaded, SECOND } from '../../labs/cluster/kernel/index.ts';
import type { Session } from '../../labs/host/session.ts';
import { playTask } from '../../labs/host/player/play-task.ts';
import type { StepText } from '../../labs/lessons/kit/definition/steps.ts';

export function resultOf(session: Session, id: string) {
  return session.checkSteps().find((step) => step.id === id)!;
}

/** Types lines and injects faults, a second apart. Returns what the last command printed. */
export function perform(session: Session, lines: StepText['solution']): string {
  let output = '';
  for (const line of lines) {
    session.runTo(session.nowUs + SECOND);
    session.takeOutput('workstation');
    runPreloaded(playTask(session, [line]));
    output = session.takeOutput('workstation');
  }
  return output.replace(/^.*\n/, '');
}
