import { formatFault } from '../ui/format-fault.ts';
import type { LabSession } from '../lab/session/lab-session.ts';
import { reportActivity } from './activity.ts';

/** How many characters of output to keep. The end is kept, since that's where errors appear. */
const OUTPUT_KEPT = 10_000;

/** Reports a session's commands, faults and passed steps to the chapter. */
export function reportSessionActivity(session: LabSession): void {
  // Passed steps aren't reported while the reader uses Run buttons. Buttons report their own
  // completion, and a step can pass before the experiment's last command.
  let isByButton = false;
  let current: string | undefined;
  document.addEventListener('quorate:run', () => (isByButton = true));
  document.getElementById('lab')?.addEventListener('focusin', () => (isByButton = false));
  document.getElementById('lab')?.addEventListener('click', () => (isByButton = false));
  reportCommands(session);
  session.onFault.add((fault) => reportActivity({ type: 'action', text: formatFault(fault) }));
  session.steps.subscribe((steps) => {
    const previous = steps.find(({ id }) => id === current);
    current = steps.find(({ state }) => state === 'current')?.id;
    if (previous?.state === 'passed' && !isByButton)
      reportActivity({ type: 'step', id: previous.id });
  });
}

/** A command's output arrives before the event that reports its exit. */
function reportCommands(session: LabSession): void {
  let output = '';
  let hasEnded = false;
  session.onOutput.add((_, text) => {
    // Clear the output only when more arrives, because pasted lines can end together and share it.
    output = (hasEnded ? text : output + text).slice(-OUTPUT_KEPT);
    hasEnded = false;
  });
  session.onCommand.add((text, code) => {
    hasEnded = true;
    reportActivity({ type: 'action', text, outcome: { code, output } });
  });
}
