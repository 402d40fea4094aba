import type { CommandResult } from '../../../labs/host/protocol/protocol.ts';
import type { LabSession } from '../../lab/session/lab-session.ts';
import type { CommandExit } from '../activity.ts';

/** The exit status of a command that was interrupted with Ctrl-C. */
const INTERRUPTED = 130;

/**
 * Call when `command` is typed. Returns a function that gives the exit status once it has finished.
 */
export function watchExitCode(session: LabSession, command: string): () => number {
  const earlier = resultsOf(session).length;
  // Match by prefix, because long lines are truncated in the lab's record.
  const isOwn = ({ line }: CommandResult): boolean => command.startsWith(line.replace(/…$/, ''));
  return () => resultsOf(session).slice(earlier).find(isOwn)?.code ?? 0;
}

export function formatOutcome({ code, output }: CommandExit): string {
  if (code === INTERRUPTED) return 'Stopped';
  if (code !== 0) return `Failed (exit code ${code})`;
  return output === '' ? 'Done, no output' : 'Finished';
}

function resultsOf({ recordStore }: LabSession): CommandResult[] {
  return recordStore?.inputs.peek().flatMap(({ results = [] }) => results) ?? [];
}
