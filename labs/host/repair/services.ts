import { baseName, type Machine } from '../../cluster/machine/index.ts';
import { KUBELET_CONF } from '../../topology/empty-host.ts';
import { manifestPath } from '../../topology/static-pods.ts';
import type { Action } from '../../topology/action.ts';
import {
  command,
  managedMachines,
  signalLine,
  machinesToPowerOn,
  type RepairContext,
} from './repair-context.ts';
import { viewKubelet } from './static-pods.ts';

const WANTS = /^\/etc\/systemd\/system\/multi-user\.target\.wants\/(.+)\.service$/;

/** Powers hosts on and repairs their disks. */
export function* findPowerActions(context: RepairContext): Generator<Action> {
  const machines = machinesToPowerOn(context);
  for (const { isOn, name: machine } of machines) {
    if (!isOn) yield { kind: 'power-on', machine };
  }
  const names = new Set(machines.map(({ name }) => name));
  for (const { name: machine, isOn, disk } of context.view.scene.machines) {
    if (!isOn || !disk || !names.has(machine)) continue;
    yield { kind: 'repair-disk', machine };
  }
}

/** Resumes frozen processes, except jobs that were suspended in a terminal. */
export function* findUnfreezeActions(context: RepairContext): Generator<Action> {
  for (const machine of machinesToPowerOn(context)) {
    const frozen = [...machine.processes.values()].filter(
      ({ state, streams }) => state === 'stopped' && !streams[0]?.terminal,
    );
    for (const program of new Set(frozen.map(({ argv }) => baseName(argv[0] ?? '')))) {
      const isWanted = context.starts.some(
        (start) =>
          start.kind === 'frozen' && start.machine === machine.name && start.program === program,
      );
      if (!isWanted) yield command(context, machine, signalLine('CONT', program));
    }
  }
}

/**
 * Runs `kubeadm reset` on hosts where `init` or `join` failed halfway, so that it can be retried.
 */
export function* findResetActions(context: RepairContext): Generator<Action> {
  for (const machine of managedMachines(context)) {
    if (machine.systemd.isBooted && context.baseline.isUnfinished(machine))
      yield command(context, machine, 'kubeadm reset -f');
  }
}

/** Starts enabled services that aren't running. */
export function* findServiceActions(context: RepairContext): Generator<Action> {
  for (const machine of managedMachines(context)) {
    if (!machine.systemd.isBooted) continue;
    for (const unit of enabledUnits(context, machine)) {
      const service = machine.systemd.find(`${unit}.service`);
      if (service === undefined) yield command(context, machine, 'systemctl daemon-reload');
      else if (service.state === 'inactive' || service.state === 'failed')
        yield command(context, machine, startLine(unit));
    }
    if (hasLingeringTaint(context, machine)) {
      yield command(context, machine, 'systemctl restart kubelet; sleep 5');
    }
  }
}

/** A worker stays tainted for five minutes after its disk is freed, unless its kubelet restarts. */
function hasLingeringTaint({ cluster }: RepairContext, machine: Machine): boolean {
  const { disk, name } = machine;
  const view = viewKubelet(machine);
  const isWorker = cluster.topology.machines.some(
    (one) => one.name === name && one.role === 'worker',
  );
  return isWorker && view?.hasDiskPressure === true && disk.used < disk.capacity / 2;
}

/** etcd isn't ready until it has quorum, so starting the first member must not block. */
function startLine(unit: string): string {
  return `systemctl start ${unit === 'etcd' ? '--no-block ' : ''}${unit}`;
}

/**
 * True if an etcd service has yet to start. A member needs quorum to start, so the repair may have
 * to bring up hosts that the step wants powered off.
 */
export function needsEtcdQuorum(context: RepairContext): boolean {
  return machinesToPowerOn(context).some(
    (machine) =>
      enabledUnits(context, machine).includes('etcd') &&
      machine.systemd.find('etcd.service')?.state !== 'active',
  );
}

/** The host's originally enabled services, except those that the step wants stopped. */
export function enabledUnits({ baseline, starts }: RepairContext, machine: Machine): string[] {
  const stopped = starts.flatMap((start) =>
    start.kind === 'stopped' && start.machine === machine.name ? [start.unit] : [],
  );
  const files = baseline.filesOf(machine);
  const units = Object.keys(files).flatMap((path) => WANTS.exec(path)?.[1] ?? []);
  // Until kubeadm has configured it, a kubelet exits as soon as it starts.
  const needsKubelet = KUBELET_CONF in files || manifestPath('etcd') in files;
  return [
    ...units.filter((unit) => unit !== 'kubelet'),
    ...(needsKubelet ? ['kubelet'] : []),
  ].filter((unit) => !stopped.includes(unit));
}
