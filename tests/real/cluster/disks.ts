/* Prepares the hosts' disks, and keeps those of a built cluster for the next run. */
import { execFileSync } from 'node:child_process';
import { createHash, randomUUID } from 'node:crypto';
import * as fs from 'node:fs';
import { dirname } from 'node:path';
import type { MachineFiles } from '../../../labs/topology/profiles/machine-files.ts';
import type { TopologySpec } from '../../../labs/topology/spec.ts';
import type { Host } from '../hosts/host.ts';
import { readBuildId } from '../software/index.ts';
import { ROOT, SNAPSHOTS } from '../state.ts';
import { filesOf, isUnitLink } from './host-files.ts';

/** An older snapshot's certificates would have visibly aged. */
const SNAPSHOT_AGE_MAX_MS = 24 * 3_600_000;

export function formatDisk(host: Host, files: MachineFiles): void {
  execFileSync('cp', ['-a', `${ROOT}/var`, host.disk]);
  const id = randomUUID().replaceAll('-', '');
  writeToDisk(host, { '/etc/hostname': `${host.name}\n`, '/etc/machine-id': `${id}\n`, ...files });
}

/** Only for a host that's off. */
export function writeToDisk({ disk }: Host, files: MachineFiles): void {
  for (const [path, text] of Object.entries(files)) {
    const target = path.startsWith('/var/') ? disk + path : `${disk}/upper${path}`;
    fs.mkdirSync(dirname(target), { recursive: true });
    // systemd goes by the link's name, and finds the unit in any of its directories.
    if (isUnitLink(path))
      fs.symlinkSync(`/usr/lib/systemd/system/${path.split('/').at(-1)}`, target);
    else fs.writeFileSync(target, text, { mode: text.startsWith('#!') ? 0o755 : 0o644 });
  }
}

/** Where the disks of this cluster are kept. Spare hosts aren't part of it. */
export function snapshotOf(topology: TopologySpec): string {
  const built = topology.machines.filter(({ isSpare }) => !isSpare);
  const input = [
    readBuildId(),
    fs.readFileSync(`${import.meta.dirname}/install.ts`, 'utf8'),
    topology.apiServer,
    built.map((machine) => [machine.name, filesOf(machine, topology)]),
  ];
  return `${SNAPSHOTS}/${createHash('sha256').update(JSON.stringify(input)).digest('hex')}`;
}

export function removeOldSnapshots(): void {
  fs.mkdirSync(SNAPSHOTS, { recursive: true });
  for (const name of fs.readdirSync(SNAPSHOTS)) {
    const path = `${SNAPSHOTS}/${name}`;
    const isOld = Date.now() - fs.statSync(path).mtimeMs > SNAPSHOT_AGE_MAX_MS;
    if (isOld || name.endsWith('.partial')) fs.rmSync(path, { recursive: true });
  }
}

export function saveSnapshot(snapshot: string, hosts: readonly Host[]): void {
  fs.mkdirSync(`${snapshot}.partial`);
  execFileSync('cp', ['-a', ...hosts.map(({ disk }) => disk), `${snapshot}.partial`]);
  fs.renameSync(`${snapshot}.partial`, snapshot);
}

export function restoreDisk(snapshot: string, { disk, name }: Host): void {
  execFileSync('cp', ['-a', `${snapshot}/${name}/upper`, `${snapshot}/${name}/var`, disk]);
}
