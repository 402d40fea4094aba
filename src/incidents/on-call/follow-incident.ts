/* Connects an incident's page to the on-call check that its `?check=` names. */
import { effect } from '@preact/signals';
import { causeNumberOf } from '../../../labs/host/protocol/attempt.ts';
import { countHints, readHelp } from '../attempts.ts';
import type { IncidentPlay } from '../incident-play.ts';
import { readResults } from '../../progress/incident-results.ts';
import type { LabSession } from '../../lab/session/lab-session.ts';
import { linkTo } from '../../link-to.ts';
import { pointFrameAt } from '../../progress/next-step/NextStep.tsx';
import { pathOfCheck } from '../../progress/practice/check-link.ts';
import { recordOutcome, type Observation } from '../../progress/practice/record-outcome.ts';
import { formatFix } from '../../progress/practice/on-call-run.ts';
import { joinCheck, pageRun, updatePageRun } from '../../progress/practice/page-run.ts';

export function followIncident(check: string, session: LabSession, play: IncidentPlay): void {
  const {
    attempt,
    incident: { id },
  } = play;
  const href = linkTo(pathOfCheck(check));
  if (!joinCheck(check)) return;
  effect(() => {
    const outcome = pageRun.value?.outcomes.find((one) => one.id === id);
    play.timing.value = outcome && formatFix(outcome);
  });
  pointFrameAt(href, 'Back to the check');
  document.querySelector('.q-frame-onward')!.textContent = 'All tickets';
  document.querySelector('.page-title .about')!.textContent =
    'Part of your on-call check. Pausing the lab doesn’t stop the check’s clock.';
  const wasResolved = readResults(id).some(({ cause }) => cause === causeNumberOf(attempt));
  let previous: Observation['previous'];
  effect(() => {
    const [brief, status, timeline] = [play.brief.value, play.status.value, play.timeline.value];
    // While the lab replays its commands, they'd look undone.
    if (!session.isReady.value || !brief || !status?.setbacksSoFar) return;
    const { wasRefused, ...help } = readHelp(id, attempt);
    const observation = {
      cause: brief.causeTitle,
      isResolved: status.resolvedUs !== undefined,
      wasSeen: wasResolved,
      // The monitor asks each worker in turn.
      isDown: status.customers.slice(-play.incident.workers).every(({ error }) => error),
      previous,
      hadHelp: help.isSolutionShown || countHints(help) > 0,
      wasRefused: wasRefused === true,
      setbacks: status.setbacks ?? status.setbacksSoFar,
      timeline,
    };
    recordOutcome(check, id, observation, Date.now());
    previous = timeline;
    if (observation.isResolved) updatePageRun(check);
  });
}
