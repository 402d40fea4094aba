import { runPreloaded } from '../../../labs/cluster/kernel/index.ts';
import { incidentLab } from '../../../labs/host/incident/incident-lab.ts';
import { openSession } from '../../../labs/host/open-session.ts';
import type { Lab } from '../../../labs/host/session.ts';
import { allIncidents, findIncident } from '../../../labs/incidents/index.ts';
import { codeFor } from '../../incidents/attempt.ts';
import { costOf, type Cost } from './cost.ts';

/** A fixed sample, so that adding an incident doesn't change the counts. */
const SAMPLE = ['api-requests-time-out', 'node-not-ready', 'shop-unreachable'];

/** The longest time in milliseconds among all causes of all incidents. */
export async function slowestIncident(): Promise<number> {
  let longestMs = 0;
  for (const incident of allIncidents()) {
    for (const index of incident.causes.keys()) {
      const { time } = await extraCost(incidentLab(incident, codeFor(incident, index)));
      longestMs = Math.max(longestMs, time);
    }
  }
  return longestMs;
}

/** The total cost of opening the first cause of each incident in the sample. */
export async function sampleCost(): Promise<Cost> {
  const total = { time: 0, steps: 0, messages: 0 };
  for (const id of SAMPLE) {
    const incident = findIncident(id)!;
    const cost = await extraCost(incidentLab(incident, codeFor(incident, 0)));
    for (const key of ['time', 'steps', 'messages'] as const) total[key] += cost[key];
  }
  return total;
}

/** An incident boots a healthy cluster and then breaks it. This measures only the second part. */
async function extraCost({ startIncident, ...plain }: Lab): Promise<Cost> {
  const { cluster } = await openSession({ lesson: plain });
  return costOf(() => void runPreloaded(startIncident!(cluster)));
}
