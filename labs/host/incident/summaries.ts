import { difficulties, type NamedIncident } from '../../incidents/incident.ts';
import { allIncidents } from '../../incidents/index.ts';
import { topologyOf } from '../../incidents/shop.ts';
import { machinesOf } from '../../topology/spec.ts';
import type { IncidentSummary } from '../protocol/incident.ts';
import { courseOrder } from '../../lessons/course-order.ts';

/** Every incident, including a team's, from easy to hard. */
export function listIncidents(): IncidentSummary[] {
  const rank = ({ difficulty }: IncidentSummary): number => difficulties.indexOf(difficulty);
  return allIncidents()
    .map(summarize)
    .toSorted((a, b) => rank(a) - rank(b) || (a.id < b.id ? -1 : 1));
}

function summarize(incident: NamedIncident): IncidentSummary {
  const { id, title, ticket, difficulty, components, assumes = [], causes } = incident;
  const topology = topologyOf(incident);
  return {
    id,
    title,
    ticket,
    difficulty,
    components,
    // A team lists its own pages too, in the order that it chooses.
    assumes: id.startsWith('team/')
      ? assumes
      : assumes.toSorted((a, b) => courseOrder.indexOf(a) - courseOrder.indexOf(b)),
    profile: topology.profile,
    controlPlaneNodes: machinesOf(topology, 'control-plane').length,
    workers: machinesOf(topology, 'worker').length,
    etcdHosts: machinesOf(topology, 'etcd').length,
    causeCount: causes.length,
  };
}
