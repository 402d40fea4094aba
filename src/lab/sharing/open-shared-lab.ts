import type { LabSession } from '../session/lab-session.ts';
import type { LabRecord } from '../session/records/record-format.ts';

/** Opens a shared lab at the step that its sender had reached. */
export function openSharedLab(session: LabSession, record: LabRecord): void {
  session.accept(record);
  const { steps } = session.words;
  const last = steps.findLastIndex(({ id }) => record.head.passed.includes(id));
  if (last >= 0) session.showStep((steps[last + 1] ?? steps[last]!).id);
}
