/*
 * `kubectl edit` fetches an object, opens it in the editor that `KUBE_EDITOR` or `EDITOR` names,
 * and sends the changes as a patch. If the edit is rejected, results.ts explains why in a comment,
 * and the file is reopened.
 */
import { isSame, type JsonFields, type KubeObject } from '../../../../cluster/api/index.ts';
import { createTwoWayPatch } from '../../../../cluster/api/strategic-diff.ts';
import { parseDocuments } from '../../../../cluster/encoding/yaml/yaml.ts';
import type { Task } from '../../../../cluster/kernel/index.ts';
import { machineOf } from '../../../../cluster/machine/index.ts';
import { printChange, writeQuery } from '../../objects/change.ts';
import type { Client } from '../../client/client.ts';
import { withLastApplied } from '../create/create.ts';
import {
  EditResults,
  headerOf,
  isSameIgnoringComments,
  stripComments,
  stripHeader,
} from './results.ts';
import { Failure, joinFailures } from '../../cli/failure.ts';
import { findObjects, type FoundObject } from '../../objects/find-objects.ts';
import {
  fileFlags,
  make,
  managerFlag,
  printFlags,
  validateFlag,
  type Flag,
} from '../../cli/flags.ts';
import { isMap } from '../../objects/json-map.ts';
import { launchEditor } from './launch-editor.ts';
import { listOf, withoutManagedFields } from '../../printers/output.ts';
import { recordFlag, withChangeCause } from '../../objects/record.ts';
import { patchTypeOf } from '../../objects/patch-type.ts';
import type { Session } from '../../client/session.ts';
import { targetPath } from '../../objects/target.ts';
import { formatYaml } from '../../printers/yaml.ts';

export const editFlags: readonly Flag[] = [
  ...printFlags,
  ...fileFlags,
  validateFlag,
  managerFlag('kubectl-edit'),
  make.text('subresource'),
  make.bool('save-config'),
  make.bool('output-patch'),
  recordFlag,
];

const CANCELLED = 'Edit cancelled, no valid changes were saved.';

/**
 * `kubectl edit`: opens an object in an editor and sends the changes. The lab only edits YAML.
 *
 * Source: kubectl pkg/cmd/util/editor/editoptions.go `Run`, in its normal mode
 */
export function* edit(session: Session): Task<number | Failure> {
  const { env, process } = session;
  const client = yield* session.client();
  if (client instanceof Failure) return client;
  const chosen = yield* findObjects(session, client, session.args);
  if (chosen instanceof Failure) return chosen;
  const failed = joinFailures(chosen.failures);
  if (failed) return failed;
  const found = chosen.found.map((one) => ({
    ...one,
    object: withoutManagedFields(one.object) as KubeObject,
  }));
  if (found.length === 0) return new Failure('edit cancelled, no objects found');
  const { files } = machineOf(process);
  const whole = found.length === 1 ? found[0]!.object : listOf(found.map(({ object }) => object));
  const original = formatYaml(whole);
  let results = new EditResults();
  let edited: string | undefined;
  for (;;) {
    const shown =
      headerOf(results.reasons) + (edited === undefined ? original : stripHeader(edited));
    const saved = yield* launchEditor(process, env, shown);
    if (saved instanceof Failure) return yield* keepFile(session, saved, results.path);
    const { path, text } = saved;
    if (edited !== undefined && isSameIgnoringComments(edited, text)) {
      return yield* keepFile(session, new Failure(CANCELLED), path);
    }
    if (results.path !== undefined) files.remove(results.path);
    const unchanged = isSameIgnoringComments(original, text);
    if (unchanged || stripComments(text).trim() === '') {
      files.remove(path);
      const why = unchanged ? 'no changes made.' : 'saved file was empty.';
      yield* process.warn(`Edit cancelled, ${why}\n`);
      return 0;
    }
    edited = text;
    results = new EditResults(path);
    const { fault, values } = parseDocuments(text);
    if (fault !== undefined) {
      results.addSyntaxError(`error parsing edited-file: ${fault}`);
      continue;
    }
    const patched = yield* patchAll(session, client, found, itemsOf(values), results);
    if (patched instanceof Failure) return yield* keepFile(session, patched, path);
    const advice = results.advice;
    if (advice !== undefined) {
      yield* process.warn(advice);
      return 1;
    }
    if (results.reasons.length > 0) continue;
    files.remove(path);
    return 0;
  }
}

function* keepFile({ process }: Session, failed: Failure, path: string | undefined): Task<Failure> {
  if (path !== undefined && machineOf(process).files.isFile(path)) {
    yield* process.warn(`A copy of your changes has been stored to "${path}"\n`);
  }
  return failed;
}

function itemsOf(values: readonly unknown[]): readonly KubeObject[] {
  return values.flatMap((value) => {
    const isList = isMap(value) && value['kind'] === 'List' && Array.isArray(value['items']);
    return (isList ? value['items'] : [value]) as KubeObject[];
  });
}

function* patchAll(
  session: Session,
  client: Client,
  found: readonly FoundObject[],
  edited: readonly KubeObject[],
  results: EditResults,
): Task<Failure | undefined> {
  for (const object of edited) {
    const before = found.find((one) => one.object.metadata.uid === object.metadata?.uid);
    if (before === undefined) return new Failure('no original object found for the edited one');
    const failed = yield* patchOne(session, client, before, object, results);
    if (failed) return failed;
  }
  return undefined;
}

function* patchOne(
  session: Session,
  client: Client,
  { object: before, target }: FoundObject,
  edited: KubeObject,
  results: EditResults,
): Task<Failure | undefined> {
  const after = withChangeCause(session, withLastApplied(session, edited));
  if (isSame(before, after)) {
    const code = yield* printChange(session, before, 'skipped', 'none');
    return code instanceof Failure ? code : undefined;
  }
  const isIt =
    after.apiVersion === before.apiVersion &&
    after.kind === before.kind &&
    after.metadata.name === before.metadata.name;
  if (!isIt) return new Failure('At least one of apiVersion, kind and name was changed');
  const { group, name } = target.resource;
  const { type, contentType } = patchTypeOf(target.resource);
  const [old, next] = [before, after] as unknown[] as JsonFields[];
  const patch = createTwoWayPatch(type, old!, next!);
  if (session.isOn('output-patch')) {
    yield* session.process.print(`Patch: ${JSON.stringify(patch)}\n`);
  }
  const below = session.text('subresource');
  const path = targetPath(target) + (below === '' ? '' : `/${below}`);
  const call = { query: writeQuery(session, 'none'), body: patch, contentType };
  const patched = yield* client.call<KubeObject>('PATCH', path, call);
  if (patched instanceof Failure) {
    const of = `${name}${group === '' ? '' : `.${group}`} "${target.name}"`;
    yield* session.process.warn(`${results.addFailure(patched, of)}\n`);
    return undefined;
  }
  const code = yield* printChange(session, patched, 'edited', 'none');
  return code instanceof Failure ? code : undefined;
}
