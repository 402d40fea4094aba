import type { KubeObject } from '../../../../cluster/api/index.ts';
import { HOUR, type Task } from '../../../../cluster/kernel/index.ts';
import type { Client } from '../../client/client.ts';
import { Failure } from '../../cli/failure.ts';
import { parseDuration } from '../../cli/flags.ts';
import type { Session } from '../../client/session.ts';
import { targetPath, type Target } from '../../objects/target.ts';
import { watchObject } from '../../client/watch-object.ts';

/**
 * The timeout used for `kubectl delete --timeout=0s`, and for `kubectl wait` with a negative
 * timeout.
 */
export const MAX_TIMEOUT_US = 168 * HOUR;

/**
 * Waits until an object is deleted, or replaced by one with a different UID.
 *
 * Source: kubectl pkg/cmd/wait/delete.go `IsDeleted`
 */
export function* waitDeleted(
  session: Session,
  client: Client,
  target: Target,
  uid: string | undefined,
  limitUs = parseDuration(session.text('timeout')) || MAX_TIMEOUT_US,
): Task<Failure | undefined> {
  const found = yield* client.get<KubeObject>(targetPath(target));
  if (found instanceof Failure) return found.isNotFound ? undefined : found;
  const isGone = (object: KubeObject | undefined): boolean => {
    return object === undefined || (uid !== undefined && object.metadata.uid !== uid);
  };
  if (isGone(found)) return undefined;
  return yield* watchObject(session, client, target, limitUs, isGone);
}
