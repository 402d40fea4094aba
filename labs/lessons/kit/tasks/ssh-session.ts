/* For advice that sends the reader to another host. */
import type { LabView, ProgramRun } from '../definition/lesson.ts';

export const EXIT_FIRST = 'First leave your `ssh` session with `exit`';

/** Whether the program was typed in an `ssh` session that the reader is still in. */
export function isInSshSession(
  { isInPod, machine, startedUs }: ProgramRun,
  view: LabView,
): boolean {
  if (isInPod || machine === 'workstation') return false;
  // The `ssh` of `ssh HOST COMMAND` belongs to the same line, and ends with it.
  const lineUs = Math.min(startedUs, view.latestLine?.atUs ?? startedUs);
  const running = view.running?.() ?? [];
  return running.some((one) => one.command.startsWith('ssh ') && one.startedUs < lineUs);
}
