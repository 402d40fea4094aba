import {
  copyOf,
  isSame,
  type Container,
  type JsonFields,
  type KubeObject,
  type PodSpec,
  type PodTemplate,
} from '../../../../cluster/api/index.ts';
import { createTwoWayPatch } from '../../../../cluster/api/strategic-diff.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import { printChange, readDryRun, writeQuery } from '../../objects/change.ts';
import { Failure, joinFailures } from '../../cli/failure.ts';
import { findObjects, type FoundObject } from '../../objects/find-objects.ts';
import {
  dryRunFlag,
  fileFlags,
  make,
  managerFlag,
  printFlags,
  type Flag,
} from '../../cli/flags.ts';
import { withChangeCause } from '../../objects/record.ts';
import type { Session } from '../../client/session.ts';
import { targetPath } from '../../objects/target.ts';
import { matchesPattern } from '../../../bash/pattern-match.ts';

export const commonFlags: readonly Flag[] = [
  ...printFlags,
  ...fileFlags,
  make.text('selector', '', 'l'),
  dryRunFlag,
  managerFlag('kubectl-set'),
  make.bool('all'),
];

export const containersFlag: Flag = make.text('containers', '*', 'c');

/** An object and a mutable copy of it. Commands edit `containers`, which belong to the copy. */
export interface ObjectDraft extends FoundObject {
  readonly copy: KubeObject;
  readonly containers: readonly Container[];
}

/**
 * Fetches the objects from the `named` arguments or `-f`. Fails if one is missing or has no
 * containers.
 */
export function* findDrafts(
  session: Session,
  named: readonly string[],
): Task<readonly ObjectDraft[] | Failure> {
  if (named.length + session.list('filename').length === 0) {
    return new Failure(
      'one or more resources must be specified as <resource> <name> or <resource>/<name>',
    );
  }
  const client = yield* session.client();
  if (client instanceof Failure) return client;
  const chosen = yield* findObjects(session, client, named);
  if (chosen instanceof Failure) return chosen;
  const { failures, found } = chosen;
  const drafts: ObjectDraft[] = [];
  for (const one of found) {
    const copy = copyOf(one.object);
    const containers = containersOf(copy);
    if (containers.length > 0) drafts.push({ ...one, copy, containers });
    else {
      const why = 'the object is not a pod or does not have a pod template';
      failures.push(objectFailure(one, `${why}: *${one.target.resource.version}.${copy.kind}`));
    }
  }
  return joinFailures(failures) ?? drafts;
}

export function objectFailure({ target }: FoundObject, why: string): Failure {
  return new Failure(`error: ${target.resource.name}/${target.name} ${why}`);
}

/**
 * Patches the objects that changed, or all objects if `sendsUnchanged` is set. `done` is the text
 * to print after each object's name. `failed` goes before the server's message.
 */
export function* sendDrafts(
  session: Session,
  drafts: readonly ObjectDraft[],
  done: string,
  { failed = '', sendsUnchanged = false } = {},
): Task<number | Failure> {
  const dryRun = yield* readDryRun(session);
  if (dryRun instanceof Failure) return dryRun;
  const client = yield* session.client();
  if (client instanceof Failure) return client;
  const failures: Failure[] = [];
  for (const { copy, object, target } of drafts) {
    const wanted = withChangeCause(session, copy);
    if (!sendsUnchanged && isSame(object, wanted)) continue;
    const [before, after] = [object, wanted] as unknown[] as JsonFields[];
    const call = {
      body: createTwoWayPatch(object.kind, before!, after!),
      contentType: 'application/strategic-merge-patch+json',
      query: writeQuery(session, dryRun),
    };
    const changed =
      dryRun === 'client'
        ? wanted
        : yield* client.call<KubeObject>('PATCH', targetPath(target), call);
    const code =
      changed instanceof Failure ? changed : yield* printChange(session, changed, done, dryRun);
    if (!(code instanceof Failure)) continue;
    failures.push(failed && code === changed ? new Failure(`${failed} ${code.text}`) : code);
  }
  return joinFailures(failures) ?? 0;
}

interface Holder extends Partial<PodSpec> {
  readonly template?: PodTemplate;
  readonly jobTemplate?: { readonly spec: Holder };
}

/** The spec of a pod, or of a workload's pod template. */
export function podSpecOf({ spec = {} }: KubeObject): Partial<PodSpec> {
  const holder = spec as Holder;
  const { template } = holder.jobTemplate?.spec ?? holder;
  return template?.spec ?? holder;
}

function containersOf(object: KubeObject): Container[] {
  const { containers = [], initContainers = [] } = podSpecOf(object);
  return [...containers, ...initContainers];
}

/** The containers that match `-c`, in which `*` is a wildcard. */
export function chooseContainers(session: Session, { containers }: ObjectDraft): Container[] {
  const pattern = session.text('containers').replace(/[^\w*]/g, '\\$&');
  return containers.filter(({ name }) => matchesPattern(name, pattern));
}
