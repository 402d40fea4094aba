import { effect, type ReadonlySignal } from '@preact/signals';
import type { LabState } from '../lab/session/lab-state.ts';
import type { IncidentPlay } from './incident-play.ts';

/** Switches off whatever would name the cause, until the incident is answered. */
export function hideAnswer(
  lab: LabState,
  play: IncidentPlay,
  isHelpOff: ReadonlySignal<boolean>,
): void {
  effect(() => {
    // Live status is only a hint, so it doesn't uncover the sentence or the history.
    lab.isCovered.value = !play.isAnswered.value;
    lab.diagram.hasInside.value = play.isAnswered.value;
    lab.isSolutionShown.value = !isHelpOff.value && play.help.value.isSolutionShown;
    // The lab refuses until it has seen the fix, or shown the solution itself.
    const { isSolutionShown, resolvedUs } = play.status.value ?? {};
    lab.why.isPuzzleOpen.value = isHelpOff.value || (resolvedUs === undefined && !isSolutionShown);
  });
}
