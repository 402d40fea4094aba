import type { LabSession } from '../session/lab-session.ts';
import { branchesOf } from '../session/records/branches.ts';
import { deleteRuns } from './delete-runs.ts';

/**
 * Resets a lab and keeps the old run under “Previous runs”, and another tab's too. It's synchronous
 * so that the next key goes to the new lab.
 *
 * @param deletesRuns deletes this tab's run and the previous ones instead
 */
export function startOver(session: LabSession, deletesRuns = false): void {
  const { recordStore } = session;
  if (recordStore === undefined) return session.startOver();

  const branches = branchesOf(recordStore);
  branches.refresh();
  const runs = [{ inputs: recordStore.inputs.value }, ...branches.all.value];
  if (!deletesRuns) branches.leave(recordStore.record);
  if (!recordStore.isCurrent) branches.leaveStored();
  session.startOver();
  if (deletesRuns) deleteRuns(recordStore, runs);
}
