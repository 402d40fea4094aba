/**
 * Which of its generation's Kubernetes releases a host or a process is running.
 *
 * The releases behave identically and differ only in their version number, which is stored in each
 * binary's file. Replacing a binary therefore changes the version of processes started later, but
 * not of one that is already running.
 */
import { defaultSettings, type Kernel, type Process, type Program } from '../kernel/index.ts';
import type { Files } from './mounted-files.ts';

export const KUBERNETES_PACKAGES = ['kubeadm', 'kubectl', 'kubelet'] as const;
export type PackageName = (typeof KUBERNETES_PACKAGES)[number];

/** The first characters of every program file. In a Kubernetes binary, the version follows them. */
export const BINARY_HEADER = '\u007fELF\n';

interface InCluster {
  readonly kernel: Kernel;
}

interface HasFiles extends InCluster {
  readonly files: Pick<Files, 'read'>;
}

/** The newest release in the generation of a process's or a host's cluster. */
export function latestVersion({ kernel }: InCluster): string {
  return kernel.settings.kubernetes.at(-1)!;
}

export function packagedBinary(version: string): string {
  return `${BINARY_HEADER}${version}\n`;
}

/** Undefined if the program is missing or didn't come from a package. */
export function packagedVersion(
  { files, kernel }: HasFiles,
  name: PackageName,
): string | undefined {
  const text = files.read(`/usr/bin/${name}`);
  return kernel.settings.kubernetes.find((version) => text === packagedBinary(version));
}

/** The version that the program would report if it were started now, such as `v1.36.3`. */
export function installedVersion(machine: HasFiles, name: PackageName): string {
  return packagedVersion(machine, name) ?? latestVersion(machine);
}

/** Returns the minor version: 36 for `v1.36.3`. */
export function minorOf(version: string): number {
  return Number(version.split('.')[1]);
}

export interface Build {
  readonly gitCommit: string;
  readonly buildDate: string;
  readonly goVersion: string;
}

const builds: Readonly<Record<string, Build>> = {
  'v1.35.7': {
    gitCommit: '96cb9ab4201d88ce5e549fde047a686171838fdb',
    buildDate: '2026-07-22T17:53:59Z',
    goVersion: 'go1.25.12',
  },
  'v1.36.3': {
    gitCommit: '7b29fb077260554429dcef8234272e9fd25fcfbd',
    buildDate: '2026-08-01T00:00:00Z',
    goVersion: 'go1.26.10',
  },
};

/** The build details that `/version` and the `version` commands print, or else the newest ones. */
export function buildOf(version: string): Build {
  return builds[version] ?? Object.values(builds).at(-1)!;
}

const running = new WeakMap<Process, string>();

export function setRunningVersion(process: Process, version: string): void {
  running.set(process, version);
}

/**
 * The version that a process started with. Undefined if the process hasn't begun running yet, or
 * isn't a Kubernetes component.
 */
export function startedVersion(process: Process): string | undefined {
  return running.get(process);
}

/** The version that a Kubernetes component started with. */
export function runningVersion(process: Process): string {
  return startedVersion(process) ?? latestVersion(process);
}

/** Returns a component's image for each release of any generation, by the image's full name. */
export function releaseImages(name: string, program: Program): ReadonlyMap<string, Program> {
  return new Map(
    defaultSettings.kubernetes.map((version): [string, Program] => [
      `registry.k8s.io/${name}:${version}`,
      (process, ...rest) => {
        setRunningVersion(process, version);
        return program(process, ...rest);
      },
    ]),
  );
}
