import { baseName, type Machine } from '../../cluster/machine/index.ts';
import type { Process } from '../../cluster/kernel/index.ts';
import type { LabView } from '../../lessons/kit/definition/lesson.ts';
import type { Start } from '../../lessons/kit/starts/starts.ts';
import type { Cluster } from '../../topology/cluster.ts';
import type { Baseline } from './baseline.ts';
import type { Action } from '../../topology/action.ts';

export interface RepairContext {
  readonly cluster: Cluster;
  readonly baseline: Baseline;
  readonly view: LabView;
  /** The conditions that the step starts from. */
  readonly starts: readonly Start[];
  /** The host whose terminal the reader uses. */
  readonly workstation: string;
  /** Set for a _Your turn_, where no symptom may be left over from before its own fault. */
  readonly isUnguided?: boolean;
}

/** The hosts that should be on: all but those that the step wants powered off. */
export function machinesToPowerOn({ cluster, starts }: RepairContext): Machine[] {
  const dark = starts.flatMap((start) => (start.kind === 'off' ? [start.machine] : []));
  return [...cluster.machines.values()].filter(({ name }) => !dark.includes(name));
}

/** The hosts whose files, services and etcd member are repaired. */
export function managedMachines(context: RepairContext): Machine[] {
  return machinesToPowerOn(context).filter(({ name }) => !isLeftAlone(context, name));
}

export function isLeftAlone({ starts }: RepairContext, name: string): boolean {
  return starts.some((start) => start.kind === 'left-alone' && start.machine === name);
}

export function findProcess(machine: Machine, program: string): Process | undefined {
  return [...machine.processes.values()].find(({ argv }) => baseName(argv[0] ?? '') === program);
}

/**
 * Signals a program by name. `pkill` matches the process name, which Linux cuts to 15 characters.
 */
export function signalLine(signal: 'STOP' | 'CONT', program: string): string {
  return `pkill -${signal} ${program.slice(0, 15)}`;
}

/**
 * Runs a command on a host, over `ssh` from the reader's terminal if possible, and otherwise on the
 * host's own console.
 */
export function command(
  { cluster, workstation }: RepairContext,
  machine: Machine,
  line: string,
): Action {
  if (machine.name === workstation) return line;
  const isReached = answersSsh(cluster.machine(workstation), machine);
  if (!isReached) return { machine: machine.name, command: line };
  const word = /[;|&<>'"\\$*(]/.test(line) ? quote(line) : line;
  return `ssh ${machine.name} ${word}`;
}

function answersSsh(workstation: Machine, machine: Machine): boolean {
  const { network } = workstation.kernel;
  const links = [network.link(workstation, machine), network.link(machine, workstation)];
  const server = machine.systemd.find('ssh.service');
  return (
    machine.isOn &&
    links.every(({ isCut, loss }) => !isCut && loss < 0.2) &&
    server?.state === 'active' &&
    server.mainProcess?.state !== 'stopped'
  );
}

/** Quotes text as one shell word. */
function quote(text: string): string {
  return text.includes("'") ? `"${text.replace(/["\\$`]/g, '\\$&')}"` : `'${text}'`;
}
