import { isLarge } from '../session/records/file-texts.ts';
import type { LabSession } from '../session/lab-session.ts';
import { branchesOf } from '../session/records/branches.ts';

/**
 * Resets a lab and keeps the old run under “Previous runs”. It's synchronous so that the next key
 * goes to the new lab. With `dropsLarge`, no run with large files is kept.
 */
export function startOver(session: LabSession, dropsLarge = false): void {
  const { recordStore } = session;
  if (recordStore !== undefined) {
    const branches = branchesOf(recordStore);
    if (dropsLarge) branches.dropLarge();
    if (!dropsLarge || !isLarge(recordStore.inputs.value)) branches.leave(recordStore.record);
  }
  session.startOver();
}
