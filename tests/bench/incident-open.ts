import { runPreloaded } from '../../labs/cluster/kernel/index.ts';
import { incidentLab } from '../../labs/host/incident/incident-lab.ts';
import { openSession } from '../../labs/host/open-session.ts';
import type { Lab } from '../../labs/host/session.ts';
import { allIncidents } from '../../labs/incidents/index.ts';
import { codeFor } from '../incidents/attempt.ts';
import { timeOf } from './measures/reference.ts';

export const name = 'the slowest incident: time to open, beyond its plain cluster';
export const unit = 'ms';
export const limit = 3_000;

export async function measure(): Promise<number> {
  const extras: number[] = [];
  for (const incident of allIncidents()) {
    for (const index of incident.causes.keys()) {
      extras.push(await extraMs(incidentLab(incident, codeFor(incident, index))));
    }
  }
  return Math.max(...extras);
}

/** An incident boots a healthy cluster and then breaks it. This times only the second part. */
async function extraMs({ startIncident, ...plain }: Lab): Promise<number> {
  const { cluster } = await openSession({ lesson: plain });
  return timeOf(() => void runPreloaded(startIncident!(cluster)));
}
