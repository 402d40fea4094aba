import { allIncidents } from '../../labs/incidents/index.ts';
import type { NamedIncident } from '../../labs/incidents/incident.ts';

export interface IncidentCause {
  readonly incident: NamedIncident;
  /** Its position among the incident's causes. */
  readonly index: number;
  /** `INCIDENT/CAUSE`. */
  readonly name: string;
}

export const allCauses: readonly IncidentCause[] = allIncidents().flatMap((incident) =>
  incident.causes.map(({ id }, index) => ({ incident, index, name: `${incident.id}/${id}` })),
);

/** `npm test` proves this cause, and `npm run test:full` all the others. */
export const QUICK_CAUSE = 'pods-pending/scheduler-typo';

/** `test:lab` names incidents, or `INCIDENT/CAUSE`, with commas between them. */
const named = process.env['QUORATE_INCIDENT']?.split(',');

export function isSelectedCause({ incident, name }: IncidentCause): boolean {
  return named === undefined || named.includes(incident.id) || named.includes(name);
}
