import { useComputed } from '@preact/signals';
import { findJumpProblem } from '../../../labs/host/protocol/calendar.ts';
import type { LabSession } from '../session/lab-session.ts';
import { formatLabDate } from '../session/lab-date.ts';
import { plural } from '../../ui/plural.ts';

/** The jumps on offer. 366 days is enough to expire kubeadm's one-year certificates. */
const JUMP_DAYS = [1, 30, 366];

/** The clock menu's row for moving the date on every host. */
export default function CalendarJump({ session }: { session: LabSession }) {
  const skippedUs = useComputed(() => session.clock.value.skippedUs).value;
  const date = useComputed(() => {
    const clock = session.clock.value;
    return formatLabDate(clock.nowUs, clock.skippedUs);
  });
  const limit = findJumpProblem(JUMP_DAYS.at(-1), skippedUs);
  return (
    <>
      <strong>Calendar</strong>
      <div class="q-row">
        {JUMP_DAYS.map((days) => (
          <button
            key={days}
            type="button"
            data-closes-menu
            disabled={!session.isReady.value || findJumpProblem(days, skippedUs) !== undefined}
            onClick={() => session.fault({ kind: 'jump-calendar', days }, '')}
          >
            <span class="q-hidden">Jump </span>+{plural(days, 'day')}
          </button>
        ))}
      </div>
      <p class="q-clock-note">
        It’s {date} on every host.{' '}
        {limit ?? 'A jump changes the date without simulating the days between.'}
      </p>
    </>
  );
}
