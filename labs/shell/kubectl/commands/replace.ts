import type { KubeObject } from '../../../cluster/api/index.ts';
import { MINUTE, type Task } from '../../../cluster/kernel/index.ts';
import {
  printChange,
  readDryRun,
  usageFailure,
  writeQuery,
  type DryRun,
} from '../objects/change.ts';
import type { Client } from '../client/client.ts';
import { createFlags, postObject, withLastApplied, withSource } from './create/create.ts';
import { deleteFlags, deleteOne, readCascade } from './delete.ts';
import { Failure, joinWithFiles } from '../cli/failure.ts';
import { make, managerFlag, parseDuration, type Flag } from '../cli/flags.ts';
import { readEachManifest, readSources } from '../objects/manifest.ts';
import { sendRaw } from '../client/raw-request.ts';
import type { Session } from '../client/session.ts';
import { targetPath, type Target } from '../objects/target.ts';
import { waitDeleted } from './wait/deleted.ts';

const changed = new Set(['field-manager']);

export const replaceFlags: readonly Flag[] = [
  ...createFlags.filter(({ name }) => !changed.has(name)),
  ...deleteFlags.filter(({ name }) => !createFlags.some((one) => one.name === name)),
  managerFlag('kubectl-replace'),
  make.text('subresource'),
];

/**
 * How long `--force` waits for the deletion by default. Source: kubectl pkg/cmd/replace/replace.go
 */
const DELETE_TIMEOUT_US = 5 * MINUTE;

export function* replace(session: Session): Task<number | Failure> {
  const dryRun = yield* readDryRun(session);
  if (dryRun instanceof Failure) return dryRun;
  const wrong = checkFlags(session, dryRun);
  if (wrong) return wrong;
  const client = yield* session.client();
  if (client instanceof Failure) return client;
  if (session.text('raw') !== '') return yield* replaceRaw(session, client);
  const read = yield* readEachManifest(session, 'create');
  if (read instanceof Failure) return read;
  const { targets } = read;
  if (targets.length + read.failures.length === 0) {
    return new Failure('no objects passed to replace');
  }
  if (session.isOn('force')) {
    const failed = yield* deleteExisting(session, client, targets);
    if (failed) return failed;
  }
  const failures: Failure[] = [];
  for (const target of targets) {
    const object = withLastApplied(session, target.object!);
    const made = session.isOn('force')
      ? yield* postObject(client, { ...target, object }, writeQuery(session, dryRun))
      : yield* putObject(session, client, { ...target, object }, dryRun);
    if (made instanceof Failure) {
      failures.push(made);
      continue;
    }
    const code = yield* printChange(session, made, 'replaced', dryRun);
    if (code instanceof Failure) return code;
  }
  return joinWithFiles(read.failures, failures) ?? 0;
}

function checkFlags(session: Session, dryRun: DryRun): Failure | undefined {
  if (session.args.length > 0) {
    return usageFailure('replace', `Unexpected args: [${session.args.join(' ')}]`);
  }
  const files = session.list('filename');
  if (files.length === 0) return new Failure('must specify one of -f and -k');
  const isForced = session.isOn('force');
  if (Number(session.text('grace-period')) >= 0 && !isForced) {
    return new Failure('--grace-period must have --force specified');
  }
  if (parseDuration(session.text('timeout')) !== 0 && !isForced) {
    return new Failure('--timeout must have --force specified');
  }
  if (isForced && dryRun !== 'none') {
    return new Failure('--dry-run can not be used when --force is set');
  }
  if (session.text('raw') !== '' && files.length !== 1) {
    return new Failure('--raw can only use a single local file or stdin');
  }
  return undefined;
}

function* replaceRaw(session: Session, client: Client): Task<number | Failure> {
  const sources = yield* readSources(session);
  if (sources instanceof Failure) return sources;
  return yield* sendRaw(session, client, 'PUT', { body: sources[0]!.text });
}

/**
 * Replaces an object. If the manifest has no `resourceVersion`, sends the live object's version, so
 * the update is unconditional.
 */
function* putObject(
  session: Session,
  client: Client,
  target: Target,
  dryRun: DryRun,
): Task<KubeObject | Failure> {
  const { name, object, source = '' } = target;
  if (dryRun === 'client') return object!;
  const explain = (failed: Failure): Failure => withSource(failed, 'replacing', source);
  if (name === undefined) return explain(new Failure('resource name may not be empty'));
  const below = session.text('subresource');
  const path = targetPath(target) + (below === '' ? '' : `/${below}`);
  let body = object!;
  if (body.metadata.resourceVersion === undefined) {
    const current = yield* client.get<KubeObject>(path);
    const { resourceVersion } = current instanceof Failure ? {} : current.metadata;
    body = { ...body, metadata: { ...body.metadata, ...(resourceVersion && { resourceVersion }) } };
  }
  const query = writeQuery(session, dryRun);
  const made = yield* client.call<KubeObject>('PUT', path, { query, body });
  return made instanceof Failure ? explain(made) : made;
}

/** `--force`: deletes the existing objects and waits until they are gone. */
function* deleteExisting(
  session: Session,
  client: Client,
  targets: readonly Target[],
): Task<Failure | undefined> {
  const policy = yield* readCascade(session);
  if (policy instanceof Failure) return policy;
  const grace = Number(session.text('grace-period')) || 1;
  for (const target of targets) {
    const uid = yield* deleteOne(session, client, target, { grace, policy, dryRun: 'none' });
    if (uid instanceof Failure && !uid.isNotFound) return uid;
    const limitUs = parseDuration(session.text('timeout')) || DELETE_TIMEOUT_US;
    const failed = yield* waitDeleted(session, client, target, undefined, limitUs);
    if (failed) return failed;
  }
  return undefined;
}
