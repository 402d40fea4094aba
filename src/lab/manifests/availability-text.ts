import type { AvailabilityState, MachineSnapshot } from '../../../labs/host/protocol/protocol.ts';
import { formatCountdown, plural } from '../../diagram/appearance/format.ts';

export const STATUS_LABELS = {
  down: 'Down',
  starting: 'Not ready',
  degraded: 'Degraded',
  fine: 'Fine',
} as const;

/**
 * Sorts workloads that are down first, then those with a past outage, then other unhealthy ones.
 * The sort is stable, so rows rarely move.
 */
export function worstFirst(all: readonly AvailabilityState[]): AvailabilityState[] {
  const rank = ({ outage, status }: AvailabilityState): number =>
    [status === 'down', outage !== undefined, status !== 'fine', true].indexOf(true);
  return all.toSorted((a, b) => rank(a) - rank(b));
}

export function summarize(all: readonly AvailabilityState[]): string {
  if (all.length === 0) return 'No workloads yet.';
  const counts = Object.entries(STATUS_LABELS).flatMap(([status, label]) => {
    const { length } = all.filter((one) => one.status === status);
    return length > 0 ? [`${length} ${label.toLowerCase()}`] : [];
  });
  const { length: recovered } = all.filter(({ outage, status }) => outage && status !== 'down');
  const earlier = recovered > 0 ? ` ${recovered} had an outage.` : '';
  return `${plural(all.length, 'workload')}: ${counts.join(', ')}.${earlier}`;
}

/** Describes a workload's last outage, or else the single failure that would cause an outage. */
export function explain(workload: AvailabilityState, machines: readonly MachineSnapshot[]): string {
  const { kind, outage, replicas, status } = workload;
  const zoneOf = (node: string) => machines.find(({ name }) => name === node)?.zone;
  if (status === 'down' && kind === 'Pod') {
    return replicas.length > 0 ? 'No controller will replace it' : 'Gone: it had no controller';
  }
  if (status === 'down') return outage ? `Was on ${outage.nodes.join(', ')}` : '';
  if (outage?.endUs !== undefined) {
    return `Was down for ${formatCountdown(outage.endUs - outage.startUs)}`;
  }
  const nodes = new Set(replicas.flatMap(({ isServing, node }) => (isServing && node) || []));
  const zones = new Set([...nodes].map(zoneOf));
  if (nodes.size === 1) return 'At risk: one node';
  return zones.size === 1 ? 'At risk: one zone' : '';
}
