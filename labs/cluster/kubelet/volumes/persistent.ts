/*
 * PersistentVolumeClaims and NFS volumes. This file is loaded for the first pod that has one.
 *
 * Unlike upstream, a container mounts the data directly rather than through the pod's directory.
 * There is no NFS daemon: a host serves whatever its /etc/exports lists, to every client.
 *
 * Source: pkg/kubelet/volumemanager/populator; pkg/volume/hostpath, local, nfs
 */
import {
  nodeKind,
  persistentVolumeClaimKind,
  persistentVolumeKind,
  type PersistentVolume,
  type Pod,
  type Volume,
} from '../../api/index.ts';
import { isReachableFrom, sourcesOf } from '../../api/volume-binding.ts';
import { failureText, isFailure, ResourceClient } from '../../client/rest/resource.ts';
import type { RestClient } from '../../client/rest/rest.ts';
import { SECOND, type Task } from '../../kernel/index.ts';
import { canReach, isBelow, Machine, resolvePath } from '../../machine/index.ts';
import { podFolder, setUpVolume, type VolumeLocation } from './volumes.ts';

const TIMEOUT_US = 10 * SECOND;

/** Returns where the volume's data is, or the message of a `FailedMount` event. */
export function* mountPersistent(
  machine: Machine,
  client: RestClient | undefined,
  pod: Pod,
  volume: Volume,
): Task<VolumeLocation | string> {
  if (volume.nfs) return mountNfs(machine, pod, volume.name, volume.nfs);
  const { claimName, readOnly } = volume.persistentVolumeClaim!;
  const found = client ? yield* findVolume(client, pod, claimName) : 'no API server is configured';
  if (typeof found === 'string') {
    const lists =
      `unmounted volumes=[${volume.name}], unattached volumes=[], ` +
      `failed to process volumes=[${volume.name}]`;
    const why = `error processing PVC ${pod.metadata.namespace}/${claimName}: ${found}`;
    return `Unable to attach or mount volumes: ${lists}: ${why}`;
  }
  const place = (yield* checkAffinity(client!, pod, found)) ?? mountVolume(machine, pod, found);
  return typeof place === 'string' || !readOnly ? place : { ...place, isReadOnly: true };
}

function* findVolume(client: RestClient, pod: Pod, name: string): Task<PersistentVolume | string> {
  const { namespace } = pod.metadata;
  const claims = new ResourceClient(client, persistentVolumeClaimKind, namespace, TIMEOUT_US);
  const claim = yield* claims.get(name);
  if (isFailure(claim)) return `failed to fetch PVC from API server: ${failureText(claim)}`;
  if (claim.metadata.deletionTimestamp && !claim.metadata.finalizers?.length) {
    return 'PVC is being deleted';
  }
  const { volumeName } = claim.spec;
  if (claim.status?.phase !== 'Bound' || !volumeName) return 'PVC is not bound';
  const volumes = new ResourceClient(client, persistentVolumeKind, '', TIMEOUT_US);
  const volume = yield* volumes.get(volumeName);
  if (!isFailure(volume)) return volume;
  return `failed to fetch PV ${volumeName} from API server: ${failureText(volume)}`;
}

/**
 * Checks the volume's node affinity. The scheduler normally ensures it, but a pod that sets
 * `nodeName` bypasses the scheduler.
 */
function* checkAffinity(
  client: RestClient,
  { spec: { nodeName: name = '' } }: Pod,
  volume: PersistentVolume,
): Task<string | undefined> {
  if (!volume.spec.nodeAffinity) return undefined;
  const failed = `MountVolume.NodeAffinity check failed for volume "${volume.metadata.name}"`;
  const node = yield* new ResourceClient(client, nodeKind, '', TIMEOUT_US).get(name);
  if (isFailure(node)) return `${failed} : error retrieving node: ${failureText(node)}`;
  const isNear = isReachableFrom(volume, { name, labels: node.metadata.labels ?? {} });
  return isNear ? undefined : `${failed} : no matching NodeSelectorTerms`;
}

function mountVolume(
  machine: Machine,
  pod: Pod,
  volume: PersistentVolume,
): VolumeLocation | string {
  const { name = '' } = volume.metadata;
  const { hostPath, local, nfs, volumeMode } = volume.spec;
  if (volumeMode === 'Block') return failSetUp(name, 'block volumes are not part of this lab');
  if (nfs) return mountNfs(machine, pod, name, nfs);
  if (local) {
    const from = resolvePath('/', local.path);
    if (machine.files.isDirectory(from)) return { from };
    const why = `path "${local.path}" does not exist`;
    return `MountVolume.NewMounter initialization failed for volume "${name}" : ${why}`;
  }
  if (!hostPath) {
    return failSetUp(name, `${sourcesOf(volume.spec)[0]?.[0]} volumes are not part of this lab`);
  }
  const from = resolvePath('/', hostPath.path);
  const why = setUpVolume(machine, pod, { name, hostPath: { ...hostPath, path: from } });
  return why === undefined ? { from } : failSetUp(name, why);
}

function mountNfs(
  machine: Machine,
  pod: Pod,
  name: string,
  source: NonNullable<Volume['nfs']>,
): VolumeLocation | string {
  const server = findExport(machine, source);
  if (typeof server !== 'string') {
    return { from: resolvePath('/', source.path), server, isReadOnly: source.readOnly ?? false };
  }
  const target = `${podFolder(pod)}/volumes/kubernetes.io~nfs/${name}`;
  const lines = [
    'mount failed: exit status 32',
    'Mounting command: mount',
    `Mounting arguments: -t nfs ${source.server}:${source.path} ${target}`,
    `Output: mount.nfs: ${server}`,
  ];
  return failSetUp(name, lines.join('\n'));
}

/** Returns the machine that serves an NFS export, or the error that mount.nfs would print. */
function findExport(machine: Machine, source: NonNullable<Volume['nfs']>): Machine | string {
  const isAddress = /^\d+(\.\d+){3}$/.test(source.server);
  const address = isAddress ? source.server : machine.resolveName(source.server);
  if (!address) return `Failed to resolve server ${source.server}: Name or service not known`;
  const server = machine.kernel.network.find(address, machine.netns)?.host;
  if (!(server instanceof Machine) || !canReach(machine, server)) return 'Connection timed out';
  const exports = server.files.read('/etc/exports')?.match(/^\/\S*/gm);
  if (!exports) return 'Connection refused';
  const [path, share] = [resolvePath('/', source.path), `${source.server}:${source.path}`];
  if (!exports.some((root) => isBelow(path, root))) {
    return `access denied by server while mounting ${share}`;
  }
  // Create the exported directory on first use, since a lab's topology can only predefine files.
  if (exports.includes(path)) server.files.makeDirectory(path, true);
  if (server.files.isDirectory(path)) return server;
  return `mounting ${share} failed, reason given by server: No such file or directory`;
}

function failSetUp(name: string, why: string): string {
  return `MountVolume.SetUp failed for volume "${name}" : ${why}`;
}
