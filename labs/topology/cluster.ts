/**
 * Builds a simulated cluster: every machine of a topology, attached to one kernel.
 *
 * The topology (spec.ts) lists the machines, and a profile (profiles/) supplies their files and
 * daemons. Only the profiles and this file know about every component. The profile is passed in so
 * that a page loads only the one its lab needs.
 *
 * After power-on, no behaviour is scripted: systemd starts the enabled units, the kubelet starts
 * static pods, etcd members find each other over the network, and the effects of a fault follow
 * from the model.
 */
import {
  Kernel,
  loadedModules,
  MILLISECOND,
  NullStream,
  SECOND,
  Stream,
  type Environment,
  type HostTask,
  type Process,
  type Task,
} from '../cluster/kernel/index.ts';
import {
  Console,
  DEFAULT_PATH,
  LOGIN_ARGV,
  loginEnvironment,
  Machine,
  type ProgramTable,
} from '../cluster/machine/index.ts';
import { makeBashPrograms } from '../shell/bash/index.ts';
import type { Language } from '../shell/bash/language.ts';
import type { CompletionSource } from '../shell/completion.ts';
import { programsOfGeneration } from '../shell/later-programs.ts';
import type { Toolbox } from '../shell/programs.ts';
import { sshdPrograms } from '../shell/ssh/sshd.ts';
import { generationOf, runsRealInstalls } from './generations.ts';
import { addAgentPaths } from './kubernetes/agent-paths.ts';
import { commonDirectories, commonFiles } from './profiles/common-files.ts';
import type { MachineFiles } from './profiles/machine-files.ts';
import type { Profile } from './profiles/profiles.ts';
import { machinesOf, type MachineSpec, type TopologySpec } from './spec.ts';
import { addZoneLatency } from './zones.ts';

/** Debian's default terminal size. */
const CONSOLE_SIZE = { columns: 80, rows: 24 };

/** The timeout for each of the installer's commands. */
const INSTALL_COMMAND_TIMEOUT_US = 10 * SECOND;

const CAPTURED_LENGTH_MAX = 20_000;

interface HiddenCommand {
  /** Undefined if the machine is off or has no shell. */
  readonly process: Process | undefined;
  readonly output: { readonly text: string };
}

/** Keeps the end of a command's output. */
class CapturedOutput extends Stream {
  text = '';
  override *write(text: string): Task<undefined> {
    this.text = (this.text + text).slice(-CAPTURED_LENGTH_MAX);
    return undefined;
  }
}

/**
 * Flags that restore earlier behaviour so that old saved labs replay. See docs/compatibility.md.
 */
interface Compatibility {
  readonly isSequential?: boolean;
  readonly hasFormat1Manifests?: boolean;
}

export class Cluster {
  readonly kernel: Kernel;
  readonly topology: TopologySpec;
  readonly machines = new Map<string, Machine>();
  /** Each machine's terminal, by machine name. */
  readonly consoles = new Map<string, Console>();
  readonly #profile: Profile;
  readonly #isFormat1: boolean;
  readonly #completions = new Map<string, CompletionSource>();
  #language: Language | undefined;

  constructor(
    topology: TopologySpec,
    seed: string,
    profile: Profile,
    compatibility: Compatibility = {},
  ) {
    this.kernel = new Kernel(seed, compatibility.isSequential);
    const { isEmpty, listScale } = topology;
    this.kernel.settings = { ...generationOf(topology), isEmpty, listScale };
    this.topology = topology;
    this.#profile = profile;
    this.#isFormat1 = compatibility.hasFormat1Manifests ?? false;
    this.#language = profile.language;
    for (const spec of topology.machines) {
      const machine = new Machine(this.kernel, {
        name: spec.name,
        addresses: [spec.address],
        size: spec.size,
        programs: this.#programsOf(spec, profile),
        binaries: profile.binariesOf?.(spec, topology),
        files: this.deliveredFiles(spec.name),
        modeOf: profile.modeOf,
      });
      for (const path of commonDirectories(topology)) machine.files.makeDirectory(path, true);
      const isNode = spec.role === 'worker' || spec.role === 'control-plane';
      if (isNode && runsRealInstalls(topology)) addAgentPaths(machine);
      this.machines.set(spec.name, machine);
      this.consoles.set(spec.name, new Console(machine, CONSOLE_SIZE));
    }
    profile.surround?.(this.kernel, topology);
    addZoneLatency(this.kernel, topology, (name) => this.machine(name));
  }

