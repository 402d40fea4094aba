/*
 * Volumes give a container files from outside its image.
 *
 * A pod declares volumes, and each container chooses where to mount them. The kubelet sets them up
 * before any container starts. A volume can be a host directory, an empty directory that's deleted
 * with the pod, or a directory of files that's kept in sync with API objects.
 *
 *     volumes.ts ── sets up directories on the node, and computes container mounts
 *       payload.ts ── file contents from ConfigMaps, Secrets and the downward API
 *         watched-objects.ts ── watches those ConfigMaps and Secrets
 *         tokens.ts ── service account tokens
 *       persistent.ts ── claims and NFS
 *
 * Not simulated: CSI and block volumes, size limits, and file owners and modes.
 *
 * Source: Kubernetes v1.36 pkg/volume
 */
import type { Container as ContainerSpec, Pod, Volume } from '../../api/index.ts';
import type { Mount, Task } from '../../kernel/index.ts';
import { filesOfMount, parentPath, resolvePath, type Machine } from '../../machine/index.ts';
import type { ApiObjects } from '../api-objects.ts';
import { payloadOf, type PayloadSource } from './payload.ts';

export type VolumeLocation = Omit<Mount, 'at'>;

/**
 * Sets up a pod's volumes on the node. Calling it again refreshes the files that come from the API.
 * Unlike upstream, that update isn't atomic.
 *
 * Source: pkg/volume/hostpath/host_path.go `checkTypeInternal`; for a `hostPath` without a type,
 * containerd creates the missing directory
 *
 * @returns the event message for the first volume that fails
 */
export function* setUpVolumes(
  machine: Machine,
  objects: ApiObjects,
  pod: Pod,
): Task<string | undefined> {
  for (const volume of pod.spec.volumes ?? []) {
    if (isPersistent(volume)) {
      const failure = yield* objects.mount(machine, pod, volume);
      if (failure !== undefined) return failure;
      continue;
    }
    const why = isApiBacked(volume)
      ? yield* fill(machine, objects, pod, volume)
      : setUpVolume(machine, pod, volume);
    if (why !== undefined) return `MountVolume.SetUp failed for volume "${volume.name}" : ${why}`;
  }
  return undefined;
}

export function isPersistent({ nfs, persistentVolumeClaim }: Volume): boolean {
  return Boolean(nfs ?? persistentVolumeClaim);
}

/** True for a volume whose files come from the API. */
export function isApiBacked(volume: Volume): boolean {
  return Object.keys(folders).some((kind) => kind !== 'emptyDir' && kind in volume);
}

function* fill(
  { files }: Machine,
  objects: ApiObjects,
  pod: Pod,
  volume: Volume,
): Task<string | undefined> {
  const payload = yield* payloadOf(objects, pod, volume as PayloadSource);
  if (typeof payload === 'string') return payload;
  const root = pathOf(pod, volume)!;
  files.makeDirectory(root, true);
  for (const name of files.list(root) ?? []) {
    const isLeft = Object.keys(payload).some((path) => path.split('/')[0] === name);
    if (!isLeft) files.removeAll(`${root}/${name}`);
  }
  for (const [path, text] of Object.entries(payload)) {
    const place = `${root}/${path}`;
    if (files.read(place) === text) continue;
    files.makeDirectory(parentPath(place), true);
    files.write(place, text);
  }
  return undefined;
}

export function setUpVolume(
  { files, sockets }: Machine,
  pod: Pod,
  volume: Volume,
): string | undefined {
  const path = pathOf(pod, volume);
  if (path === undefined) {
    const kind = Object.keys(volume).find((key) => key !== 'name') ?? 'emptyDir';
    return `${kind} volumes are not part of this lab`;
  }
  const type = volume.hostPath?.type ?? '';
  // Unix sockets aren't stored in the lab's file system, so look them up separately. Any result but
  // ENOENT means that the socket file exists, even if its server was killed.
  if (type === 'Socket' && sockets.connect(path.replace(/^\/var\/run\//, '/run/')) !== 'ENOENT') {
    return undefined;
  }
  if (!files.stat(path)) {
    if (type === 'FileOrCreate') files.write(path, '');
    else if (type === '' || type === 'DirectoryOrCreate') files.makeDirectory(path, true);
  }
  const failed = (what: string): string => `hostPath type check failed: ${path} is not ${what}`;
  if (type.startsWith('Directory'))
    return files.isDirectory(path) ? undefined : failed('a directory');
  if (type.startsWith('File')) return files.isFile(path) ? undefined : failed('a file');
  if (type === '') return files.stat(path) ? undefined : `${path} cannot be made`;
  return failed(devices[type] ?? `a ${type}`);
}

const devices: Readonly<Record<string, string>> = {
  Socket: 'a socket file',
  CharDevice: 'a character device',
  BlockDevice: 'a block device',
};

/** The plugin directory for each volume type, under the pod's `volumes` directory. */
const folders: Readonly<Record<string, string>> = {
  emptyDir: 'empty-dir',
  configMap: 'configmap',
  secret: 'secret',
  projected: 'projected',
  downwardAPI: 'downward-api',
};

/** The volume's path on the node, or undefined for an unsupported type. */
function pathOf(pod: Pod, volume: Volume): string | undefined {
  const { name, hostPath } = volume;
  if (hostPath) return hostPath.path.replace(/(?<=.)\/+$/, '');
  const [kind = 'emptyDir'] = Object.keys(volume).filter((key) => key !== 'name');
  const folder = folders[kind];
  return folder && `${podFolder(pod)}/volumes/kubernetes.io~${folder}/${name}`;
}

export function podFolder({ metadata }: Pod): string {
  return `/var/lib/kubelet/pods/${metadata.uid}`;
}

/**
 * Returns a container's mounts, or the kubelet's error message.
 *
 * Source: pkg/kubelet/kubelet_pods.go `makeMounts`
 */
export function mountsOf(
  machine: Machine,
  objects: ApiObjects,
  pod: Pod,
  { name, volumeMounts = [] }: ContainerSpec,
): Mount[] | string {
  const mounts: Mount[] = [];
  for (const { mountPath, name: wanted, readOnly, subPath } of volumeMounts) {
    const volume = pod.spec.volumes?.find((one) => one.name === wanted);
    const place =
      volume &&
      (isPersistent(volume) ? objects.placeOf(pod, volume) : { from: pathOf(pod, volume) });
    if (!volume || place?.from === undefined) {
      return `cannot find volume "${wanted}" to mount into container "${name}"`;
    }
    const from = subPath ? resolvePath(place.from, subPath) : place.from;
    const mount = { ...place, at: mountPath, from };
    if (subPath && !isApiBacked(volume)) {
      // Create the directory if it's missing. If the path is an existing file, the error is
      // ignored.
      filesOfMount(machine, { ...mount, isReadOnly: false }).makeDirectory(from, true);
    }
    mounts.push(readOnly ? { ...mount, isReadOnly: true } : mount);
  }
  return mounts;
}
