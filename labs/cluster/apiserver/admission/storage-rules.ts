/* Source: plugin/pkg/admission/storage */
import {
  isStatus,
  storageClassKind,
  type PersistentVolumeClaim,
  type Status,
} from '../../api/index.ts';
import {
  CLAIM_PROTECTION,
  classNameOf,
  findDefaultClass,
  sizeOf,
  VOLUME_PROTECTION,
  wantsDefaultClass,
} from '../../api/volume-binding.ts';
import type { Task } from '../../kernel/index.ts';
import { deny, type Admission } from './plugin.ts';

type Verdict = Task<Status | undefined>;

export const plugins = {
  *DefaultStorageClass({ deadlineUs, object, operation, admissionContext }: Admission): Verdict {
    const claim = object as PersistentVolumeClaim;
    if (operation !== 'create' || !wantsDefaultClass(claim)) return undefined;
    const classes = yield* admissionContext.listUsed(storageClassKind, '', deadlineUs);
    if (isStatus(classes)) return classes;
    const name = findDefaultClass(classes)?.metadata.name;
    if (name) claim.spec.storageClassName = name;
    return undefined;
  },

  *StorageObjectInUseProtection({ kind, object: { metadata }, operation }: Admission): Verdict {
    const finalizer = kind.kind === 'PersistentVolume' ? VOLUME_PROTECTION : CLAIM_PROTECTION;
    if (operation === 'create' && !metadata.finalizers?.includes(finalizer)) {
      metadata.finalizers = [...(metadata.finalizers ?? []), finalizer];
    }
    return undefined;
  },

  *PersistentVolumeClaimResize(admission: Admission): Verdict {
    const { deadlineUs, operation, admissionContext } = admission;
    const claim = admission.object as PersistentVolumeClaim;
    const old = admission.old as PersistentVolumeClaim | undefined;
    if (operation !== 'update' || !old) return undefined;
    const growth = sizeOf(claim.spec.resources?.requests) - sizeOf(old.spec.resources?.requests);
    if (growth <= 0n) return undefined;
    const name = classNameOf(claim);
    const found = name
      ? yield* admissionContext.find(storageClassKind, '', name, deadlineUs)
      : undefined;
    if (isStatus(found)) return found;
    if (found?.allowVolumeExpansion) {
      admission.warnings.push('volume expansion is not modelled in this lab');
      return undefined;
    }
    return deny(
      admission,
      'only dynamically provisioned pvc can be resized and the storageclass that provisions the ' +
        'pvc must support resize',
    );
  },
};
