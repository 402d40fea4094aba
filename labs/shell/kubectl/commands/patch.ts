import { isSame, type KubeObject } from '../../../cluster/api/index.ts';
import { parseOneYaml } from '../../../cluster/encoding/yaml/yaml.ts';
import type { Task } from '../../../cluster/kernel/index.ts';
import { machineOf, resolvePath } from '../../../cluster/machine/index.ts';
import { printChange, readDryRun, writeQuery, type DryRun } from '../objects/change.ts';
import { Failure, joinFailures } from '../cli/failure.ts';
import { findObjects, type FoundObject } from '../objects/find-objects.ts';
import { dryRunFlag, fileFlags, make, managerFlag, printFlags, type Flag } from '../cli/flags.ts';
import { patchLocally, patchTypes, type PatchType } from '../objects/local-patch.ts';
import { readManifests } from '../objects/manifest.ts';
import { maybeRecord, recordFlag } from '../objects/record.ts';
import type { Session } from '../client/session.ts';
import { targetPath } from '../objects/target.ts';

export const patchFlags: readonly Flag[] = [
  ...printFlags,
  ...fileFlags,
  dryRunFlag,
  managerFlag('kubectl-patch'),
  make.text('patch', '', 'p'),
  make.text('patch-file'),
  make.text('type', 'strategic'),
  make.text('subresource'),
  make.bool('local'),
  recordFlag,
];

/** Source: kubectl pkg/cmd/patch/patch.go */
export function* patch(session: Session): Task<number | Failure> {
  const dryRun = yield* readDryRun(session);
  if (dryRun instanceof Failure) return dryRun;
  const wrong = checkFlags(session, dryRun);
  if (wrong) return wrong;
  const body = readPatch(session);
  if (body instanceof Failure) return body;
  const chosen = yield* choose(session);
  if (chosen instanceof Failure) return chosen;
  const { failures, found } = chosen;
  for (const one of found) {
    const isLocal = session.isOn('local') || dryRun === 'client';
    const patched = isLocal
      ? patchLocally(one.object, typeOf(session), body)
      : yield* patchThere(session, one, body, dryRun);
    if (patched instanceof Failure) {
      failures.push(patched);
      continue;
    }
    const operation = isSame(patched, one.object) ? 'patched (no change)' : 'patched';
    const noted = isLocal ? patched : yield* maybeRecord(session, one.target, patched, dryRun);
    const code = yield* printChange(session, noted, operation, dryRun);
    if (code instanceof Failure) return code;
  }
  if (found.length + failures.length === 0) return new Failure('no objects passed to patch');
  return joinFailures(failures) ?? 0;
}

function checkFlags(session: Session, dryRun: DryRun): Failure | undefined {
  const given = ['patch', 'patch-file'].filter((name) => session.text(name) !== '');
  if (given.length > 1) {
    return new Failure('cannot specify --patch and --patch-file together');
  }
  if (given.length === 0) {
    const why = 'must specify --patch or --patch-file containing the contents of the patch';
    return new Failure(why);
  }
  if (session.isOn('local') && session.args.length > 0) {
    return new Failure('cannot specify --local and server resources');
  }
  if (session.isOn('local') && dryRun === 'server') {
    const instead = 'did you mean --dry-run=client?';
    return new Failure(`cannot specify --local and --dry-run=server - ${instead}`);
  }
  const type = session.text('type');
  if (type === '' || patchTypes.includes(type.toLowerCase() as PatchType)) return undefined;
  return new Failure(
    `--type must be one of [${patchTypes.join(' ')}], not ${JSON.stringify(type)}`,
  );
}

function typeOf(session: Session): PatchType {
  return (session.text('type').toLowerCase() || 'strategic') as PatchType;
}

/** A patch may be JSON or YAML. Text that starts with a brace is sent to the server unchanged. */
function readPatch(session: Session): string | Failure {
  const file = session.text('patch-file');
  let text: string | undefined = session.text('patch');
  if (file !== '') {
    text = machineOf(session.process).files.read(resolvePath(session.process.cwd, file));
    if (text === undefined) {
      return new Failure(`unable to read patch file: open ${file}: no such file or directory`);
    }
  }
  if (text.trimStart().startsWith('{')) return text;
  const document = parseOneYaml(text);
  if (typeof document !== 'string') return JSON.stringify(document.value);
  return new Failure(`unable to parse ${JSON.stringify(session.text('patch'))}: ${document}`);
}

function* choose(
  session: Session,
): Task<{ readonly found: readonly FoundObject[]; readonly failures: Failure[] } | Failure> {
  if (!session.isOn('local')) {
    const client = yield* session.client();
    if (client instanceof Failure) return client;
    return yield* findObjects(session, client, session.args);
  }
  const targets = yield* readManifests(session, 'get');
  if (targets instanceof Failure) return targets;
  const found = targets.map((target) => ({
    target: { ...target, name: target.name ?? '' },
    object: target.object!,
  }));
  return { found, failures: [] };
}

function* patchThere(
  session: Session,
  { target }: FoundObject,
  body: string,
  dryRun: DryRun,
): Task<KubeObject | Failure> {
  const client = yield* session.client();
  if (client instanceof Failure) return client;
  const type = typeOf(session);
  const contentType = `application/${type === 'strategic' ? 'strategic-merge' : type}-patch+json`;
  const below = session.text('subresource');
  const path = targetPath(target) + (below === '' ? '' : `/${below}`);
  const call = { query: writeQuery(session, dryRun), body, contentType };
  const patched = yield* client.call<KubeObject>('PATCH', path, call);
  if (!(patched instanceof Failure) || patched.status?.code !== 415) return patched;
  const { group, version, kind } = target.resource;
  const what = `${contentType} is not supported by ${group}/${version}, Kind=${kind}`;
  return new Failure(`${what}: ${patched.status.message}`);
}
