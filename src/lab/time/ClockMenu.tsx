import { useComputed, useSignal } from '@preact/signals';
import { rewinderOf } from '../timeline/rewinder.ts';
import type { LabSession } from '../session/lab-session.ts';
import type { Relay } from '../session/relay.ts';
import Dropdown from '../../ui/Dropdown.tsx';
import LazyTimeline from '../history/LazyTimeline.tsx';
import Clock, { RESTING_NOTE } from './Clock.tsx';
import LazyCalendarJump from './LazyCalendarJump.tsx';
import SkipButton from './SkipButton.tsx';

const SPEEDS = [1, 10, 60];
const SKIP_SECONDS = [10, 60, 300];

/** The clock, which opens the speed, skip, calendar and rewind controls. */
export default function ClockMenu({ session, relay }: { session: LabSession; relay: Relay }) {
  const speed = useComputed(() => session.clock.value.speed).value;
  const { progress } = rewinderOf(session, relay);
  const isRewinding = useComputed(() => progress.value !== undefined).value;
  const wasOpened = useSignal(false);
  const label = (
    <>
      <span class="q-hidden">Clock </span>
      <Clock session={session} />
      {speed > 1 && <strong>{speed}×</strong>}
      <svg viewBox="0 0 16 16" aria-hidden="true">
        <path d="m4 6 4 4 4-4" />
      </svg>
    </>
  );
  return (
    <Dropdown
      name="q-clock-menu"
      title="Speed, skip and rewind"
      label={label}
      isBusy={isRewinding}
      onToggle={() => (wasOpened.value = true)}
    >
      <strong>Speed</strong>
      <div class="q-row">
        {SPEEDS.map((option) => (
          <button
            key={option}
            type="button"
            disabled={!session.isReady.value}
            aria-pressed={speed === option}
            aria-label={`Speed ${option}×`}
            onClick={() => session.setSpeed(option)}
          >
            {option}×
          </button>
        ))}
      </div>
      <p class="q-clock-note">{RESTING_NOTE}</p>
      <strong>Skip ahead</strong>
      <div class="q-row">
        {SKIP_SECONDS.map((seconds) => (
          <SkipButton key={seconds} session={session} seconds={seconds} />
        ))}
      </div>
      <label>
        <input
          type="checkbox"
          checked={session.isFastForwardOn.value}
          onChange={({ currentTarget }) => session.setFastForward(currentTarget.checked)}
        />
        Fast-forward while a command waits
      </label>
      {wasOpened.value && <LazyCalendarJump session={session} />}
      <strong>Rewind</strong>
      <p>Go back to before any command or fault.</p>
      {wasOpened.value && <LazyTimeline session={session} relay={relay} />}
    </Dropdown>
  );
}
