import type { Fault } from '../../../labs/host/protocol/protocol.ts';

/** The hosts that a fault names. */
export function hostsOf(fault: Fault): readonly string[] {
  if ('machine' in fault) return [fault.machine];
  return 'from' in fault ? [fault.from, fault.to] : [];
}
