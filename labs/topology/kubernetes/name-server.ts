import { outerNameServer } from '../../cluster/dns/index.ts';
import { Host, type Kernel } from '../../cluster/kernel/index.ts';
import type { MachineFiles } from '../profiles/machine-files.ts';
import type { TopologySpec } from '../spec.ts';

/** Where the network's own name server is. */
const OUTER_ADDRESS = '10.0.0.2';

/** Puts a name server beside the machines that is none of the cluster's. */
export function addOuterServer(kernel: Kernel, { hasNames }: TopologySpec): void {
  if (!hasNames) return;
  const host = new Host(kernel, 'name-server', [OUTER_ADDRESS]);
  host.powerOn();
  host.spawn({ program: outerNameServer, argv: ['named'], streams: [] });
}

/** Whom a machine asks for names that its /etc/hosts does not have. */
export function resolverFiles({ hasNames }: TopologySpec): MachineFiles {
  return hasNames ? { '/etc/resolv.conf': `nameserver ${OUTER_ADDRESS}\n` } : {};
}
