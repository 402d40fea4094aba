import { LimitError, PROCESSES_MAX } from './limits.ts';
import { COST, pace } from './cpu.ts';
import type { AddressRange } from './address-range.ts';
import { Disk } from './disk.ts';
import type { Kernel } from './kernel.ts';
import type { Netem } from './link.ts';
import { NetworkNamespace } from './network-namespace.ts';
import { Process, type Isolation } from './process.ts';
import type { Environment, Program } from './program.ts';
import type { Stream } from './stream.ts';

export interface SpawnOptions {
  readonly program: Program;
  readonly argv: readonly string[];
  readonly env?: Environment;
  readonly cwd?: string;
  /** Descriptors 0, 1, 2 and any more. */
  readonly streams: readonly Stream[];
  readonly parent?: Process;
  /** The process group; a new one, led by this process, where left out. */
  readonly group?: number;
  /** The parent's, where left out. */
  readonly isolation?: Isolation;
}

/** Addresses that lead to a host because its pods have them. */
export interface PodRange extends AddressRange {
  /** The host's own among them. */
  readonly gateway: string;
}

/**
 * A computer, as the kernel sees it: a disk, a table of processes, power, and a place on the
 * network. What makes it a machine with files, units and a journal is built on top, in `machine/`.
 *
 * Keeps:   a host without power has no process, no listener and no connection
 */
export class Host {
  readonly name: string;
  readonly kernel: Kernel;
  /** The network as its own programs see it. */
  readonly netns: NetworkNamespace;
  /** The networks of the pods on it. */
  readonly namespaces = new Set<NetworkNamespace>();
  readonly disk: Disk;
  readonly processes = new Map<number, Process>();
  /** Set where the host has had pods with addresses of their own: see `Network.setPodRange`. */
  podRange: PodRange | undefined;
  /** What its network card does to all that it sends; undefined: nothing. */
  netem: Netem | undefined;
  isOn = false;
  /** When it last lost its power. */
  lostPowerUs: number | undefined;
  bootCount = 0;
  /** The number that the next process gets. */
  protected nextPid = 1;

  constructor(kernel: Kernel, name: string, addresses: readonly string[]) {
    this.kernel = kernel;
    this.name = name;
    this.disk = new Disk(kernel);
    kernel.hosts.push(this);
    this.netns = new NetworkNamespace(this, addresses);
  }

  /** Those that are the host's own, as it was delivered. The first is the one that others know. */
  get addresses(): readonly string[] {
    return this.netns.addresses;
  }

  /** Makes a network for a pod of this host. */
  addNamespace(address: string): NetworkNamespace {
    const namespace = new NetworkNamespace(this, [address]);
    this.namespaces.add(namespace);
    return namespace;
  }

  /** Starts a program as a process of this host. */
  spawn(options: SpawnOptions): Process {
    const account = options.parent?.account;
    if (account && this.processes.size >= PROCESSES_MAX) {
      throw new LimitError('fork: Resource temporarily unavailable', PROCESSES_MAX, 'processes');
    }
    const pid = this.nextPid++;
    const env = { ...options.env };
    const process = new Process({
      pid,
      parentPid: options.parent?.pid ?? 0,
      group: options.group ?? pid,
      host: this,
      argv: options.argv,
      env,
      cwd: options.cwd ?? options.parent?.cwd ?? '/',
      isolation: options.isolation ?? options.parent?.isolation,
      streams: options.streams,
      isTyped: options.parent?.isTyped ?? false,
    });
    process.account = account;
    this.processes.set(pid, process);
    this.#trace('spawn', process);
    process.go(runMain(process, options.program, env));
    return process;
  }

  removeProcess(process: Process): void {
    this.processes.delete(process.pid);
    for (const other of this.processes.values()) {
      if (other.parentPid === process.pid) other.parentPid = 1;
    }
    this.#trace('exit', process);
  }

  /** Sends a signal to every process of a group. */
  signalGroup(group: number, signal: Parameters<Process['signal']>[0]): void {
    for (const process of [...this.processes.values()]) {
      if (process.group === group) process.signal(signal);
    }
  }

  /** Gives the host power. What then starts is the machine's own business: see `machine/`. */
  powerOn(): void {
    if (this.isOn) return;
    this.isOn = true;
    this.bootCount++;
    this.nextPid = 1;
    this.kernel.trace.add({ atUs: this.kernel.nowUs, kind: 'power', from: this.name, what: 'on' });
  }

  /** Cuts the power: no process gets to say anything, and what the disk had not synced is lost. */
  powerOff(): void {
    if (!this.isOn) return;
    this.isOn = false;
    this.lostPowerUs = this.kernel.nowUs;
    for (const process of [...this.processes.values()]) process.end({ code: 137 }, true);
    this.netns.losePower();
    for (const namespace of this.namespaces) namespace.close();
    this.netem = undefined;
    this.disk.losePower();
    this.kernel.trace.add({ atUs: this.kernel.nowUs, kind: 'power', from: this.name, what: 'off' });
  }

  #trace(kind: 'spawn' | 'exit', process: Process): void {
    const what = process.argv[0] ?? '';
    this.kernel.trace.add({ atUs: this.kernel.nowUs, kind, from: this.name, what });
  }
}

function* runMain(process: Process, program: Program, env: Environment) {
  yield* pace(COST.spawn + process.argv.length);
  const code = yield* program(process, process.argv, env);
  process.end({ code });
}
