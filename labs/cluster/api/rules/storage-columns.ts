/* Source: pkg/printers/internalversion/printers.go */
import type { Column } from '../kind.ts';
import type { KubeObject } from '../object.ts';
import { classNameOf, formatAccessModes, isDefaultClass } from '../volume-binding.ts';
import { ageColumn, nameColumn } from '../kinds/column-table.ts';
import type { PersistentVolumeClaim } from '../kinds/persistent-volume-claim.ts';
import type { PersistentVolume } from '../kinds/persistent-volume.ts';
import type { StorageClass } from '../kinds/storage-class.ts';

function column<T extends KubeObject>(name: string, cell: Column<T>['cell']): Column<T> {
  return { name, description: '', cell };
}

type Either = PersistentVolume | PersistentVolumeClaim;

const statusColumn = column<Either>('Status', ({ metadata, status }) =>
  metadata.deletionTimestamp ? 'Terminating' : (status?.phase ?? ''),
);
const classNameColumns = [
  column<Either>('StorageClass', classNameOf),
  column<Either>(
    'VolumeAttributesClass',
    ({ spec }) => spec.volumeAttributesClassName ?? '<unset>',
  ),
];
const modeColumn = {
  ...column<Either>('VolumeMode', ({ spec }) => spec.volumeMode ?? '<unset>'),
  priority: 1,
};

export const volumeColumns: readonly Column<PersistentVolume>[] = [
  nameColumn,
  column('Capacity', ({ spec }) => spec.capacity?.['storage'] ?? '0'),
  column('Access Modes', ({ spec }) => formatAccessModes(spec.accessModes)),
  column('Reclaim Policy', ({ spec }) => spec.persistentVolumeReclaimPolicy ?? ''),
  statusColumn,
  column('Claim', ({ spec: { claimRef } }) =>
    claimRef ? `${claimRef.namespace ?? ''}/${claimRef.name ?? ''}` : '',
  ),
  ...classNameColumns,
  column('Reason', ({ status }) => status?.reason ?? ''),
  ageColumn,
  modeColumn,
];

export const claimColumns: readonly Column<PersistentVolumeClaim>[] = [
  nameColumn,
  statusColumn,
  column('Volume', ({ spec }) => spec.volumeName ?? ''),
  column('Capacity', ({ spec, status }) =>
    spec.volumeName ? (status?.capacity?.['storage'] ?? '0') : '',
  ),
  column('Access Modes', ({ status }) => formatAccessModes(status?.accessModes)),
  ...classNameColumns,
  ageColumn,
  modeColumn,
];

export const classColumns: readonly Column<StorageClass>[] = [
  {
    ...nameColumn,
    cell: (one) => `${one.metadata.name}${isDefaultClass(one) ? ' (default)' : ''}`,
  },
  column('Provisioner', ({ provisioner = '' }) => provisioner),
  column('ReclaimPolicy', ({ reclaimPolicy = '' }) => reclaimPolicy),
  column('VolumeBindingMode', ({ volumeBindingMode = '' }) => volumeBindingMode),
  column('AllowVolumeExpansion', ({ allowVolumeExpansion = false }) => allowVolumeExpansion),
  ageColumn,
];
