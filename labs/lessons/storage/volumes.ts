import type { PersistentVolume, PersistentVolumeClaim } from '../../cluster/api/index.ts';
import { listObjects, readObject } from '../kit/checks/api-objects.ts';
import type { LabView } from '../kit/definition/lesson.ts';

export function findClaim(view: LabView, name: string): PersistentVolumeClaim | undefined {
  return readObject(view, `/registry/persistentvolumeclaims/default/${name}`);
}

export function listVolumes(view: LabView): readonly PersistentVolume[] {
  return listObjects(view, '/registry/persistentvolumes/');
}

/**
 * The volumes that hold the data of an earlier `data-db-0`. They're recognized by their directory,
 * which is named after that claim, so that a PersistentVolume written by hand counts too.
 */
export function oldVolumes(view: LabView): PersistentVolume[] {
  const current = findClaim(view, 'data-db-0')?.metadata.uid;
  return listVolumes(view).filter(({ metadata, spec }) => {
    const uid = /\/default-data-db-0-pvc-([\w-]+)/.exec(spec.nfs?.path ?? '')?.[1];
    return uid !== undefined && uid !== current && !metadata.deletionTimestamp;
  });
}

/**
 * True if the volume holds the `orders` key. It reads Redis's append-only file on the NFS server,
 * so no pod has to be running.
 */
export function hasOrders(view: LabView, { spec }: PersistentVolume): boolean {
  if (!spec.nfs) return false;
  const path = `${spec.nfs.path}/appendonlydir/appendonly.aof.1.incr.aof`;
  return view.file?.('workstation', path)?.includes('["orders",') ?? false;
}

export function findVolumeOf(view: LabView, claim: string): PersistentVolume | undefined {
  const name = findClaim(view, claim)?.spec.volumeName;
  return listVolumes(view).find(({ metadata }) => metadata.name === name);
}

export function oldVolumesWithOrders(view: LabView): PersistentVolume[] {
  return oldVolumes(view).filter((volume) => hasOrders(view, volume));
}
