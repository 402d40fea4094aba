// Rules for the CSI kinds, which CSI drivers and their sidecars use on a real cluster.
import { required } from '../field-error.ts';
import { nameColumn } from '../kinds/column-table.ts';
import {
  column,
  countColumn,
  defineRules,
  expandPath,
  fieldColumn,
  flagColumn,
  read,
} from './paths.ts';

const noGeneration = { hasGeneration: false };

export const csiDriverRules = defineRules({
  columns: [
    flagColumn('AttachRequired', 'spec.attachRequired'),
    flagColumn('PodInfoOnMount', 'spec.podInfoOnMount'),
    flagColumn('StorageCapacity', 'spec.storageCapacity'),
    column('TokenRequests', (driver) => {
      const audiences = expandPath(driver, 'spec.tokenRequests[].audience');
      return audiences.map((at) => read(driver, at)).join(',') || '<unset>';
    }),
    flagColumn('RequiresRepublish', 'spec.requiresRepublish'),
    fieldColumn('Modes', 'spec.volumeLifecycleModes'),
  ],
  defaults: {
    'spec.attachRequired': true,
    'spec.podInfoOnMount': false,
    'spec.storageCapacity': false,
    'spec.requiresRepublish': false,
    'spec.seLinuxMount': false,
    'spec.fsGroupPolicy': 'ReadWriteOnceWithFSType',
    'spec.volumeLifecycleModes': ['Persistent'],
  },
  words: {
    'spec.fsGroupPolicy': ['File', 'None', 'ReadWriteOnceWithFSType'],
    'spec.volumeLifecycleModes[]': ['Persistent', 'Ephemeral'],
  },
});

export const csiNodeRules = defineRules(
  {
    columns: [countColumn('Drivers', 'spec.drivers')],
    required: ['spec.drivers[].name', 'spec.drivers[].nodeID'],
  },
  noGeneration,
);

export const storageCapacityRules = defineRules(
  { required: ['storageClassName'] },
  {
    ...noGeneration,
    columns: [
      nameColumn,
      fieldColumn('StorageClassName', 'storageClassName'),
      fieldColumn('Capacity', 'capacity', '<unset>'),
    ],
  },
);

export const volumeAttachmentRules = defineRules(
  {
    columns: [
      fieldColumn('Attacher', 'spec.attacher'),
      fieldColumn('PV', 'spec.source.persistentVolumeName', ''),
      fieldColumn('Node', 'spec.nodeName'),
      flagColumn('Attached', 'status.attached'),
    ],
    required: ['spec.attacher', 'spec.source', 'spec.nodeName'],
  },
  noGeneration,
);

export const volumeAttributesClassRules = defineRules(
  {
    columns: [fieldColumn('DriverName', 'driverName')],
    required: ['driverName'],
    validate: (object) =>
      Object.keys(read<object>(object, 'parameters') ?? {}).length > 0
        ? []
        : [required('parameters', 'must contain at least one key/value pair')],
  },
  noGeneration,
);
