import {
  isStatus,
  qualifiedResourceOf,
  usageMarkerKind,
  type Kind,
  type KubeObject,
} from '../../api/index.ts';
import type { CacheOf } from '../authorization/index.ts';
import { storageKey, type Storage } from '../storage/storage.ts';
import type { AdmissionContext } from './plugin.ts';

/** Lets admission plugins read and write on-demand kinds, whose watch cache may not be running. */
export function onDemandAccess(
  storage: Storage,
  cacheOf: CacheOf,
): Pick<AdmissionContext, 'listUsed' | 'writeStatus'> {
  return {
    *listUsed<T extends KubeObject>(kind: Kind<T>, namespace: string, deadlineUs: number) {
      const mark = storageKey(usageMarkerKind, '', qualifiedResourceOf(kind));
      if (!cacheOf(usageMarkerKind).get(mark)) return [];
      const list = yield* storage.list(storageKey(kind, namespace, ''), {}, deadlineUs);
      return isStatus(list) ? list : list.items.map(({ object }) => object as T);
    },
    *writeStatus(kind, object, deadlineUs) {
      const { namespace = '', name = '', resourceVersion } = object.metadata;
      const key = storageKey(kind, namespace, name);
      const stored = yield* storage.update(key, object, Number(resourceVersion), deadlineUs);
      return stored === undefined || isStatus(stored) ? stored : stored.object;
    },
  };
}
