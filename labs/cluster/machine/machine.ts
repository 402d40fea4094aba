/**
 * A machine: a host that boots as a real one does.
 *
 * The kernel's host has power, a disk, processes and sockets. A machine adds what an administrator
 * touches: files, a table of programs, systemd with its units, a journal, and a terminal to log in
 * at. When the power comes on, `boot` starts process 1, `/sbin/init`, which is systemd; systemd
 * reads the unit files and starts what is enabled. Nothing else ever starts by itself.
 *
 * What it leaves out: users (everyone is root), kernel modules, cgroups.
 */
import {
  Condition,
  Host,
  type Kernel,
  type Process,
  type Program,
  type Wait,
} from '../kernel/index.ts';
import { FileSystem } from './files.ts';
import { findProgram, type FoundProgram, type ProgramTable } from './find-program.ts';
import { resolveHostName } from './hosts-file.ts';
import { Journal } from './journal.ts';
import { Memory } from './memory.ts';
import { BINARY } from './packages.ts';
import { baseName, parentPath, resolvePath } from './path.ts';
import { Systemd } from './systemd.ts';
import { UnixSockets } from './unix-sockets.ts';

/** The contents of some programs' files, by path. Undefined for one that isn't installed yet. */
export type Binaries = Readonly<Record<string, string | undefined>>;

const BINARY_MAX_BYTES = 32;

export interface MachineOptions {
  readonly name: string;
  /** The first is the one that other machines know by name. */
  readonly addresses: readonly string[];
  readonly programs: ProgramTable;
  readonly binaries?: Binaries | undefined;
  /** Text files that are there before the first boot: unit files, configuration, scripts. */
  readonly files?: Readonly<Record<string, string>>;
  /** The mode of one of those files, where it isn't the default. */
  readonly modeOf?: ((path: string) => number | undefined) | undefined;
}

/** What stands on a disk of Debian before anybody has used it. Guides put backups into `/opt`. */
const folders = [
  ...['/etc/systemd/system', '/home', '/media', '/mnt', '/opt', '/root', '/srv', '/tmp'],
  ...['/var/backups', '/var/lib', '/var/log', '/var/tmp'],
];

export class Machine extends Host {
  readonly files: FileSystem;
  readonly journal: Journal;
  readonly systemd: Systemd;
  readonly memory = new Memory();
  readonly sockets = new UnixSockets();
  readonly #programs = new Map<string, Program>();
  readonly #binaries: Binaries;
  readonly #powerChanged = new Condition();

  constructor(kernel: Kernel, options: MachineOptions) {
    super(kernel, options.name, options.addresses);
    this.files = new FileSystem(this.disk, kernel, () =>
      kernel.hosts.reduce((sum, host) => sum + host.disk.stored, 0),
    );
    this.journal = new Journal(this);
    this.systemd = new Systemd(this);
    for (const folder of folders) {
      this.files.makeDirectory(folder, true);
    }
    this.#binaries = options.binaries ?? {};
    this.addPrograms(options.programs);
    this.install('/etc/hostname', `${options.name}\n`);
    for (const [path, text] of Object.entries(options.files ?? {})) {
      this.install(path, text, options.modeOf?.(path) ?? (text.startsWith('#!') ? 0o755 : 0o644));
    }
    this.disk.syncAll();
  }

  /** Puts a file there without a process that writes it, with the folders that lead to it. */
  install(path: string, text: string, mode = 0o644): void {
    this.files.makeDirectory(parentPath(path), true);
    this.files.write(path, text, mode);
  }

  /** What can be run here, by path. */
  get programs(): ProgramTable {
    return this.#programs;
  }

  /** Puts programs there: each stands as a file at its path, and runs from now on. */
  addPrograms(programs: ProgramTable): void {
    for (const [path, program] of programs) {
      this.#programs.set(path, program);
      const text = path in this.#binaries ? this.#binaries[path] : BINARY;
      if (text !== undefined) this.install(path, text, 0o755);
    }
    this.disk.syncAll();
  }

  /** Wakes when the power came or went; `isOn` says which. */
  get powerChanged(): Wait<void> {
    return this.#powerChanged.changed;
  }

  /** Presses the power button of a machine that is off. */
  boot(): void {
    if (this.isOn) return;
    this.powerOn();
    this.files.recover();
    // /run is a tmpfs on a real host, so runtime units and drop-ins don't survive a boot.
    this.files.removeAll('/run/systemd');
    this.systemd.boot();
    // Threads of Linux itself and of what starts early have taken the numbers below.
    const random = this.kernel.random.fork(`${this.name}/boot/${this.bootCount}`);
    this.nextPid = random.int(280, 460);
    this.#powerChanged.notify();
  }

  override powerOff(): void {
    if (!this.isOn) return;
    super.powerOff();
    this.sockets.clear();
    this.#powerChanged.notify();
  }

  /** As `findProgram` of find-program.ts, among the machine's programs. */
  findProgram(name: string, cwd: string, searchPath?: string): FoundProgram | undefined {
    return findProgram(this, name, cwd, searchPath) ?? this.#findCopy(name, cwd);
  }

  /** Binaries don't say which program they are, so a copy of one is recognized by its file name. */
  #findCopy(name: string, cwd: string): FoundProgram | undefined {
    const path = resolvePath(cwd, name);
    if (!name.includes('/') || this.files.size(path) > BINARY_MAX_BYTES) return undefined;
    if (!this.files.read(path)?.startsWith(BINARY)) return undefined;
    const original = [...this.#programs].find(([other]) => baseName(other) === baseName(path));
    return original && { path, program: original[1] };
  }

  /** As `resolveHostName`, with this machine's `/etc/hosts`. */
  resolveName(name: string): string | undefined {
    return resolveHostName(this.files, name);
  }
}

/**
 * The machine that a process runs on. Errors: throws for a bare host, which only kernel tests make.
 */
export function machineOf(process: Process): Machine {
  const { host } = process;
  if (host instanceof Machine) return host;
  throw new Error(`${baseName(process.argv[0] ?? '')}: host ${host.name} is no machine`);
}
