import type { MachineSnapshot } from '../../../labs/host/protocol/protocol.ts';
import { formatCountdown } from '../../diagram/appearance/format.ts';
import { plural } from '../../ui/plural.ts';
import type { AvailabilityRow } from './availability-rows.ts';

export const STATUS_LABELS = {
  down: 'Down',
  starting: 'Not ready',
  degraded: 'Degraded',
  fine: 'Fine',
  uncounted: 'Not counted',
} as const;

const JOB_KINDS = ['Job', 'CronJob'];

/**
 * The table's rows: workloads that are down first, then those with a past outage, then other
 * unhealthy ones. The sort is stable, so rows rarely move.
 */
export function worstFirst(all: readonly AvailabilityRow[]): AvailabilityRow[] {
  const rank = ({ outage, status }: AvailabilityRow): number =>
    [status === 'down', outage !== undefined, status !== 'fine', true].indexOf(true);
  return all.filter(isCounted).sort((a, b) => rank(a) - rank(b));
}

/** Names what isn't counted too, so that "3 fine" is never read as an all-clear for it. */
export function summarize(all: readonly AvailabilityRow[]): string {
  return [countStatuses(all), describeUncounted(all)].filter(Boolean).join(' ');
}

function countStatuses(all: readonly AvailabilityRow[]): string {
  const counted = all.filter(isCounted);
  if (counted.length === 0) return 'No workloads yet.';
  const counts = Object.entries(STATUS_LABELS).flatMap(([status, label]) => {
    const { length } = counted.filter((one) => one.status === status);
    return length > 0 ? [`${length} ${label.toLowerCase()}`] : [];
  });
  const { length: recovered } = all.filter(({ outage, status }) => outage && status !== 'down');
  const earlier = recovered > 0 ? ` ${recovered} had an outage.` : '';
  return `${plural(counted.length, 'workload')}: ${counts.join(', ')}.${earlier}`;
}

function describeUncounted(all: readonly AvailabilityRow[]): string {
  const kinds = all.flatMap((one) => (isCounted(one) ? [] : one.kind));
  const countOf = (kind: string): number => kinds.filter((one) => one === kind).length;
  const parts = JOB_KINDS.filter(countOf).map((kind) => plural(countOf(kind), kind));
  const custom = kinds.filter((kind) => !JOB_KINDS.includes(kind));
  if (custom.length > 0) {
    const names = [...new Set(custom)].sort().join(', ');
    const what = `${plural(custom.length, 'custom resource')} (${names})`;
    parts.push(`any pods that an operator would create for ${what}`);
  }
  return parts.length > 0 ? `Not counted: ${parts.join(', ')}.` : '';
}

function isCounted({ status }: AvailabilityRow): boolean {
  return status !== 'uncounted';
}

/** Describes a workload's last outage, what it's waiting for and what it's at risk from now. */
export function explain(workload: AvailabilityRow, machines: readonly MachineSnapshot[]): string {
  const { desired, failure, serving, status, waitingFor = '' } = workload;
  if (desired === 0 && (status === 'fine' || failure)) return 'Scaled to zero';
  const notes = [
    failure ?? describeOutage(workload),
    waitingFor.charAt(0).toUpperCase() + waitingFor.slice(1),
    ...(serving > 0 ? describeRisks(workload, machines) : []),
  ];
  return notes.filter(Boolean).join('. ');
}

function describeOutage({ kind, outage, replicas, status }: AvailabilityRow): string {
  if (status === 'down' && kind === 'Pod') {
    return replicas.length > 0 ? 'No controller will replace it' : 'Gone: it had no controller';
  }
  if (status === 'down') return outage ? `Was on ${outage.nodes.join(', ')}` : '';
  if (outage?.endUs === undefined) return '';
  return `Was down for ${formatCountdown(outage.endUs - outage.startUs)}`;
}

function describeRisks(workload: AvailabilityRow, machines: readonly MachineSnapshot[]): string[] {
  const { budget, desired, kind, majority, replicas, serving } = workload;
  const nodes = replicas.flatMap(({ isServing, node }) => (isServing && node) || []);
  const zones = nodes.flatMap((node) => machines.find(({ name }) => name === node)?.zone ?? []);
  /** The node, or else the zone, whose failure would leave fewer replicas than `needed`. */
  const weakPoint = (needed: number): string | undefined => {
    for (const places of [nodes, zones]) {
      for (const place of [...new Set(places)].sort()) {
        const left = serving - places.filter((one) => one === place).length;
        if (left < needed) return `losing ${place} leaves ${left} of ${desired}`;
      }
    }
    return undefined;
  };
  const risks: string[] = [];
  const isAllInOne = weakPoint(1) !== undefined;
  if (isAllInOne) risks.push(`At risk: one ${new Set(nodes).size === 1 ? 'node' : 'zone'}`);
  if (majority && serving < majority) risks.push('No majority, so down if it needs a quorum');
  else if (majority && !isAllInOne && weakPoint(majority)) {
    risks.push(`At risk if it needs a quorum: ${weakPoint(majority)}`);
  }
  // A drain leaves a DaemonSet's pods alone.
  if (!budget || kind === 'DaemonSet') return risks;
  const name = `PodDisruptionBudget ${budget.name}`;
  // A budget can span workloads, so count from what it allows, up to the number that it needs.
  const breach = weakPoint(Math.min(budget.needed, serving - budget.allowed));
  if (budget.allowed === 0) {
    risks.push(`${name} blocks ${serving < desired ? 'drains for now' : 'every drain'}`);
  } else if (breach && !isAllInOne) risks.push(`${name} needs ${budget.needed}: ${breach}`);
  return risks;
}
