/* The script that runs when an incident's page loads, before the lab itself is downloaded. */
import { incidentLabId, NO_HINTS } from '../../../labs/host/protocol/attempt.ts';
import type { IncidentSummary } from '../../../labs/host/protocol/incident.ts';
import { attemptUrl, checkFromUrl, chooseAttempt, startNewAttempt } from '../attempt-url.ts';
import { DEBRIEF_HASH, showDebriefLinks } from '../debrief-links.ts';
import { readResults } from '../../progress/incident-results.ts';
import { postStart } from '../post-message.ts';
import { prepareLab } from '../../lab/loader.ts';
import { openSheet } from '../../ui/sheet.ts';
import { markSavedCommands } from '../../document/run/mark-saved-commands.ts';

export function prepareIncident(root: HTMLElement): void {
  const incident = JSON.parse(root.dataset['incident']!) as IncidentSummary;
  const attempt = chooseAttempt(incident.id, incident.causeCount);
  if (attempt === undefined) return showInvalidCode(root, incident);
  postStart(incident.id, attempt);
  const isInCheck = checkFromUrl(incident.id, attempt) !== undefined;
  root.dataset['lesson'] = incidentLabId(incident.id, attempt) + (isInCheck ? NO_HINTS : '');
  // The check's clock is in the lab, and so is a phone's debrief.
  if (isInCheck || location.hash === DEBRIEF_HASH) openSheet();
  if (!isInCheck) {
    const others = readResults(incident.id).filter((result) => result.attempt !== attempt);
    showDebriefLinks(document.querySelector('.q-debrief-links')!, others, attemptUrl);
  }
  prepareLab(root, async (place, host) => {
    // The terminal is the largest download, so it starts now.
    void import('../../lab/terminal/screen.ts').catch(() => undefined);
    const { mountIncident } = await import('./mount-incident.ts');
    return mountIncident(place, host, incident, attempt);
  });
  markSavedCommands(root);
}

/** Shows the invalid-code message in place of the lab, the only area that every layout can show. */
function showInvalidCode(root: HTMLElement, { id, causeCount }: IncidentSummary): void {
  const stage = root.querySelector('.q-stage')!;
  stage.replaceChildren(root.querySelector('template')!.content);
  stage.querySelector('button')!.addEventListener('click', () => startNewAttempt(id, causeCount));
  root.dataset['lab'] = 'open';
  for (const opener of document.querySelectorAll('[data-lab-open], a[href="#lab"]')) {
    opener.addEventListener('click', (event) => {
      if (openSheet()) event.preventDefault();
    });
  }
  openSheet();
}
