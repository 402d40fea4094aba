/* Lists the incidents, and resolves the incident name that was given on the command line. */
import { allIncidents, findIncident } from '../../incidents/index.ts';
import { SHOP_SUMMARY } from '../../incidents/shop.ts';
import { incidentLab } from '../incident/incident-lab.ts';
import { listIncidents } from '../incident/summaries.ts';
import { isAttemptCode, makeAttemptCode } from '../protocol/attempt.ts';
import type { Lab } from '../session.ts';

export function formatIncidentList(): string {
  const incidents = listIncidents();
  const width = Math.max(...incidents.map(({ id }) => id.length)) + 1;
  return incidents
    .map(({ difficulty, id, title }) => `incident/${id.padEnd(width)} ${title} (${difficulty})\n`)
    .join('');
}

/**
 * Finds an incident by a name without a prefix. Team incidents take precedence over built-in ones,
 * as they do in `npm run test:lab`.
 */
export function chooseByShortName(name: string, call: string): Lab | string | undefined {
  const id = [`team/${name}`, name].find(findIncident);
  return id === undefined ? undefined : chooseIncident(`incident/${id}`, call);
}

/**
 * Picks the attempt to open. `name` is `incident`, `incident/NAME` or `incident/NAME/CODE`, and any
 * part that is left out is chosen at random. `call` is the command that opens a lab.
 *
 * @returns The lab, or an error message for an unknown name or code.
 */
export function chooseIncident(name: string, call: string): Lab | string {
  const path = name.replace(/^incidents?\/?|\/$/g, '');
  const all = allIncidents();
  const incident =
    path === ''
      ? all[Math.floor(Math.random() * all.length)]
      : all.find(({ id }) => path === id || path.startsWith(`${id}/`));
  if (incident === undefined) {
    return `There is no incident named '${path}'.\n\n${formatIncidentList().trimEnd()}`;
  }
  const causeCount = incident.causes.length;
  const code = path.slice(incident.id.length + 1) || makeAttemptCode(causeCount, Math.random);
  if (!isAttemptCode(code, causeCount)) {
    return `'${code}' isn't an attempt code of this incident. Leave it out for a new attempt.`;
  }
  const lab = incidentLab(incident, code);
  const summary = [
    '',
    incident.ticket.replaceAll('`', ''),
    '',
    SHOP_SUMMARY,
    '',
    'Run "incident check" to check your fix, or "incident help" for hints and the live requests.',
    `The same cause again, for you or a colleague: ${call} ${lab.words.id}`,
  ].join('\n');
  return { ...lab, words: { ...lab.words, summary } };
}
