import { copyOf, type KubeObject } from '../../api/index.ts';

/** Restores the server-managed metadata, which clients can't change, from the stored object. */
export function keepSystemFields(draft: KubeObject, { metadata }: KubeObject): void {
  const { uid, creationTimestamp, generation, deletionTimestamp, resourceVersion } = metadata;
  const { deletionGracePeriodSeconds } = metadata;
  for (const [field, value] of Object.entries({
    ...{ uid, creationTimestamp, generation, deletionTimestamp },
    ...{ deletionGracePeriodSeconds, resourceVersion },
  })) {
    if (value === undefined) delete draft.metadata[field as keyof typeof metadata];
    else Object.assign(draft.metadata, { [field]: value });
  }
}

/** Deep-copies an object, but shares `managedFields`, which are replaced rather than mutated. */
export function mutableCopyOf(object: KubeObject): KubeObject {
  const { managedFields, ...metadata } = object.metadata;
  const copy = copyOf({ ...object, metadata }) as KubeObject;
  if (managedFields !== undefined) copy.metadata.managedFields = managedFields;
  return copy;
}
