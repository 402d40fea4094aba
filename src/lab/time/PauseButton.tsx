import { useComputed } from '@preact/signals';
import type { LabSession } from '../session/lab-session.ts';

export default function PauseButton({ session }: { session: LabSession }) {
  const isPaused = useComputed(
    () => session.clock.value.speed === 0 || session.clock.value.isAsleep,
  );
  return (
    <button
      type="button"
      class={isPaused.value ? 'q-pause q-primary' : 'q-pause'}
      disabled={!session.isReady.value}
      onClick={() => session.togglePause()}
    >
      {isPaused.value ? 'Resume' : 'Pause'}
    </button>
  );
}
