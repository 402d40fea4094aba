import type { KubeObject } from '../../../cluster/api/index.ts';
import type { Task } from '../../../cluster/kernel/index.ts';
import type { Client } from '../client/client.ts';
import { Failure } from '../cli/failure.ts';
import { fetchObjects } from '../commands/get/get.ts';
import { readEachManifest } from './manifest.ts';
import type { Session } from '../client/session.ts';
import { readTargets, type Target } from './target.ts';

export interface FoundObject {
  readonly target: Target & { readonly name: string };
  readonly object: KubeObject;
}

/**
 * Fetches the objects that a command targets, by name, by selector or from `-f` files. Fails
 * outright if the arguments are invalid.
 *
 * @returns the objects found, and a failure for each one that couldn't be fetched
 */
export function* findObjects(
  session: Session,
  client: Client,
  words: readonly string[],
): Task<{ readonly found: readonly FoundObject[]; readonly failures: Failure[] } | Failure> {
  const read = yield* words.length > 0
    ? readTargets(session, words)
    : readEachManifest(session, 'get');
  if (read instanceof Failure) return read;
  const targets = 'targets' in read ? read.targets : read;
  const isSelecting = ['selector', 'field-selector', 'all'].some((name) => session.isGiven(name));
  if (!isSelecting && targets.some(({ name }) => name === undefined)) {
    return new Failure('resource(s) were provided, but no name was specified');
  }
  const found: FoundObject[] = [];
  const failures: Failure[] = 'failures' in read ? [...read.failures] : [];
  for (const target of targets) {
    const objects = yield* fetchObjects(session, client, target);
    if (objects instanceof Failure) failures.push(objects);
    else found.push(...objects.map((object) => ({ object, target: place(target, object) })));
  }
  return { found, failures };
}

function place(target: Target, { metadata }: KubeObject): FoundObject['target'] {
  const { name = '', namespace = '' } = metadata;
  return { ...target, name, namespace: target.resource.isNamespaced ? namespace : '' };
}
