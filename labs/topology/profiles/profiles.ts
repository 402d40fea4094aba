/**
 * A profile describes what is preinstalled on the machines of a topology.
 *
 * On a real host, packages install daemons and unit files, and kubeadm writes manifests,
 * certificates and kubeconfigs. A profile is the result of those steps: the daemons and files for
 * each machine role. `etcd-profile.ts` is for etcd-only labs, `kubernetes-profile.ts` is for whole
 * clusters (with files from ../kubernetes), and `kubernetes-vip-profile.ts` adds keepalived.
 * They're separate modules so that a page loads only the one its lab needs.
 *
 * The installation itself isn't modelled. A profile gives a machine's state before its first boot.
 */
import type { Kernel } from '../../cluster/kernel/index.ts';
import type { Binaries, ProgramTable } from '../../cluster/machine/index.ts';
import type { Language } from '../../shell/bash/language.ts';
import type { MachineRole, MachineSpec, TopologySpec } from '../spec.ts';
import type { MachineFiles } from './machine-files.ts';

export interface Profile {
  readonly daemons: Partial<Readonly<Record<MachineRole, ProgramTable>>>;
  /** Replaces `daemons` for these roles in a topology of empty hosts. */
  readonly emptyHostDaemons?: Profile['daemons'];
  /**
   * A machine's units, configuration and certificates, on top of the common files. `isFormat1`
   * keeps the boot sequence that the names and addresses in format 1 records depend on.
   */
  readonly filesOf: (
    machine: MachineSpec,
    topology: TopologySpec,
    isFormat1?: boolean,
  ) => MachineFiles;
  /** The programs that come from a package, or that the reader has to install. */
  readonly binariesOf?: (machine: MachineSpec, topology: TopologySpec) => Binaries;
  /** Returns a file's permissions if they aren't the default. */
  readonly modeOf?: (path: string) => number | undefined;
  /** Adds servers that share the network but aren't in the topology, such as upstream DNS. */
  readonly surround?: (kernel: Kernel, topology: TopologySpec) => void;
  /**
   * The shell interpreter, for profiles whose daemons run scripts before the toolbox has loaded.
   */
  readonly language?: Language;
  /**
   * The installer's final commands. They run once the cluster is up and the CLI tools have loaded.
   */
  readonly lastLines?: (topology: TopologySpec) => readonly InstallCommand[];
  /** The virtual time to wait after `lastLines`, so that the API's statuses catch up. */
  readonly settleUs?: number;
}

export interface InstallCommand {
  readonly machine: string;
  readonly line: string;
}
