import { findIncident } from '../../incidents/index.ts';
import { parseIncidentLabId } from '../protocol/attempt.ts';
import type { Lab } from '../session.ts';
import { incidentLab } from './incident-lab.ts';

/** For hosts that have all incidents loaded. `id` is `incident/NAME/CODE`. */
export function findIncidentLab(id: string): Lab | undefined {
  const named = parseIncidentLabId(id);
  const incident = named && findIncident(named.incident);
  return incident && incidentLab(incident, named.code);
}
