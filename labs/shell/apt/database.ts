import type { Task } from '../../cluster/kernel/index.ts';
import {
  KUBERNETES_PACKAGES,
  minorOf,
  parentPath,
  type FileError,
  type Machine,
  type PackageName,
} from '../../cluster/machine/index.ts';

export const STATUS_PATH = '/var/lib/dpkg/status';
export const APT_LISTS_DIR = '/var/lib/apt/lists';
const SOURCES = '/etc/apt/sources.list';

/** One repository entry in sources.list or sources.list.d. */
export interface Source {
  readonly url: string;
  readonly suite: string;
  readonly keyring: string | undefined;
  /** The Kubernetes release in this repository. Undefined if the lab has no such repository. */
  readonly release: string | undefined;
}

export interface Package {
  readonly name: PackageName;
  /** A Debian version, such as `1.36.3-1.1`. */
  installed: string | undefined;
  isHeld: boolean;
  /** Newest first. */
  readonly available: readonly string[];
}

/** `v1.36.3` → `1.36.3-1.1` */
export function debianVersion(release: string): string {
  return `${release.slice(1)}-1.1`;
}

/** `1.36.3-1.1` → `v1.36.3` */
export function releaseOf(version: string): string {
  return `v${version.split('-')[0]}`;
}

export function repositoryOf(version: string): string {
  return `https://pkgs.k8s.io/core:/stable:/v1.${minorOf(version)}/deb`;
}

/** The CDN URL that pkgs.k8s.io redirects downloads to. */
export function mirrorOf(version: string): string {
  const project = `isv:/kubernetes:/core:/stable:/v1.${minorOf(version)}`;
  return `https://prod-cdn.packages.k8s.io/repositories/${project}/deb`;
}

export function indexPath(release: string): string {
  return `${APT_LISTS_DIR}/pkgs.k8s.io_core:_stable:_v1.${minorOf(release)}_deb_Packages`;
}

function listParts({ files }: Machine, extension: string): string[] {
  const names = (files.list(`${SOURCES}.d`) ?? []).filter((name) => name.endsWith(extension));
  return names.map((name) => `${SOURCES}.d/${name}`);
}

function listSourceFiles(machine: Machine): string[] {
  return [SOURCES, ...listParts(machine, '.list')];
}

/** The configuration that the real apt reads and the lab's doesn't. */
export function listUnreadPaths(machine: Machine): string[] {
  const names = ['apt.conf', 'apt.conf.d', 'preferences', 'preferences.d', 'trusted.gpg.d'];
  return [...names.map((name) => `/etc/apt/${name}`), ...listParts(machine, '.sources')];
}

/** A notice for each source option that has no effect, such as `trusted=yes`. */
export function describeIgnoredOptions(machine: Machine): string[] {
  return listSourceFiles(machine).flatMap((path) =>
    [...(machine.files.read(path) ?? '').matchAll(/^[ \t]*deb[ \t]+\[([^\]\n]*)\]/gm)]
      .flatMap(([, options]) => options!.split(/\s+/))
      .filter((option) => !/^(signed-by=.*|arch=amd64|)$/.test(option))
      .map((option) => `This lab does not model ${option} in ${path}: ignored`),
  );
}

/** Parses the sources files. Returns apt's error message if a line is invalid. */
export function readSources(machine: Machine): Source[] | string {
  const { files, kernel } = machine;
  const sources: Source[] = [];
  for (const path of listSourceFiles(machine)) {
    for (const [at, text] of (files.read(path) ?? '').split('\n').entries()) {
      const line = text.split('#')[0]!.trim();
      if (line === '') continue;
      const options = /\[([^[\]]*)\]/.exec(line);
      const [type, address, suite] = line.replace(options?.[0] ?? '', '').split(/\s+/);
      if (type !== 'deb' && type !== 'deb-src') {
        return `Type '${type}' is not known on line ${at + 1} in source list ${path}`;
      }
      if (!address || !suite) {
        return `Malformed entry ${at + 1} in list file ${path} (${address ? 'Suite' : 'URI'})`;
      }
      const url = address.replace(/\/$/, '');
      const keyring = /signed-by=(\S+)/.exec(options?.[1] ?? '')?.[1];
      const release = kernel.settings.kubernetes.find(
        (one) => repositoryOf(one) === url && suite === '/',
      );
      if (type === 'deb') sources.push({ url, suite, keyring, release });
    }
  }
  return sources;
}

/**
 * Reads the state of each package. A version is only available if its repository is in the sources
 * and `apt-get update` has downloaded the repository's index.
 */
export function readPackages({ files, kernel }: Machine, sources: readonly Source[]): Package[] {
  const available = kernel.settings.kubernetes
    .filter(
      (release) =>
        sources.some((one) => one.release === release) && files.isFile(indexPath(release)),
    )
    .map(debianVersion)
    .toReversed();
  const stanzas = (files.read(STATUS_PATH) ?? '').split('\n\n');
  return KUBERNETES_PACKAGES.map((name) => {
    const stanza = stanzas.find((text) => text.startsWith(`Package: ${name}\n`)) ?? '';
    const installed = /^Version: (\S+)/m.exec(stanza)?.[1];
    return { name, installed, isHeld: stanza.includes('Status: hold'), available };
  });
}

export function* writeStatus(
  machine: Machine,
  packages: readonly Package[],
): Task<FileError | undefined> {
  const stanzas = packages
    .filter(({ installed, isHeld }) => installed !== undefined || isHeld)
    .map(({ name, installed, isHeld }) => {
      const state = installed ? `installed\nVersion: ${installed}` : 'not-installed';
      return `Package: ${name}\nStatus: ${isHeld ? 'hold' : 'install'} ok ${state}\n\n`;
    });
  return yield* writeDurably(machine, STATUS_PATH, stanzas.join(''));
}

/**
 * Writes and syncs a temporary file, then renames it into place as dpkg does. If the disk is full,
 * the old file stays intact.
 */
export function* writeDurably(
  { files }: Machine,
  path: string,
  text: string,
  mode = 0o644,
): Task<FileError | undefined> {
  const fresh = `${path}.dpkg-new`;
  const error =
    files.makeDirectory(parentPath(path), true) ??
    files.write(fresh, text, mode) ??
    (yield* files.sync(fresh)) ??
    files.rename(fresh, path);
  if (error) files.remove(fresh);
  return error;
}

/** Every version that apt knows of, newest first. The lab's versions sort as plain strings. */
export function versionsOf({ installed, available }: Package): string[] {
  return [...new Set([...available, ...(installed ? [installed] : [])])].sort().toReversed();
}

export function candidateOf(one: Package): string | undefined {
  return versionsOf(one)[0];
}

export function isUpgradable(one: Package): boolean {
  return one.installed !== undefined && candidateOf(one) !== one.installed;
}
