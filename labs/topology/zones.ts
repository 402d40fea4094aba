import { MICROSECOND, type Kernel, type Link } from '../cluster/kernel/index.ts';
import type { Machine } from '../cluster/machine/index.ts';
import type { TopologySpec } from './spec.ts';

/**
 * The link between two zones of a region, with a round trip of about 1 ms. Google Cloud states
 * under 1 ms at the 95th percentile, and Azure under 2 ms.
 *
 * @see cloud.google.com/solutions/best-practices-compute-engine-region-selection
 * @see learn.microsoft.com/azure/reliability/availability-zones-overview
 */
const BETWEEN_ZONES: Link = {
  latencyUs: 500 * MICROSECOND,
  jitterUs: 100 * MICROSECOND,
  loss: 0,
  isCut: false,
};

/** Adds cross-zone latency between machines in different zones. Other links stay at LAN speed. */
export function addZoneLatency(
  kernel: Kernel,
  { machines }: TopologySpec,
  machineOf: (name: string) => Machine,
): void {
  const zoned = machines.filter(({ zone }) => zone !== undefined);
  for (const from of zoned) {
    for (const to of zoned.filter(({ zone }) => zone !== from.zone)) {
      kernel.network.setBaselineLink(machineOf(from.name), machineOf(to.name), BETWEEN_ZONES);
    }
  }
}
