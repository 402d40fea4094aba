import { useComputed } from '@preact/signals';
import type { LabSession } from '../session/lab-session.ts';
import { formatSeconds } from '../../ui/format-clock.ts';
import { formatLabDate } from '../session/lab-date.ts';

export const RESTING_NOTE = 'The clock stops while nothing is pending, and resumes when you act.';

/** Simulated time since the lab started, and the date once the calendar has jumped. */
export default function Clock({ session }: { session: LabSession }) {
  // A lab that's being restored shows the time that it will arrive at.
  const time = useComputed(() =>
    formatSeconds(session.clock.value.nowUs || (session.recordStore?.record?.head.endUs ?? 0)),
  );
  const date = useComputed(() => {
    const { nowUs, skippedUs } = session.clock.value;
    return skippedUs === undefined ? undefined : formatLabDate(nowUs, skippedUs);
  }).value;
  const isResting = useComputed(() => session.clock.value.isResting).value;
  return (
    <>
      {date !== undefined && <strong class="q-date">{date} </strong>}
      <span class="q-clock" data-resting={isResting} title={isResting && RESTING_NOTE}>
        {time}
      </span>
    </>
  );
}
