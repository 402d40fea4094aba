import {
  isSame,
  isStatus,
  type CustomResourceDefinition,
  type KubeObject,
} from '../../api/index.ts';
import { formatRfc3339, type Process, type Task } from '../../kernel/index.ts';
import { internalContext } from '../housekeeping/housekeeping.ts';
import type { Registry } from '../registry/registry.ts';
import { CLEANUP_FINALIZER } from './definition-kind.ts';
import { statusOf } from './status.ts';

/** Updates a CRD's status if it's out of date. Returns false if the caller should retry. */
export function* syncStatus(
  process: Process,
  definitions: Registry,
  crd: CustomResourceDefinition,
): Task<boolean> {
  const withStatus = (current: KubeObject): KubeObject => {
    const all = [...definitions.cache.under('')] as CustomResourceDefinition[];
    const now = formatRfc3339(process.wallUs);
    return { ...current, status: statusOf(current as CustomResourceDefinition, all, now) };
  };
  if (isSame(withStatus(crd).status, crd.status)) return true;
  const name = crd.metadata.name!;
  const result = yield* definitions.update(
    '',
    name,
    'status',
    withStatus,
    internalContext(process),
  );
  if (isStatus(result)) return result.code === 404;
  // Wait for the cache to see this write, because the next CRD's names are checked against the
  // cache.
  yield* definitions.cache.waitFresh(Number(result.metadata.resourceVersion));
  return true;
}

/**
 * Deletes a terminating CRD's objects, then removes its finalizer. Returns false while any remain.
 */
export function* finalize(
  process: Process,
  definitions: Registry,
  objects: Registry | undefined,
  { metadata: { name = '', uid } }: CustomResourceDefinition,
): Task<boolean> {
  if (objects && !(yield* deleteAll(process, objects))) return false;
  const release = (current: KubeObject): KubeObject => {
    if (current.metadata.uid !== uid) return current;
    const finalizers = (current.metadata.finalizers ?? []).filter(
      (one) => one !== CLEANUP_FINALIZER,
    );
    return { ...current, metadata: { ...current.metadata, finalizers } };
  };
  const result = yield* definitions.rewrite('', name, release, internalContext(process));
  return !isStatus(result) || result.code === 404;
}

function* deleteAll(process: Process, objects: Registry): Task<boolean> {
  const list = () =>
    objects.storage.list(objects.key('', ''), {}, internalContext(process).deadlineUs);
  const before = yield* list();
  if (isStatus(before)) return false;
  for (const { object } of before.items) {
    const { namespace = '', name = '', deletionTimestamp } = object.metadata;
    if (!deletionTimestamp) yield* objects.delete(namespace, name, {}, internalContext(process));
  }
  const after = yield* list();
  return !isStatus(after) && after.items.length === 0;
}
