import { existsSync } from 'node:fs';
import { totalmem } from 'node:os';
import { BUILD } from './state.ts';

const MEMORY_GIB_MIN = 12;

export interface Machine {
  readonly platform: string;
  readonly isRoot: boolean;
  readonly memoryGiB: number;
  readonly exists: (path: string) => boolean;
  readonly path: readonly string[];
}

const TO_RUN = {
  ip: 'iproute2',
  unshare: 'util-linux',
  nsenter: 'util-linux',
  setpriv: 'util-linux',
};
const TO_BUILD = { 'apt-get': 'apt', 'dpkg-deb': 'dpkg', perl: 'perl', micromamba: 'conda-forge' };

export const thisMachine: Machine = {
  platform: `${process.platform} ${process.arch}`,
  isRoot: process.getuid?.() === 0,
  memoryGiB: totalmem() / 2 ** 30,
  exists: existsSync,
  path: (process.env['PATH'] ?? '').split(':'),
};

/** Each completes "A real cluster needs…". */
export function findMissing({ exists, isRoot, memoryGiB, path, platform }: Machine): string[] {
  if (platform !== 'linux x64') return ['Linux on x86-64'];
  const programs = { ...TO_RUN, ...(!exists(`${BUILD}/packages.sh.done`) && TO_BUILD) };
  const needs: (readonly [isMet: boolean, what: string])[] = [
    [isRoot, 'root, to create namespaces'],
    [
      exists('/sys/fs/cgroup/pids'),
      'cgroup v1: boot with systemd.unified_cgroup_hierarchy=0, preferably in a virtual machine',
    ],
    [memoryGiB >= MEMORY_GIB_MIN, `${MEMORY_GIB_MIN} GiB of memory`],
    ...Object.entries(programs).map(
      ([name, source]) =>
        [path.some((folder) => exists(`${folder}/${name}`)), `${name}, from ${source}`] as const,
    ),
  ];
  return needs.filter(([isMet]) => !isMet).map(([, what]) => what);
}
