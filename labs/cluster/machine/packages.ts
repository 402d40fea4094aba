/**
 * The Kubernetes releases that the lab offers, and which one a host or a process is running.
 *
 * The releases behave identically and differ only in their version number, which is stored in each
 * binary's file. Replacing a binary therefore changes the version of processes started later, but
 * not of one that is already running.
 */
import type { Process, Program } from '../kernel/index.ts';
import type { Files } from './mounted-files.ts';

export const PREVIOUS_VERSION = 'v1.35.7';
export const LATEST_VERSION = 'v1.36.3';

/** The available releases, oldest first. Each has packages and control plane images. */
export const KUBERNETES_VERSIONS: readonly string[] = [PREVIOUS_VERSION, LATEST_VERSION];

export const KUBERNETES_PACKAGES = ['kubeadm', 'kubectl', 'kubelet'] as const;
export type PackageName = (typeof KUBERNETES_PACKAGES)[number];

/** The first characters of every program file. In a Kubernetes binary, the version follows them. */
export const BINARY_HEADER = '\u007fELF\n';

interface HasFiles {
  readonly files: Pick<Files, 'read'>;
}

export function packagedBinary(version: string): string {
  return `${BINARY_HEADER}${version}\n`;
}

/** Undefined if the program is missing or didn't come from a package. */
export function packagedVersion({ files }: HasFiles, name: PackageName): string | undefined {
  const text = files.read(`/usr/bin/${name}`);
  return KUBERNETES_VERSIONS.find((version) => text === packagedBinary(version));
}

/** The version that the program would report if it were started now, such as `v1.36.3`. */
export function installedVersion(machine: HasFiles, name: PackageName): string {
  return packagedVersion(machine, name) ?? LATEST_VERSION;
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

/** The build details that `/version` and the `version` commands print. */
export function buildOf(version: string): Build {
  return version === PREVIOUS_VERSION
    ? {
        gitCommit: '96cb9ab4201d88ce5e549fde047a686171838fdb',
        buildDate: '2026-07-22T17:53:59Z',
        goVersion: 'go1.25.12',
      }
    : {
        gitCommit: '7b29fb077260554429dcef8234272e9fd25fcfbd',
        buildDate: '2026-08-01T00:00:00Z',
        goVersion: 'go1.26.10',
      };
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
  return startedVersion(process) ?? LATEST_VERSION;
}

/** Returns one image of a component for each release, keyed by the image's full name. */
export function releaseImages(name: string, program: Program): ReadonlyMap<string, Program> {
  return new Map(
    KUBERNETES_VERSIONS.map((version): [string, Program] => [
      `registry.k8s.io/${name}:${version}`,
      (process, ...rest) => {
        setRunningVersion(process, version);
        return program(process, ...rest);
      },
    ]),
  );
}
