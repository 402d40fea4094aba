import { LimitError, PROCESSES_MAX } from './limits.ts';
import { COST, pace } from './cpu.ts';
import type { AddressRange } from './address-range.ts';
import { Disk } from './disk.ts';
import type { Kernel } from './kernel.ts';
import type { Netem } from './link.ts';
import { LoadAverage } from './load-average.ts';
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
  /** The process group. By default, the process leads a new one. */
  readonly group?: number;
  /** Inherited from the parent by default. */
  readonly isolation?: Isolation;
}

/** A host's pod CIDR, which is routed to that host. */
export interface PodRange extends AddressRange {
  /** The host's own address in the range. */
  readonly gateway: string;
}

/**
 * The kernel's view of a computer: a disk, a process table, a power state and a network namespace.
 * `machine/` adds the file system, systemd units and the journal on top.
 *
 * A powered-off host has no processes, listeners or connections.
 */
export class Host {
  readonly name: string;
  readonly kernel: Kernel;
  readonly netns: NetworkNamespace;
  /** The network namespaces of the pods on this host. */
  readonly namespaces = new Set<NetworkNamespace>();
  readonly disk: Disk;
  readonly processes = new Map<number, Process>();
  /** Set once the host has a pod CIDR: see `Network.setPodRange`. */
  podRange: PodRange | undefined;
  /** The `tc netem` settings applied to all outgoing packets, if any. */
  netem: Netem | undefined;
  load = new LoadAverage();
  isOn = false;
  /** When the host last lost power. */
  lostPowerUs: number | undefined;
  bootCount = 0;
  /** Set only in a replay without a command, or a redirection `['>', PATH]`. It does nothing. */
  isOmitted: ((argv: readonly string[]) => boolean) | undefined;
  protected nextPid = 1;

  constructor(kernel: Kernel, name: string, addresses: readonly string[]) {
    this.kernel = kernel;
    this.name = name;
    this.disk = new Disk(kernel);
    kernel.hosts.push(this);
    this.netns = new NetworkNamespace(this, addresses);
  }

  /** The host's permanent IP addresses. The first is the primary one. */
  get addresses(): readonly string[] {
    return this.netns.addresses;
  }

  /** Creates a network namespace for a pod. */
  addNamespace(address: string): NetworkNamespace {
    const namespace = new NetworkNamespace(this, [address]);
    this.namespaces.add(namespace);
    return namespace;
  }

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
    process.cause?.onSpawn?.(process);
    const program = this.isOmitted?.(options.argv) ? undefined : options.program;
    process.go(runMain(process, program, env));
    return process;
  }

  removeProcess(process: Process): void {
    this.processes.delete(process.pid);
    for (const other of this.processes.values()) {
      if (other.parentPid === process.pid) other.parentPid = 1;
    }
    this.#trace('exit', process);
  }

  signalGroup(group: number, signal: Parameters<Process['signal']>[0]): void {
    for (const process of [...this.processes.values()]) {
      if (process.group === group) process.signal(signal);
    }
  }

  /** Powers the host on. The boot sequence is implemented in `machine/`. */
  powerOn(): void {
    if (this.isOn) return;
    this.isOn = true;
    this.bootCount++;
    this.nextPid = 1;
    this.kernel.trace.add({ atUs: this.kernel.nowUs, kind: 'power', from: this.name, what: 'on' });
  }

  /** Cuts the power. Processes die without cleanup, and unsynced data is lost. */
  powerOff(): void {
    if (!this.isOn) return;
    this.isOn = false;
    this.lostPowerUs = this.kernel.nowUs;
    for (const process of [...this.processes.values()]) process.end({ code: 137 }, true);
    this.netns.losePower();
    for (const namespace of this.namespaces) namespace.close();
    this.netem = undefined;
    this.load = new LoadAverage();
    this.disk.losePower();
    this.kernel.trace.add({ atUs: this.kernel.nowUs, kind: 'power', from: this.name, what: 'off' });
  }

  #trace(kind: 'spawn' | 'exit', process: Process): void {
    const what = process.argv[0] ?? '';
    this.kernel.trace.add({ atUs: this.kernel.nowUs, kind, from: this.name, what });
    this.kernel.journal?.noteProcess(process);
    this.kernel.changes?.noteProcess(process);
  }
}

function* runMain(process: Process, program: Program | undefined, env: Environment) {
  yield* pace(COST.spawn + process.argv.length);
  const code = program ? yield* program(process, process.argv, env) : 0;
  process.end({ code });
}
