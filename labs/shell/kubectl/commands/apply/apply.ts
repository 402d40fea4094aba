/*
 * `kubectl apply`. By default, object.ts computes a three-way patch from the
 * `last-applied-configuration` annotation. server-side.ts sends the whole manifest instead, and
 * migrate-managers.ts hands fields over when an object moves to server-side apply.
 */
import type { KubeObject } from '../../../../cluster/api/index.ts';
import { loadModule, type Task } from '../../../../cluster/kernel/index.ts';
import { machineOf, resolvePath } from '../../../../cluster/machine/index.ts';
import { applyToObject, type ApplyOutcome } from './object.ts';
import { printChange, readDryRun, usageFailure, type DryRun } from '../../objects/change.ts';
import { createFlags } from '../create/create.ts';
import { Failure, joinWithFiles } from '../../cli/failure.ts';
import { make, managerFlag, type Flag } from '../../cli/flags.ts';
import { readEachManifest } from '../../objects/manifest.ts';
import { formatOutput, listOf } from '../../printers/output.ts';
import { withChangeCause } from '../../objects/record.ts';
import type { Session } from '../../client/session.ts';
import type { Target } from '../../objects/target.ts';

export const applyFlags: readonly Flag[] = [
  ...createFlags.filter(({ name }) => !['field-manager', 'raw', 'save-config'].includes(name)),
  managerFlag('kubectl-client-side-apply'),
  make.bool('server-side'),
  make.bool('force-conflicts'),
  make.bool('force'),
  { ...make.bool('overwrite'), initial: 'true' },
  { ...make.bool('openapi-patch'), initial: 'true' },
  make.text('kustomize', '', 'k'),
  make.text('subresource'),
];

/**
 * `kubectl apply`: creates objects, or updates them to match their manifests. Pruning and
 * kustomizations aren't modelled.
 *
 * Source: kubectl pkg/cmd/apply/apply.go
 */
export function* apply(session: Session): Task<number | Failure> {
  const dryRun = yield* readDryRun(session);
  if (dryRun instanceof Failure) return dryRun;
  const wrong = checkFlags(session, dryRun);
  if (wrong) return wrong;
  const read = yield* readEachManifest(session, 'apply');
  if (read instanceof Failure) return read;
  const { targets } = read;
  if (targets.length + read.failures.length === 0) return new Failure('no objects passed to apply');
  const isPrinted = !['', 'name'].includes(session.text('output'));
  const failures: Failure[] = [];
  const objects: KubeObject[] = [];
  for (const target of targets) {
    const object = withChangeCause(session, target.object!);
    const applied = yield* applyOne(session, { ...target, object }, dryRun);
    if (applied instanceof Failure) {
      failures.push(applied);
      continue;
    }
    objects.push(applied.object);
    if (applied.object.metadata.deletionTimestamp !== undefined) {
      const what = `resource ${target.name} which is currently being deleted`;
      yield* session.process.warn(`Warning: Detected changes to ${what}.\n`);
    }
    if (isPrinted) continue;
    const code = yield* printChange(session, applied.object, applied.operation, dryRun);
    if (code instanceof Failure) return code;
  }
  const failed = joinWithFiles(read.failures, failures, true);
  if (failed || !isPrinted) return failed ?? 0;
  const text = formatOutput(session, objects.length === 1 ? objects[0]! : listOf(objects));
  if (text instanceof Failure) return text;
  yield* session.process.print(text ?? '');
  return 0;
}

function* applyOne(session: Session, target: Target, dryRun: DryRun): Task<ApplyOutcome | Failure> {
  if (!session.isOn('server-side')) return yield* applyToObject(session, target, dryRun);
  const { applyOnServer } = yield* loadModule('kubectl-server-side');
  return yield* applyOnServer(session, target, dryRun);
}

function checkFlags(session: Session, dryRun: DryRun): Failure | undefined {
  if (session.args.length > 0) {
    return usageFailure('apply', `Unexpected args: [${session.args.join(' ')}]`);
  }
  if (session.isGiven('kustomize')) return refuseKustomize(session);
  if (session.list('filename').length === 0) {
    return new Failure('must specify one of -f and -k');
  }
  const isOnServer = session.isOn('server-side');
  if (session.isOn('force-conflicts') && !isOnServer) {
    return new Failure('--force-conflicts only works with --server-side');
  }
  if (dryRun === 'client' && isOnServer) {
    const instead = '(did you mean --dry-run=server instead?)';
    return new Failure(`--dry-run=client doesn't work with --server-side ${instead}`);
  }
  if (session.isOn('force') && isOnServer) {
    return new Failure('--force cannot be used with --server-side');
  }
  if (session.isOn('force') && dryRun === 'server') {
    return new Failure('--dry-run=server cannot be used with --force');
  }
  if (session.isGiven('subresource') && !isOnServer) {
    return new Failure('--subresource can only be specified for --server-side');
  }
  return undefined;
}

function refuseKustomize(session: Session): Failure {
  const name = session.text('kustomize');
  const path = resolvePath(session.process.cwd, name);
  if (machineOf(session.process).files.isDirectory(path)) {
    return new Failure('kustomize is not part of this lab');
  }
  const why = `evalsymlink failure on '${name}' : lstat ${path}: no such file or directory`;
  return new Failure(`must build at directory: not a valid directory: ${why}`);
}
