/* When a component read its files. A later change can't be at fault, and may be the repair. */
import { SECOND } from '../../../cluster/kernel/index.ts';
import { manifestPath } from '../../../topology/static-pods.ts';
import { programOf, type ObservedHost } from '../../state/hosts.ts';
import type { ComponentName } from '../../state/state-shape.ts';
import type { World } from '../world.ts';

/** The file that a daemon reads only when it starts or reloads. */
export const CONFIG_PATHS = {
  kubelet: '/var/lib/kubelet/config.yaml',
  containerd: '/etc/containerd/config.toml',
  haproxy: '/etc/haproxy/haproxy.cfg',
  keepalived: '/etc/keepalived/keepalived.conf',
} as const;

/** A run that ends within this time has failed because of what it found when it started. */
const FAILED_START_US = 30 * SECOND;

/** When a component last started or reloaded. Infinity if it isn't running. */
export function loadTimeOf(host: ObservedHost, name: string): number {
  const { journal, processes } = host.machine;
  const startUs = host.process(name)?.startedAtUs ?? Infinity;
  if (name === 'haproxy') {
    // Each successful reload forks a new worker.
    const workers = [...processes.values()].filter((one) => programOf(one) === name);
    return Math.max(startUs, ...workers.map(({ startedAtUs }) => startedAtUs));
  }
  if (name !== 'keepalived') return startUs;
  const reload = journal
    .since()
    .findLast(({ message, unit }) => unit === `${name}.service` && message === 'Reloading ...');
  return Math.max(startUs, reload?.atUs ?? 0);
}

/** For a component's own configuration file or manifest. Any other file counts as it is now. */
export function loadTimeOfFile(host: ObservedHost, path: string): number {
  const paths: Partial<Record<string, string>> = CONFIG_PATHS;
  const name = host.components.find((one) => path === (paths[one] ?? manifestPath(one)));
  return name ? loadTimeOf(host, name) : Infinity;
}

/** When the last failed run of a static pod read its files. */
export function attemptTimeOf(host: ObservedHost, name: ComponentName): number | undefined {
  const run = host.containers(name).find(({ state }) => state === 'exited');
  if (!run) return undefined;
  const { finishedAtUs, startedAtUs } = run;
  const isBrief = finishedAtUs - startedAtUs < FAILED_START_US;
  return isBrief ? Math.min(finishedAtUs, startedAtUs + SECOND) : finishedAtUs;
}

export const isUnitFile = (path: string): boolean =>
  /\/systemd\/system\/[^/]+\.service(\.d\/.+)?$/.test(path);

/** A service that starts at `startUs` gets the unit file that systemd read at `daemon-reload`. */
export function loadTimeOfUnit(
  world: World,
  host: ObservedHost,
  name: string,
  path: string,
  startUs: number,
): number {
  const { files, journal, systemd } = host.machine;
  const reloads = journal.since().filter(({ message }) => message === 'Reloading.');
  if (reloads.some(({ atUs }) => atUs > startUs))
    return reloads.findLast(({ atUs }) => atUs <= startUs)?.atUs ?? startUs;
  const { sources = [] } = systemd.find(`${name}.service`)?.file ?? {};
  const loaded = sources.find((one) => one.path === path)?.text;
  if (loaded === files.read(path)) return startUs;
  const changes = world.changes.read('file').get(`${host.name}:${path}`);
  const unread = changes?.findLast(({ what }) => what.before === loaded);
  return Math.min(startUs, (unread?.atUs ?? Infinity) - 1);
}
