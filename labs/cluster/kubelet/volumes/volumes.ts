/*
 * Volumes: what of a container's files is not its image's.
 *
 * A pod names volumes, and each of its containers says where it wants to see which. The kubelet
 * makes them ready before any container starts: a folder of the machine, an empty one that goes
 * with the pod, or one with files from the API, which follow what the API says.
 *
 *     volumes.ts ── folders of the machine, and where containers find them
 *       payload.ts ── what ConfigMaps, Secrets and the pod itself put into files
 *         watched-objects.ts ── those ConfigMaps and Secrets, as the API has them now
 *         tokens.ts ── by which pods prove who they are
 *       persistent.ts ── claims and NFS
 *
 * What it leaves out: CSI and block volumes, sizes, owners and modes of files.
 *
 * Source: Kubernetes v1.36 pkg/volume
 */
import type { Container as ContainerSpec, Pod, Volume } from '../../api/index.ts';
import type { Mount, Task } from '../../kernel/index.ts';
import { filesBehind, parentPath, resolvePath, type Machine } from '../../machine/index.ts';
import type { ApiObjects } from '../api-objects.ts';
import { payloadOf, type Source } from './payload.ts';

/** Where a volume's data is. */
export type Place = Omit<Mount, 'at'>;

/**
 * Makes a pod's volumes ready on its machine: a `hostPath` is what it names, an `emptyDir` a folder
 * that goes with the pod, and the others are folders with files from the API. Called again, it
 * brings those files to what the API says by then.
 *
 * Errors:  the event's words for the first volume that cannot be had
 * Source:  pkg/volume/hostpath/host_path.go `checkTypeInternal`; containerd makes a missing folder
 *          where the type is left out
 * Differs: files are written one by one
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
    const why = isFilled(volume)
      ? yield* fill(machine, objects, pod, volume)
      : setUp(machine, pod, volume);
    if (why !== undefined) return `MountVolume.SetUp failed for volume "${volume.name}" : ${why}`;
  }
  return undefined;
}

export function isPersistent({ nfs, persistentVolumeClaim }: Volume): boolean {
  return Boolean(nfs ?? persistentVolumeClaim);
}

/** True for a volume whose files come from the API. */
export function isFilled(volume: Volume): boolean {
  return Object.keys(folders).some((kind) => kind !== 'emptyDir' && kind in volume);
}

function* fill(
  { files }: Machine,
  objects: ApiObjects,
  pod: Pod,
  volume: Volume,
): Task<string | undefined> {
  const payload = yield* payloadOf(objects, pod, volume as Source);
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

export function setUp({ files, sockets }: Machine, pod: Pod, volume: Volume): string | undefined {
  const path = pathOf(pod, volume);
  if (path === undefined) {
    const kind = Object.keys(volume).find((key) => key !== 'name') ?? 'emptyDir';
    return `${kind} volumes are not part of this lab`;
  }
  const type = volume.hostPath?.type ?? '';
  // Sockets aren't in the lab's file system. The file remains if its server was killed.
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

/** Under which folder of the pod a volume lies, by its kind. */
const folders: Readonly<Record<string, string>> = {
  emptyDir: 'empty-dir',
  configMap: 'configmap',
  secret: 'secret',
  projected: 'projected',
  downwardAPI: 'downward-api',
};

/** Errors: undefined for a kind that there is not */
function pathOf(pod: Pod, volume: Volume): string | undefined {
  const { name, hostPath } = volume;
  if (hostPath) return hostPath.path.replace(/(?<=.)\/+$/, '');
  const [kind = 'emptyDir'] = Object.keys(volume).filter((key) => key !== 'name');
  const folder = folders[kind];
  return folder && `${podFolder(pod)}/volumes/kubernetes.io~${folder}/${name}`;
}

/** Where the kubelet keeps what belongs to one pod. */
export function podFolder({ metadata }: Pod): string {
  return `/var/lib/kubelet/pods/${metadata.uid}`;
}

/**
 * What a container finds where. Errors: why it cannot be made, in the kubelet's words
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
    if (subPath && !isFilled(volume)) {
      // It fails harmlessly if a file is already there.
      filesBehind(machine, { ...mount, isReadOnly: false }).makeDirectory(from, true);
    }
    mounts.push(readOnly ? { ...mount, isReadOnly: true } : mount);
  }
  return mounts;
}
