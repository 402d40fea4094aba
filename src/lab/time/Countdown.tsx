import type { LabSession } from '../session/lab-session.ts';
import { formatSeconds } from '../../ui/format-clock.ts';

const SECOND_US = 1_000_000;

/** Shown while time is fast-forwarded: what is left of the wait, or else how long it has taken. */
export default function Countdown({ session }: { session: LabSession }) {
  const { fastForward, nowUs } = session.clock.value;
  if (fastForward === undefined) return null;
  const { fromUs, untilUs } = fastForward;
  const time =
    untilUs === undefined
      ? `+${formatSeconds(nowUs - fromUs)}`
      : `${formatSeconds(Math.ceil((untilUs - nowUs) / SECOND_US) * SECOND_US)} left`;
  const progress = untilUs === undefined ? 0 : (nowUs - fromUs) / (untilUs - fromUs);
  return (
    <span
      class="q-countdown"
      role="timer"
      aria-label="Fast-forwarding"
      style={{ '--q-progress': `${progress * 100}%` }}
    >
      <svg viewBox="0 0 12 12" aria-hidden="true">
        <path d="M0 2v8l6-4zM6 2v8l6-4z" />
      </svg>
      <span>Fast-forwarding</span> <strong>{time}</strong>
    </span>
  );
}
