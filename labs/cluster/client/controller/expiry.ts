import { isStatus, type Kind, type KubeObject } from '../../api/index.ts';
import { after, never, SECOND, select, Condition, type Task } from '../../kernel/index.ts';
import { wallSeconds } from '../../net/tls/tls.ts';
import { isFailure, ResourceClient } from '../rest/resource.ts';
import type { ControllerContext } from './context.ts';

const RETRY_SECONDS = 5;

/**
 * Deletes each object of a kind when it expires, even if the simulated date jumps ahead.
 * `expiresAt` returns Unix seconds, or Infinity to keep the object.
 */
export function* deleteWhenExpired<T extends KubeObject>(
  { client, informers, process }: ControllerContext,
  kind: Kind<T>,
  expiresAt: (object: T) => number,
): Task<never> {
  const informer = informers.of(kind);
  const changed = new Condition();
  let isStale = false;
  const notice = (object: T): void => {
    if (expiresAt(object) === Infinity) return;
    isStale = true;
    changed.notify();
  };
  informer.onEvent({ onAdd: notice, onUpdate: (_old, object) => notice(object) });
  for (;;) {
    isStale = false;
    let next = Infinity;
    for (const object of informer.lister.list()) {
      const { name = '', namespace, uid, deletionTimestamp } = object.metadata;
      const at = deletionTimestamp ? Infinity : expiresAt(object);
      if (at > wallSeconds(process)) {
        next = Math.min(next, at);
        continue;
      }
      const objects = new ResourceClient(client, kind, namespace);
      const result = yield* objects.delete(name, { preconditions: { uid } });
      const isGone = !isFailure(result) || (isStatus(result) && result.code === 404);
      if (!isGone) next = Math.min(next, wallSeconds(process) + RETRY_SECONDS);
    }
    if (isStale) continue;
    const due = next === Infinity ? never : after(Math.ceil(next - wallSeconds(process)) * SECOND);
    yield* select({ due, changed: changed.changed, jumped: process.kernel.calendar.jumped });
  }
}
