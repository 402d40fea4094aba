import { copyOf, type KubeObject } from '../../../cluster/api/index.ts';
import type { Task } from '../../../cluster/kernel/index.ts';
import { printChange, readDryRun, writeQuery } from '../objects/change.ts';
import type { Client } from '../client/client.ts';
import { Failure, joinFailures } from '../cli/failure.ts';
import {
  dryRunFlag,
  fileFlags,
  make,
  managerFlag,
  printFlags,
  selectorFlags,
  type Flag,
} from '../cli/flags.ts';
import { findObjects } from '../objects/find-objects.ts';
import {
  checkPairs,
  readPairs,
  type MetadataField,
  type MetadataPairs,
} from '../objects/label-pairs.ts';
import { maybeRecord, recordFlag } from '../objects/record.ts';
import type { Session } from '../client/session.ts';
import { targetPath, type Target } from '../objects/target.ts';

const markFlags = (manager: string): readonly Flag[] => [
  ...printFlags,
  ...fileFlags,
  ...selectorFlags,
  dryRunFlag,
  managerFlag(manager),
  make.bool('overwrite'),
  make.bool('list'),
  make.bool('all'),
  make.text('resource-version'),
  recordFlag,
];
export const labelFlags = markFlags('kubectl-label');
export const annotateFlags = markFlags('kubectl-annotate');

export function label(session: Session): Task<number | Failure> {
  return mark(session, 'labels');
}

export function annotate(session: Session): Task<number | Failure> {
  return mark(session, 'annotations');
}

/** Source: kubectl pkg/cmd/label/label.go, pkg/cmd/annotate/annotate.go */
function* mark(session: Session, marks: MetadataField): Task<number | Failure> {
  const parts = readPairs(session.args, marks);
  if (parts instanceof Failure) return parts;
  const { pairs, resources } = parts;
  if (resources.length === 0 && session.list('filename').length === 0) {
    const why = 'one or more resources must be specified as <resource> <name> or <resource>/<name>';
    return new Failure(why);
  }
  if (pairs.set.size + pairs.removed.length === 0 && !session.isOn('list')) {
    const one = marks === 'labels' ? 'label' : 'annotation';
    return new Failure(`at least one ${one} update is required`);
  }
  const client = yield* session.client();
  if (client instanceof Failure) return client;
  const chosen = yield* findObjects(session, client, resources);
  if (chosen instanceof Failure) return chosen;
  const { failures, found } = chosen;
  for (const { object, target } of found) {
    const done = yield* markOne(session, client, target, object, pairs, marks);
    if (done instanceof Failure) failures.push(done);
  }
  return joinFailures(failures) ?? 0;
}

function* markOne(
  session: Session,
  client: Client,
  target: Target,
  object: KubeObject,
  pairs: MetadataPairs,
  marks: MetadataField,
): Task<number | Failure> {
  const { process } = session;
  const present = object.metadata[marks] ?? {};
  if (session.isOn('list')) {
    yield* process.print(
      Object.entries(present)
        .map(([key, at]) => `${key}=${at}\n`)
        .join(''),
    );
    return 0;
  }
  const refused = session.isOn('overwrite') ? undefined : checkPairs(present, pairs, marks);
  if (refused) return refused;
  const dryRun = yield* readDryRun(session);
  if (dryRun instanceof Failure) return dryRun;
  const patch: Record<string, string | null> = {};
  for (const [key, value] of pairs.set) if (present[key] !== value) patch[key] = value;
  const [added, missing] = [Object.keys(patch).length, [] as string[]];
  for (const key of pairs.removed) {
    if (key in present) patch[key] = null;
    else missing.push(key);
  }
  const removed = Object.keys(patch).length - added;
  if (marks === 'labels') {
    yield* process.print(missing.map((key) => `label "${key}" not found.\n`).join(''));
  }
  let changed = withMarks(object, marks, patch);
  if (added + removed > 0 && dryRun !== 'client') {
    const version = session.text('resource-version');
    const metadata = { [marks]: patch, ...(version !== '' && { resourceVersion: version }) };
    const contentType = 'application/merge-patch+json';
    const call = { query: writeQuery(session, dryRun), body: { metadata }, contentType };
    const answer = yield* client.call<KubeObject>('PATCH', targetPath(target), call);
    if (answer instanceof Failure) return answer;
    changed = answer;
  }
  changed = yield* maybeRecord(session, target, changed, dryRun);
  return yield* printChange(session, changed, operation(marks, added, removed), dryRun);
}

function operation(marks: MetadataField, added: number, removed: number): string {
  if (marks === 'annotations') return 'annotated';
  if (added > 0) return removed > 0 ? 'modified' : 'labeled';
  return removed > 0 ? 'unlabeled' : 'not labeled';
}

function withMarks(
  object: KubeObject,
  marks: MetadataField,
  patch: Readonly<Record<string, string | null>>,
): KubeObject {
  const copy = copyOf(object);
  const all: Record<string, string> = { ...copy.metadata[marks] };
  for (const [key, value] of Object.entries(patch)) {
    if (value === null) delete all[key];
    else all[key] = value;
  }
  copy.metadata[marks] = all;
  return copy;
}
