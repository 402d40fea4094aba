import type { Fault } from '../../../topology/fault.ts';
import type { LabView } from '../definition/lesson.ts';
import { findRuns } from '../checks/programs.ts';
import type { ChecklistTask } from '../definition/steps.ts';

/** `pkill` or `killall` with a signal that ends the process. */
const KILL = /(pkill|killall) (?!.*\b(SIG)?(STOP|CONT|1[89])\b)/;
/** Linux truncates process names to this length. */
const PROCESS_NAME_MAX = 15;

/** Explains why killing a component didn't do a task that asks to stop or freeze it. */
export function adviseAfterKill(view: LabView, task: ChecklistTask): string | undefined {
  const [wanted] = task.solution ?? [];
  if (typeof wanted !== 'object' || !('unit' in wanted)) return undefined;
  const verb = wanted.kind === 'stop' ? 'Stop' : isSignal(wanted, /STOP/) && 'Freeze';
  const { unit } = wanted;
  if (!verb || !wasKilled(view, unit)) return undefined;
  return `A killed \`${unit}\` is restarted automatically. Choose “${verb} ${unit}” instead.`;
}

function wasKilled(view: LabView, unit: string): boolean {
  const { lastFault } = view;
  if (lastFault && 'unit' in lastFault && lastFault.unit === unit) {
    return isSignal(lastFault, /KILL|TERM/);
  }
  const name = unit.slice(0, PROCESS_NAME_MAX);
  return findRuns(view, KILL).at(-1)?.command.includes(name) === true;
}

function isSignal(fault: Fault, signal: RegExp): boolean {
  return fault.kind === 'kill' && signal.test(fault.signal);
}
