import { LAN, MILLISECOND, type Link } from '../../labs/cluster/kernel/index.ts';
import type { Machine } from '../../labs/cluster/machine/index.ts';
import { DISK_SYNC_US, type SimulatedCluster } from './cluster.ts';

export type Fault =
  /** SIGKILL. systemd restarts the member after a second. */
  | { readonly kind: 'kill'; readonly members: readonly string[] }
  /** `systemctl restart`: SIGTERM, then a start. */
  | { readonly kind: 'restart'; readonly members: readonly string[] }
  /** SIGTERM. The member stays down until the fault ends. */
  | { readonly kind: 'terminate'; readonly members: readonly string[] }
  | { readonly kind: 'power'; readonly members: readonly string[] }
  | { readonly kind: 'freeze'; readonly members: readonly string[] }
  | { readonly kind: 'disk'; readonly members: readonly string[]; readonly syncMs: number }
  /** Changes the one-way links from every machine in `from` to every machine in `to`. */
  | {
      readonly kind: 'link';
      readonly from: readonly string[];
      readonly to: readonly string[];
      readonly change: Partial<Link>;
    };

export function beginFault(cluster: SimulatedCluster, fault: Fault): void {
  if (fault.kind === 'link') {
    setLinks(cluster, fault, fault.change);
    return;
  }
  for (const name of fault.members) inject(cluster, cluster.member(name), fault);
}

/** Undoes a fault. This may also end an overlapping fault early, which is fine. */
export function endFault(cluster: SimulatedCluster, fault: Fault): void {
  if (fault.kind === 'link') {
    setLinks(cluster, fault, LAN);
    return;
  }
  for (const name of fault.members) {
    const machine = cluster.member(name);
    if (fault.kind === 'power') machine.boot();
    else if (fault.kind === 'freeze') cluster.signal(machine, 'SIGCONT');
    else if (fault.kind === 'disk') machine.disk.syncUs = DISK_SYNC_US;
    else cluster.start(machine);
  }
}

function inject(cluster: SimulatedCluster, machine: Machine, fault: Fault): void {
  switch (fault.kind) {
    case 'kill':
      cluster.signal(machine, 'SIGKILL');
      break;
    case 'restart':
      cluster.start(machine, 'restart');
      break;
    case 'terminate':
      cluster.signal(machine, 'SIGTERM');
      break;
    case 'power':
      machine.powerOff();
      break;
    case 'freeze':
      cluster.signal(machine, 'SIGSTOP');
      break;
    case 'disk':
      machine.disk.syncUs = fault.syncMs * MILLISECOND;
      break;
    default:
  }
}

function setLinks(
  cluster: SimulatedCluster,
  { from, to }: { readonly from: readonly string[]; readonly to: readonly string[] },
  change: Partial<Link>,
): void {
  const machines = [...cluster.members, ...cluster.clients];
  for (const a of machines.filter(({ name }) => from.includes(name))) {
    for (const b of machines.filter(({ name }) => to.includes(name))) {
      if (a !== b) cluster.kernel.network.setLink(a, b, change);
    }
  }
}

export function formatFault(fault: Fault): string {
  if (fault.kind !== 'link') {
    const how = fault.kind === 'disk' ? ` ${fault.syncMs} ms` : '';
    return `${fault.kind} ${fault.members.join(' ')}${how}`;
  }
  const change = Object.entries(fault.change).map(([key, value]) => `${key}=${String(value)}`);
  return `link ${fault.from.join(' ')} → ${fault.to.join(' ')} ${change.join(' ')}`;
}
