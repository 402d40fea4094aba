import './check-clock.css';
import { linkTo } from '../../link-to.ts';
import { pathOfCheck } from './check-link.ts';
import { pageRun } from './page-run.ts';
import { checkOf, formatClock, LIMIT_MS } from './on-call-run.ts';
import { useAnnounced } from '../../ui/use-announced.ts';

/** On an incident's card: the time left, and the way back to the check. */
export default function CheckClock() {
  const run = pageRun.value;
  const state = useAnnounced('task', { isMuted: run === undefined });
  if (run === undefined) return null;
  return (
    <p class="q-check-clock">
      <strong ref={state}>{run.isEnded ? 'The on-call check has ended.' : 'On-call check:'}</strong>
      {!run.isEnded && <span role="timer">{formatClock(LIMIT_MS - run.elapsedMs)} left</span>}
      <a href={linkTo(pathOfCheck(checkOf(run)))}>
        {run.isEnded ? 'See your result' : 'All tickets'}
      </a>
    </p>
  );
}
