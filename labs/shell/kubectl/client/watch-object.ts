import { isStatus, type KubeObject, type WatchEvent } from '../../../cluster/api/index.ts';
import { after, select, type Task } from '../../../cluster/kernel/index.ts';
import type { Client } from './client.ts';
import { Failure } from '../cli/failure.ts';
import type { Session } from './session.ts';
import { targetPath, type Target } from '../objects/target.ts';

/**
 * Called with the object's current state and after each change, or with undefined if the object
 * doesn't exist. Returns true to stop watching.
 */
export type WatchCallback = (object: KubeObject | undefined) => boolean | Failure;

/**
 * Watches one object until the callback returns true. Fails on timeout, or if the list or watch
 * request is rejected.
 */
export function* watchObject(
  session: Session,
  client: Client,
  target: Target,
  limitUs: number,
  onObject: WatchCallback,
): Task<Failure | undefined> {
  let failed: Failure | undefined;
  const done = (result: Failure | undefined): void => {
    failed = result;
  };
  const watching = session.process.go(follow(client, target, onObject, done));
  const first = yield* select({ done: watching.done, late: after(limitUs) });
  if (first.which === 'done') return failed;
  watching.cancel();
  const what = `${target.resource.name}/${target.name}`;
  return new Failure(`timed out waiting for the condition on ${what}`);
}

interface List {
  readonly items: readonly KubeObject[];
  readonly metadata: { readonly resourceVersion?: string };
}

function* follow(
  client: Client,
  target: Target,
  onObject: WatchCallback,
  done: (failed: Failure | undefined) => void,
): Task<void> {
  const path = targetPath({ ...target, name: undefined });
  const only = { fieldSelector: `metadata.name=${target.name}` };
  for (;;) {
    const list = yield* client.get<List>(path, only);
    if (list instanceof Failure) return done(list);
    const firstResult = onObject(list.items[0]);
    if (firstResult !== false)
      return done(firstResult instanceof Failure ? firstResult : undefined);
    const resourceVersion = list.metadata.resourceVersion ?? '0';
    const next = yield* client.watch(path, { ...only, resourceVersion });
    if (next instanceof Failure) return done(next);
    for (let event = yield* next(); event !== undefined; event = yield* next()) {
      if (isStatus(event.object) || event.type === 'BOOKMARK') continue;
      const isEnough = onObject(event.type === 'DELETED' ? undefined : event.object);
      if (isEnough !== false) return done(isEnough instanceof Failure ? isEnough : undefined);
    }
  }
}

/**
 * Watches an object for changes since it was read. After an ERROR event, such as an expired
 * resource version, lists the object again and reports any change that the watch missed.
 *
 * Source: client-go tools/watch/until.go `UntilWithSync`
 */
export function* watchWithRelist(
  client: Client,
  path: string,
  object: KubeObject,
): Task<(() => Task<WatchEvent | Failure | undefined>) | Failure> {
  const collection = path.slice(0, path.lastIndexOf('/'));
  const only = { fieldSelector: `metadata.name=${object.metadata.name}` };
  const watchFrom = ({ resourceVersion = '' }: List['metadata']): ReturnType<Client['watch']> =>
    client.watch(collection, { ...only, resourceVersion });
  let known = object;
  let next = yield* watchFrom(known.metadata);
  if (next instanceof Failure) return next;
  return function* () {
    while (!(next instanceof Failure)) {
      const event = yield* next();
      if (event === undefined) return undefined;
      if (!isStatus(event.object)) {
        known = event.object;
        return event;
      }
      const list = yield* client.get<List>(collection, only);
      if (list instanceof Failure) return list;
      const [current] = list.items;
      if (current === undefined) return { type: 'DELETED', object: known };
      next = yield* watchFrom(list.metadata);
      if (current.metadata.resourceVersion === known.metadata.resourceVersion) continue;
      // The API server omits `apiVersion` and `kind` from list items, so restore them.
      known = { ...current, apiVersion: object.apiVersion, kind: object.kind };
      return { type: 'MODIFIED', object: known };
    }
    return next;
  };
}
