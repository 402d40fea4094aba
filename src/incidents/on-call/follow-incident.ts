/* Connects an incident's page to the on-call check that its `?check=` names. */
import { computed, effect, signal } from '@preact/signals';
import { causeNumberOf } from '../../../labs/host/protocol/attempt.ts';
import { countHints, readHelp } from '../attempts.ts';
import type { IncidentPlay } from '../incident-play.ts';
import { readResults } from '../../progress/incident-results.ts';
import type { LabSession } from '../../lab/session/lab-session.ts';
import { linkTo } from '../../link-to.ts';
import { pointFrameAt } from '../../progress/next-step/NextStep.tsx';
import { pathOfCheck } from '../../progress/practice/check-link.ts';
import { recordOutcome, type Observation } from '../../progress/practice/record-outcome.ts';
import {
  checkOf,
  formatFix,
  maybeSaveClock,
  readRun,
  type Run,
} from '../../progress/practice/on-call-run.ts';

/** Undefined outside a check. */
export const pageRun = signal<Run | undefined>(undefined);
/** Unlike `pageRun`, these don't change every second. */
export const pageCheck = computed(() => pageRun.value && checkOf(pageRun.value));
export const isHelpOff = computed(() => pageRun.value?.isEnded === false);

export function followIncident(check: string, session: LabSession, play: IncidentPlay): void {
  const {
    attempt,
    incident: { id },
  } = play;
  const href = linkTo(pathOfCheck(check));
  const tick = (): void => {
    maybeSaveClock(Date.now());
    pageRun.value = readRun(check, Date.now());
    const outcome = pageRun.peek()?.outcomes.find((one) => one.id === id);
    play.timing.value = outcome && formatFix(outcome);
  };
  tick();
  // Someone was sent the incident's URL instead of the check's.
  if (pageRun.peek() === undefined) return location.replace(href);
  setInterval(tick, 1_000);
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
    if (observation.isResolved) tick();
  });
}
