import type { EtcdView } from '../cluster/etcd/index.ts';
import {
  DAY,
  HEALTHY_SYNC_US,
  loadModule,
  MILLISECOND,
  type Network,
  type Signal,
  type Task,
} from '../cluster/kernel/index.ts';
import { baseName, type Machine } from '../cluster/machine/index.ts';
import type { Cluster } from './cluster.ts';
import { etcdctlOn } from './empty-host.ts';
import type {
  CalendarJump,
  DiskFault,
  Fault,
  LinkFault,
  ServiceFault,
  ZoneFault,
} from './fault.ts';
import { manifestPath, disabledManifestPath, staticPodNames } from './static-pods.ts';

/** The file that takes up the free space in a `fill-disk` fault. */
const FILLER = '/root/filler';

/**
 * Applies a fault at the current virtual time. Stops and starts aren't instant: they go through
 * systemd or the kubelet, as they would for an administrator.
 *
 * @throws if the topology has no such machine or zone
 */
export function applyFault(cluster: Cluster, fault: Fault): void {
  switch (fault.kind) {
    case 'cut':
    case 'slow':
    case 'lossy':
    case 'mend':
      applyToLink(cluster, fault);
      break;
    case 'power-on':
      cluster.machine(fault.machine).boot();
      break;
    case 'power-off':
      cluster.machine(fault.machine).powerOff();
      break;
    case 'zone-on':
    case 'zone-off':
      applyToZone(cluster, fault);
      break;
    case 'jump-calendar':
      jumpCalendar(cluster, fault.days * DAY);
      break;
    default:
      applyToRunning(cluster, fault);
  }
}

function jumpCalendar({ kernel, machines, topology }: Cluster, byUs: number): void {
  const running = [...machines.values()].filter(({ isOn }) => isOn);
  const fromUs = kernel.wallUs;
  function* rotate(): Task<void> {
    const module = yield* loadModule('rotate-credentials');
    module.rotateCredentials(running, fromUs, fromUs + byUs);
  }
  // Start the rotation before the jump, so that programs woken by the jump find renewed
  // credentials.
  if (topology.profile !== 'etcd') running[0]?.systemd.go(rotate());
  kernel.calendar.jump(byUs);
}

type RunningFault = Exclude<
  Fault,
  CalendarJump | LinkFault | ZoneFault | { readonly kind: 'power-on' | 'power-off' }
>;

/** Applies the faults that have no effect on a powered-off machine. */
function applyToRunning(cluster: Cluster, fault: RunningFault): void {
  const machine = cluster.machine(fault.machine);
  if (!machine.isOn) return;
  switch (fault.kind) {
    case 'reboot':
      machine.systemd.shutDown('reboot');
      break;
    case 'fill-disk':
    case 'slow-disk':
    case 'repair-disk':
      applyToDisk(machine, fault);
      break;
    case 'remove-member':
      removeMember(cluster, machine);
      break;
    default:
      applyToService(machine, fault);
  }
}

function applyToDisk({ disk, files }: Machine, fault: DiskFault): void {
  switch (fault.kind) {
    case 'fill-disk':
      files.allocate(FILLER, disk.capacity - disk.used + files.size(FILLER));
      break;
    case 'slow-disk':
      disk.syncUs = fault.syncMs * MILLISECOND;
      break;
    case 'repair-disk':
      files.remove(FILLER);
      disk.syncUs = HEALTHY_SYNC_US;
      break;
  }
}

/** Runs `etcdctl member remove` on another etcd host, as an administrator would. */
function removeMember(cluster: Cluster, machine: Machine): void {
  const memberOn = (one: Machine) =>
    [...one.processes.values()].find(({ argv }) => baseName(argv[0] ?? '') === 'etcd');
  const id = (memberOn(machine)?.readView() as EtcdView | undefined)?.memberId;
  const other = [...cluster.machines.values()].find((one) => one !== machine && memberOn(one));
  if (id !== undefined && other)
    cluster.runLine(other, `${etcdctlOn(cluster.topology, other)} member remove ${id}`);
}

function applyToZone(cluster: Cluster, { kind, zone }: ZoneFault): void {
  const { name: topology, machines } = cluster.topology;
  const lost = machines.filter((spec) => spec.zone === zone);
  if (lost.length === 0) throw new Error(`topology ${topology} has no ${zone}`);
  for (const { name: machine } of lost) {
    applyFault(cluster, { kind: kind === 'zone-off' ? 'power-off' : 'power-on', machine });
  }
}

function applyToService(machine: Machine, fault: ServiceFault): void {
  const unit = `${fault.unit}.service`;
  const isUnit = machine.systemd.find(unit) !== undefined;
  const pod = staticPodNames.find((name) => name === fault.unit);
  if (fault.kind === 'kill') {
    if (isUnit) machine.systemd.kill(unit, fault.signal);
    else signalContainers(machine, fault.unit, fault.signal);
  } else if (isUnit || pod === undefined) {
    machine.systemd.request(fault.kind, unit);
  } else {
    const [here, away] = [manifestPath(pod), disabledManifestPath(pod)];
    if (fault.kind === 'stop') machine.files.rename(here, away);
    else machine.files.rename(away, here);
  }
}

/** Finds a container's process by its executable, which is named after the image. */
function signalContainers(machine: Machine, name: string, signal: Signal): void {
  for (const process of [...machine.processes.values()]) {
    if (baseName(process.argv[0] ?? '') === name) process.signal(signal);
  }
}

function applyToLink(cluster: Cluster, fault: LinkFault): void {
  const from = cluster.machine(fault.from);
  const to = cluster.machine(fault.to);
  changeLink(cluster.kernel.network, from, to, fault);
  if (fault.isOneWay !== true) changeLink(cluster.kernel.network, to, from, fault);
}

function changeLink(network: Network, from: Machine, to: Machine, fault: LinkFault): void {
  switch (fault.kind) {
    case 'cut':
      network.setLink(from, to, { isCut: true });
      break;
    case 'slow': {
      const { latencyUs } = network.baselineLink(from, to);
      network.setLink(from, to, { latencyUs: latencyUs + fault.delayMs * MILLISECOND });
      break;
    }
    case 'lossy':
      network.setLink(from, to, { loss: fault.percent / 100 });
      break;
    case 'mend':
      network.restoreLink(from, to);
      from.netns.filter.forget(to.netns);
      to.netns.filter.forget(from.netns);
      break;
  }
}
