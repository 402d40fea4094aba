/* Links to the debriefs that a reader has earned. A debrief is part of its attempt's page. */
import type { IncidentResult } from '../progress/incident-results.ts';

export const DEBRIEF_HASH = '#debrief';

/**
 * Fills `place` with a link for each resolved cause, to its latest attempt, or hides it if there's
 * none. A cause's title would spoil the next attempt, so the links only number them.
 */
export function showDebriefLinks(
  place: HTMLElement,
  results: readonly IncidentResult[],
  urlOf: (attempt: string) => string,
): void {
  const attempts = new Map(results.map(({ cause, attempt }) => [cause, attempt]));
  const links = [...attempts.keys()]
    .toSorted((a, b) => a - b)
    .map((cause) => {
      const link = document.createElement('a');
      link.href = urlOf(attempts.get(cause)!) + DEBRIEF_HASH;
      link.textContent = attempts.size === 1 ? 'Read your debrief' : `Debrief of cause ${cause}`;
      return link;
    });
  place.replaceChildren(...links);
  place.hidden = links.length === 0;
}
