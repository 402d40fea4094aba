import type { LabSession } from '../session/lab-session.ts';
import { branchesOf } from './branches.ts';

/**
 * Resets a lab and keeps the old run under “Previous runs”. It's synchronous so that the next key
 * goes to the new lab.
 */
export function startOver(session: LabSession): void {
  const { recordStore } = session;
  if (recordStore !== undefined) branchesOf(recordStore).leave(recordStore.record);
  session.startOver();
}
