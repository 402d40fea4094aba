/**
 * Profiles: what the machines of a topology are delivered with.
 *
 * A real machine is set up by an installer: a package brings a daemon and its unit file, `kubeadm`
 * writes manifests, certificates and kubeconfigs. A profile is the result of that, for every
 * machine of one kind of topology: daemons as a table of programs, and files. `etcd-profile.ts` is
 * for labs about etcd alone, `kubernetes-profile.ts` for whole clusters, whose files come from
 * ../kubernetes, and `kubernetes-vip-profile.ts` adds keepalived to it. There is one for each
 * because a page loads only the profile that its lab needs.
 *
 * What it leaves out: the installing itself. A machine is as it is before its first boot.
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
   * Units, configuration, certificates, besides what every machine has. `isFormat1` keeps the boot
   * sequence that the names and addresses in format 1 records depend on.
   */
  readonly filesOf: (
    machine: MachineSpec,
    topology: TopologySpec,
    isFormat1?: boolean,
  ) => MachineFiles;
  /** The programs that come from a package, or that the reader has to install. */
  readonly binariesOf?: (machine: MachineSpec, topology: TopologySpec) => Binaries;
  /** The mode of one of those files, where it isn't the default. */
  readonly modeOf?: (path: string) => number | undefined;
  /** Adds what is around the machines and none of them: others' servers on the same network. */
  readonly surround?: (kernel: Kernel, topology: TopologySpec) => void;
  /** What shells read with, where daemons run scripts while the toolbox is still on its way. */
  readonly language?: Language;
  /** What the installer does once the cluster is up and has its tools: command lines. */
  readonly lastLines?: (topology: TopologySpec) => readonly LastLine[];
  /**
   * How long a fresh cluster is left alone after that, until all that runs in it is also told of.
   * Units: microseconds of virtual time
   */
  readonly settleUs?: number;
}

export interface LastLine {
  readonly machine: string;
  readonly line: string;
}