  /** A machine's files before its first boot. Throws if there is no such machine. */
  deliveredFiles(name: string): MachineFiles {
    const { topology } = this;
    const spec = topology.machines.find((machine) => machine.name === name);
    if (spec === undefined) throw new Error(`topology ${topology.name} has no ${name}`);
    const own = spec.role === 'workstation' && topology.files;
    const installed = this.#profile.filesOf(spec, topology, this.#isFormat1);
    return { ...commonFiles(topology), ...installed, ...own };
  }

  boot(): void {
    for (const machine of this.machines.values()) machine.boot();
  }

  /** Installs the command-line tools on every machine. Booting doesn't need them. */
  addToolbox({ language, programs, completions }: Toolbox): void {
    this.#language = language;
    const installed = programsOfGeneration(programs, this.kernel.settings);
    for (const machine of this.machines.values()) machine.addPrograms(installed);
    for (const [command, completion] of completions) this.#completions.set(command, completion);
  }

  /** Runs the installer's final commands in order, and lets the cluster settle. */
  *install(between?: () => void): HostTask {
    if (this.topology.isForManifests && !loadedModules.has('availability')) yield 'availability';
    if (this.topology.isEmpty) return;
    this.kernel.isInstalling = true;
    for (const { machine: name, line } of this.#profile.lastLines?.(this.topology) ?? []) {
      const process = this.runLine(this.machine(name), line);
      if (process) yield* this.awaitExit(process, INSTALL_COMMAND_TIMEOUT_US, between);
    }
    yield* this.settle(between);
    this.kernel.isInstalling = false;
  }

  *settle(between?: () => void): HostTask {
    yield* this.kernel.runTask(this.kernel.nowUs + (this.#profile.settleUs ?? 0), between);
  }

  /** Starts a command in a login shell, as if it had been typed, but without a terminal. */
  startHidden(machine: Machine, line: string): HiddenCommand {
    const output = new CapturedOutput();
    const argv = [...LOGIN_ARGV, '-c', `cd\n${line}`];
    const env = loginEnvironment(machine, 'dumb');
    return { process: machine.isOn ? this.#spawn(machine, argv, env, output) : undefined, output };
  }

  /**
   * Boots a copy of the workstation that has no terminal and isn't in the topology, so the reader
   * can't change it. It gets the workstation's programs and the files now in its home folder.
   */
  addOutsideHost(name: string, address: string): Machine {
    const { files, programs, name: original } = this.machine(this.workstation.name);
    const home = (files.list('/root') ?? []).flatMap((file) => {
      const text = files.read(`/root/${file}`);
      return text === undefined ? [] : [[`/root/${file}`, text]];
    });
    const host = new Machine(this.kernel, {
      name,
      addresses: [address],
      programs,
      files: { ...this.deliveredFiles(original), ...Object.fromEntries(home) },
    });
    host.boot();
    return host;
  }

  get workstation(): MachineSpec {
    return machinesOf(this.topology, 'workstation')[0]!;
  }

  /** Runs the cluster until the process exits, or for `limitUs`. */
  *awaitExit(process: Process, limitUs: number, between?: () => void): HostTask {
    const endUs = this.kernel.nowUs + limitUs;
    while (process.state !== 'exited' && this.kernel.nowUs < endUs) {
      yield* this.kernel.runTask(this.kernel.nowUs + 10 * MILLISECOND);
      between?.();
    }
  }

  /** Starts a hidden command on a machine. Returns undefined if the machine has no shell. */
  runLine(machine: Machine, line: string): Process | undefined {
    return this.#spawn(machine, ['bash', '-c', line], { PATH: DEFAULT_PATH, HOME: '/root' });
  }

  #spawn(
    machine: Machine,
    argv: readonly string[],
    env: Environment,
    output: Stream = new NullStream(),
  ): Process | undefined {
    const program = machine.findProgram('bash', '/')?.program;
    const streams = [new NullStream(), output, output];
    return program && machine.systemd.spawn({ program, argv, env, streams });
  }

  /** Throws if the topology has no machine with that name. */
  machine(name: string): Machine {
    const machine = this.machines.get(name);
    if (machine === undefined) throw new Error(`topology ${this.topology.name} has no ${name}`);
    return machine;
  }

  /** The programs that a machine needs to boot and show a prompt. */
  #programsOf({ role }: MachineSpec, { daemons, emptyHostDaemons }: Profile): ProgramTable {
    const own = (this.topology.isEmpty && emptyHostDaemons?.[role]) || daemons[role];
    const language = (): Language => this.#language ?? fail('a shell has no language yet');
    const shell = makeBashPrograms({ language, completions: this.#completions });
    return new Map([...shell, ...sshdPrograms, ...(own ?? [])]);
  }
}

/** Throws for a condition that no lab should be able to cause. */
function fail(why: string): never {
  throw new Error(why);
}
