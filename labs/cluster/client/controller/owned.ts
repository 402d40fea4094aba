import {
  asSelector,
  matchesLabels,
  selectorOf,
  type Kind,
  type KubeObject,
} from '../../api/index.ts';
import { objectKey } from '../informer/lister.ts';
import type { WatchContext } from './context.ts';
import { controllerOf, ownerKey } from './ownership.ts';
import type { Change, Watch } from './watch.ts';

/**
 * Maps an owned object to its owner's key, and counts it against the owner's expectations.
 *
 * Source: pkg/controller/replicaset/replica_set.go `addPod`, `updatePod`, `deletePod`
 */
export function watchOwned(kind: Kind, ownerKind: Kind, adopts: boolean): Watch {
  function keysFor({ type, object, old }: Change<KubeObject>, context: WatchContext): string[] {
    const owners = context.informers.of(ownerKind).lister;
    const { deletionTimestamp, labels, namespace, uid = '' } = object.metadata;
    // A terminating object counts as deleted: its grace period mustn't delay the replacement.
    const isDeleted = type === 'delete' || deletionTimestamp !== undefined;
    const key = ownerKey(object, ownerKind, owners);
    const oldKey = old && ownerKey(old, ownerKind, owners);
    const keys = oldKey === undefined || oldKey === key ? [] : [oldKey];
    if (key !== undefined) {
      if (isDeleted) context.expectations.sawDeletion(key, uid);
      else if (old === undefined) context.expectations.sawCreation(key);
      return [...keys, key];
    }
    if (!adopts || isDeleted || controllerOf(object)) return keys;
    const adopters = owners
      .list(namespace)
      .filter((owner) => matchesLabels(asSelector(selectorOf(owner)), labels));
    return [...keys, ...adopters.map(objectKey)];
  }
  return { kind, keysFor };
}
