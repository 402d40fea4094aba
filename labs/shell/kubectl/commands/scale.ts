import type { Scale } from '../../../cluster/api/index.ts';
import type { Task } from '../../../cluster/kernel/index.ts';
import { printChange, readDryRun, usageFailure } from '../objects/change.ts';
import { Failure, joinFailures } from '../cli/failure.ts';
import { dryRunFlag, fileFlags, make, printFlags, selectorFlags, type Flag } from '../cli/flags.ts';
import { fetchObjects } from './get/get.ts';
import { readManifests } from '../objects/manifest.ts';
import { maybeRecord, recordFlag } from '../objects/record.ts';
import type { Session } from '../client/session.ts';
import { readTargets, targetPath } from '../objects/target.ts';

export const scaleFlags: readonly Flag[] = [
  ...printFlags,
  ...fileFlags,
  ...selectorFlags,
  dryRunFlag,
  make.count('replicas', '0'),
  make.count('current-replicas', '-1'),
  make.text('resource-version'),
  make.bool('all'),
  make.span('timeout', '0s'),
  recordFlag,
];

/** Source: kubectl pkg/cmd/scale/scale.go, pkg/scale/scale.go */
export function* scale(session: Session): Task<number | Failure> {
  if (!session.isGiven('replicas')) return new Failure('required flag(s) "replicas" not set');
  const replicas = Number(session.text('replicas'));
  if (replicas < 0) {
    return new Failure(
      'The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0',
    );
  }
  if (session.args.length === 0 && session.list('filename').length === 0) {
    return usageFailure('scale', 'one or more resources must be specified as <resource> <name>');
  }
  const dryRun = yield* readDryRun(session);
  if (dryRun instanceof Failure) return dryRun;
  const client = yield* session.client();
  if (client instanceof Failure) return client;
  const targets =
    session.args.length > 0
      ? yield* readTargets(session, session.args)
      : yield* readManifests(session, 'get');
  if (targets instanceof Failure) return targets;
  const failures: Failure[] = [];
  for (const target of targets) {
    const found = yield* fetchObjects(session, client, target);
    if (found instanceof Failure) {
      failures.push(found);
      continue;
    }
    for (const object of found) {
      const { name = '', namespace = '' } = object.metadata;
      const path = `${targetPath({ ...target, name, namespace })}/scale`;
      const failed = yield* resize(session, path, replicas, dryRun === 'client');
      if (failed) failures.push(failed);
      else {
        const noted = yield* maybeRecord(session, { ...target, name, namespace }, object, dryRun);
        yield* printChange(session, noted, 'scaled', dryRun);
      }
    }
  }
  return joinFailures(failures) ?? 0;
}

function* resize(
  session: Session,
  path: string,
  replicas: number,
  isRehearsal: boolean,
): Task<Failure | undefined> {
  const client = yield* session.client();
  if (client instanceof Failure) return client;
  const expected = Number(session.text('current-replicas'));
  const version = session.text('resource-version');
  if (expected < 0 && version === '') {
    if (isRehearsal) return undefined;
    const contentType = 'application/merge-patch+json';
    const body = { spec: { replicas } };
    const query = session.text('dry-run') === 'server' ? { dryRun: 'All' } : {};
    const done = yield* client.call<Scale>('PATCH', path, { body, contentType, query });
    return done instanceof Failure ? done : undefined;
  }
  const now = yield* client.get<Scale>(path);
  if (now instanceof Failure) return now;
  const { spec, metadata } = now;
  if (expected >= 0 && (spec.replicas ?? 0) !== expected) {
    return new Failure(`Expected replicas to be ${expected}, was ${spec.replicas ?? 0}`);
  }
  if (version !== '' && metadata.resourceVersion !== version) {
    return new Failure(
      `Expected resource version to be ${version}, was ${metadata.resourceVersion}`,
    );
  }
  if (isRehearsal) return undefined;
  const body = { ...now, spec: { replicas } };
  const done = yield* client.call<Scale>('PUT', path, { body });
  return done instanceof Failure ? done : undefined;
}
