/* Tells a `hostPath` that may hold a workload's data from one that only reaches into the node. */
import type { PodSpec } from '../../cluster/api/index.ts';
import type { WorkloadName } from '../../designer/workloads.ts';
import { isPortable, volumesOf, type Claim } from './claims.ts';
import type { Inventory } from './inventory.ts';

interface HostPath {
  readonly path?: string;
  readonly type?: string;
}

/** Every node has its own logs, sockets, kernel interfaces and time zone. */
const NODE_OWN = new RegExp(
  '^/(?:var/log|(?:var/)?run|proc|sys|lib/modules|etc/(?:localtime|timezone)|usr/share/zoneinfo|' +
    'var/lib/kubelet/(?:plugins|plugins_registry|device-plugins))(?:/|$)|\\.sock$',
);
/** Removable disks and Docker Desktop's shared folders are mounted below /run. */
const MOUNTED_DISK = /^\/(?:var\/)?run\/(?:media|desktop)(?:\/|$)/;

/** Returns the name of a volume whose contents a replacement on another node would lack. */
export function findHostData(
  { kind }: WorkloadName,
  pod: PodSpec,
  claims: readonly Claim[],
  inventory: Inventory,
): string | undefined {
  // Neither is replaced on another node. A node agent's files are of no use without their node.
  if (kind === 'DaemonSet' || kind === 'Pod') return undefined;
  const mounts = [...pod.containers, ...(pod.initContainers ?? [])].flatMap(
    ({ volumeMounts = [] }) => volumeMounts,
  );
  const isReadOnly = (volume: string): boolean => {
    const own = mounts.filter(({ name }) => name === volume);
    return own.length > 0 && own.every(({ readOnly }) => readOnly);
  };
  const inline = pod.volumes?.find(
    ({ hostPath, name }) => mayHoldData(hostPath) && !isReadOnly(name),
  );
  // The simulation already ties any other claim to one node.
  const claimed = claims
    .filter((claim) => isPortable(claim, inventory))
    .flatMap((claim) => volumesOf(claim, inventory))
    .find(({ spec }) => mayHoldData(spec?.hostPath));
  return inline?.name ?? claimed?.metadata.name;
}

function mayHoldData(hostPath: HostPath | undefined): boolean {
  if (hostPath === undefined) return false;
  const { path = '', type } = hostPath;
  if (type === 'Socket' || type === 'CharDevice') return false;
  return !NODE_OWN.test(path) || MOUNTED_DISK.test(path);
}
