import {
  baseName,
  isForwardingOff,
  type FileSystem,
  type Machine,
} from '../../cluster/machine/index.ts';
import { readPair } from '../../cluster/net/tls/files.ts';
import { KUBELET_DROP_IN_PATH } from '../../shell/kubeadm/generate/kubelet.ts';
import { manifestPath, disabledManifestPath } from '../../topology/static-pods.ts';
import type { Action } from '../../topology/action.ts';
import { restoreFileCommand } from './restore-file.ts';
import { enabledUnits } from './services.ts';
import { command, managedMachines, type RepairContext } from './repair-context.ts';

/** Large directories that a reader is unlikely to move a cluster file into. */
const UNSEARCHED = new Set(['/proc', '/sys', '/usr', '/var/lib/etcd', '/var/log']);

const SERVING_CERT = '/var/lib/kubelet/pki/kubelet.crt';
const SERVING_KEY = '/var/lib/kubelet/pki/kubelet.key';

/** After a calendar jump, the original version of a renewed credential may have expired. */
const CREDENTIAL = /^\/etc\/kubernetes\/(pki\/|[\w-]+\.conf$)|\/kubelet\/pki\/|\/\.kube\/config$/;

/** Files that are read only at startup, and the unit to restart after restoring each. */
const readers: readonly [path: RegExp, unit: (found: RegExpExecArray) => string][] = [
  [/\/systemd\/system\/([^/]+)\.service(?:$|\.d\/)/, ([, unit]) => unit!],
  [/^\/etc\/(haproxy|keepalived)\//, ([, unit]) => unit!],
  [/^\/var\/lib\/kubelet\/|^\/etc\/kubernetes\/kubelet\.conf$/, () => 'kubelet'],
  [/^\/etc\/default\/kubelet$/, () => 'kubelet'],
  [/^\/etc\/containerd\//, () => 'containerd'],
];

/** Restores each host's baseline files that have been moved, deleted or edited. */
export function* findFileActions(context: RepairContext): Generator<Action> {
  const hasJumped = context.cluster.kernel.calendar.skippedUs > 0;
  for (const machine of managedMachines(context)) {
    if (!machine.systemd.isBooted) continue;
    for (const [path, text] of Object.entries(context.baseline.filesOf(machine))) {
      if (hasJumped && CREDENTIAL.test(path) && machine.files.isFile(path)) continue;
      const line = findRepair(context, machine, path, text);
      if (line === undefined) continue;
      // A here-document's terminator must be on a line by itself.
      const restart = line.endsWith('\nEND')
        ? restartOf(path).replace('; ', '\n')
        : restartOf(path);
      yield command(context, machine, line + restart);
    }
    // This is the only kernel setting that can block a step: kubeadm checks it.
    if (isForwardingOff(machine)) yield command(context, machine, 'sysctl net.ipv4.ip_forward=1');
    if (hasBrokenServingCert(machine)) {
      const remove = `rm -f ${SERVING_CERT} ${SERVING_KEY}`;
      yield command(context, machine, remove + restartOf(SERVING_CERT));
    }
    // On empty hosts, the drop-ins come from packages or from the guide for external etcd.
    if (!context.cluster.topology.isEmpty) yield* findDropInActions(context, machine);
  }
}

/** The kubelet generates a new pair only if both files are gone, and otherwise fails to start. */
function hasBrokenServingCert({ files }: Machine): boolean {
  const hasFile = files.isFile(SERVING_CERT) || files.isFile(SERVING_KEY);
  const pair = readPair((path) => files.read(path), SERVING_CERT, SERVING_KEY);
  return hasFile && typeof pair === 'string';
}

/**
 * Moves systemd drop-ins to /root, since they override the original unit, unless the step needs
 * them.
 */
function* findDropInActions(context: RepairContext, machine: Machine): Generator<Action> {
  for (const unit of enabledUnits(context, machine)) {
    for (const { path } of machine.systemd.store.read(`${unit}.service`)?.sources.slice(1) ?? []) {
      if (path === KUBELET_DROP_IN_PATH) continue;
      const isWanted = context.starts.some(
        (start) => start.kind === 'file' && start.machine === machine.name && start.path === path,
      );
      const restart = `systemctl daemon-reload; systemctl restart --no-block ${unit}`;
      if (!isWanted) yield command(context, machine, `mv ${path} /root/; ${restart}`);
    }
  }
}

/** Returns the command that restores a file, or undefined if it needs no repair. */
function findRepair(
  { starts }: RepairContext,
  { name, files }: Machine,
  path: string,
  text: string,
): string | undefined {
  if (baseName(path) === '.kubelet-keep') return undefined;
  const isMarker = path.includes('.wants/');
  if (isMarker) return files.isFile(path) ? undefined : `systemctl enable ${baseName(path)}`;
  const isShelved = starts.some(
    (start) =>
      start.kind === 'shelved' && start.machine === name && manifestPath(start.pod) === path,
  );
  const place = isShelved ? disabledManifestPath(baseName(path).replace('.yaml', '')) : path;
  const current = files.read(place);
  if (current === undefined) {
    const found = findMoved(files, isShelved ? path : baseName(path), text);
    return found === undefined
      ? restoreFileCommand(place, undefined, text)
      : `mv ${found} ${place}`;
  }
  const isWanted = starts.some(
    (start) =>
      start.kind === 'file' &&
      start.machine === name &&
      start.path === path &&
      current.includes(start.text),
  );
  if (isWanted || withoutState(current) === withoutState(text)) return undefined;
  return restoreFileCommand(place, current, text);
}

/**
 * Normalizes etcd's `--initial-cluster` flags before a file is compared with its original, because
 * a member that was replaced keeps the flags that it rejoined with.
 */
function withoutState(text: string): string {
  return text
    .replace(/^ *- --initial-cluster(-state)?=.*\n/gm, '')
    .replace('--initial-cluster-state existing', '--initial-cluster-state new');
}

/** Looks for a moved file by its content, then by its name. */
function findMoved(files: FileSystem, name: string, text: string): string | undefined {
  if (files.isFile(name)) return name;
  const all = [...listFiles(files, '/')];
  return (
    all.find((path) => text !== '' && files.read(path) === text) ??
    all.find((path) => baseName(path) === name)
  );
}

function* listFiles(files: FileSystem, folder: string): Generator<string> {
  for (const name of files.list(folder) ?? []) {
    const path = `${folder === '/' ? '' : folder}/${name}`;
    if (files.isFile(path)) yield path;
    else if (!UNSEARCHED.has(path)) yield* listFiles(files, path);
  }
}

function restartOf(path: string): string {
  for (const [pattern, unitOf] of readers) {
    const found = pattern.exec(path);
    if (!found) continue;
    const restart = `; systemctl restart ${unitOf(found)}`;
    return path.includes('/systemd/') ? `; systemctl daemon-reload${restart}` : restart;
  }
  return '';
}
