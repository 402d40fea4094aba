import type { LabSession } from './lab-session.ts';

/** The "clock was stopped" message is shown only if the tab was hidden for at least this long. */
const NOTICEABLE_MS = 20_000;

/** Stops the lab's clock while its tab is hidden, and says so when the reader returns. */
export function followVisibility(session: LabSession): void {
  let hiddenAtMs = performance.now();
  session.setHidden(document.hidden);
  document.addEventListener('visibilitychange', () => {
    const wasStopped = session.clock.peek().sleepCause === 'hidden';
    if (document.hidden) hiddenAtMs = performance.now();
    else if (wasStopped && performance.now() - hiddenAtMs >= NOTICEABLE_MS) {
      session.statusMessage.value = '';
      session.statusMessage.value =
        'Time was paused while this tab was hidden, and is running again.';
    }
    session.setHidden(document.hidden);
  });
}
